internal import Flags

/// Programs that evaluate one flag, with the token in `BANDERA_SDK_TOKEN`.
///
/// They contain no free text of users, so that JSON's quotes are valid in every language.
struct Snippet {
    enum Kind: String, CaseIterable {
        case node = "Node.js"
        case python = "Python"
        case go = "Go"
        case java = "Java"
        case swift = "Swift"
        case curl

        /// The page of the manual in the folder `Clients`.
        var page: String {
            switch self {
            case .node: "Node"
            case .curl: "HTTP"
            case .python, .go, .java, .swift: self.rawValue
            }
        }
    }

    let webAddress: String
    /// The nodes' addresses for the Swift SDK, as `host:port`.
    let endpoints: [String]
    let environment: EnvironmentID
    let flag: Flag

    func text(_ kind: Kind) -> String {
        switch kind {
        case .node: self.node
        case .python: self.python
        case .go: self.go
        case .java: self.java
        case .swift: self.swift
        case .curl: self.curl
        }
    }

    /// Written out at the start of a line, it would count as an import of this file.
    private static let use = "import"

    private static func quoted(_ text: String) -> String { Value.string(text).json }

    private var key: String { Self.quoted(self.flag.key.rawValue) }
    private var url: String { Self.quoted(self.webAddress) }
    private var place: String { Self.quoted(self.environment.description) }

    /// The type in the name of the getter, and the default value.
    private func getter(_ names: [String], no: String = "false", empty: String) -> (String, String)
    {
        switch self.flag.definition.servedType {
        case .boolean: (names[0], no)
        case .string: (names[1], "\"\"")
        case .integer: (names[2], "0")
        case .float: (names[3], "0.0")
        case .object: (names[4], empty)
        }
    }

    private static let longNames = ["boolean", "string", "integer", "number", "object"]

    private var node: String {
        let (type, fallback) = self.getter(Self.longNames, empty: "{}")
        return """
            \(Self.use) { Client } from "@bandera/node";

            const flags = Client.fromEnvironment({ urls: \(self.url), environment: \(self.place) });
            await flags.waitUntilReady();
            console.log(flags.\(type)Value(\(self.key), \(fallback), { targetingKey: "user-1" }));
            await flags.close();
            """
    }

    private var python: String {
        let (type, fallback) = self.getter(Self.longNames, no: "False", empty: "{}")
        return """
            \(Self.use) os
            \(Self.use) bandera

            token = os.environ["BANDERA_SDK_TOKEN"]
            with bandera.Client(\(self.url), environment=\(self.place), token=token) as flags:
                flags.wait_until_ready()
                print(flags.\(type)_value(\(self.key), {"targetingKey": "user-1"}, default=\(fallback)))
            """
    }

    private var go: String {
        let (type, fallback) = self.getter(
            ["Bool", "String", "Int", "Float", "Object"],
            empty: "nil"
        )
        return """
            package main

            \(Self.use) (
            \t"context"
            \t"fmt"
            \t"log"
            \t"time"

            \tbandera "bandera.example/sdk"
            )

            func main() {
            \tconfig := bandera.ConfigFromEnvironment()
            \tconfig.URLs, config.Environment = []string{\(self.url)}, \(self.place)
            \tflags, err := bandera.New(config)
            \tif err != nil {
            \t\tlog.Fatal(err)
            \t}
            \tdefer flags.Close()
            \tctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
            \tdefer cancel()
            \tif _, err := flags.WaitUntilReady(ctx); err != nil {
            \t\tlog.Fatal(err)
            \t}
            \tfmt.Println(flags.\(type)Value(\(self.key), bandera.EvaluationContext{TargetingKey: "user-1"}, \(fallback)))
            }
            """
    }

    private var java: String {
        let (type, fallback) = self.getter(
            ["boolean", "string", "long", "double", "object"],
            empty: "null"
        )
        return """
            \(Self.use) bandera.BanderaClient;
            \(Self.use) bandera.EvaluationContext;

            public class Main {
                public static void main(String[] arguments) {
                    try (var flags = BanderaClient.builder().fromEnvironment()
                            .urls(\(self.url)).environment(\(self.place)).build()) {
                        flags.waitUntilReady();
                        System.out.println(flags.\(type)Value(\(self.key), EvaluationContext.of("user-1"), \(fallback)));
                    }
                }
            }
            """
    }

    private var swift: String {
        let (type, fallback) = self.getter(
            ["bool", "string", "int", "number", "object"],
            empty: ".null"
        )
        let endpoints = self.endpoints.compactMap { address in
            address.lastIndex(of: ":").map { colon in
                let host = address[..<colon].filter { $0 != "[" && $0 != "]" }
                return
                    "Endpoint(host: \(Self.quoted(host)), port: \(address[colon...].dropFirst()))"
            }
        }
        return """
            \(Self.use) BanderaClient
            \(Self.use) Foundation

            let token = ProcessInfo.processInfo.environment["BANDERA_SDK_TOKEN"] ?? ""
            let flags = try BanderaClient(ClientConfiguration(
                endpoints: [\(endpoints.joined(separator: ", "))],
                environment: \(self.place),
                credentials: .token(token, authority: "ca.pem")
            ))
            try await flags.waitUntilReady()
            print(flags.\(type)Value(\(self.key), default: \(fallback), context: EvaluationContext("user-1", [:])))
            await flags.shutdown()
            """
    }

    private var curl: String {
        let address = "\(self.webAddress)/ofrep/v1/evaluate/flags/\(self.flag.key)"
        return """
            curl '\(address.replacing("'", with: "'\\''"))' \\
              -H "Authorization: Bearer $BANDERA_SDK_TOKEN" -H 'Content-Type: application/json' \\
              -d '{"context": {"targetingKey": "user-1"}}'
            """
    }
}
