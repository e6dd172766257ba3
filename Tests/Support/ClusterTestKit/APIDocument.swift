package import VirtualCluster

/// An OpenAPI document, which checks responses as Tests/EndToEnd/Web/answers.py does.
package struct APIDocument: Sendable {
    private struct Route {
        /// `nil` for a variable.
        let segments: [Substring?]
        let operations: [String: JSON]

        func matches(_ path: [Substring]) -> Bool {
            self.segments.elementsEqual(path) { $0 == nil || $0 == $1 }
        }
    }

    /// The document that nodes serve.
    ///
    /// It comes from a separate cluster, so no test sees the request.
    static let served = Result {
        let cluster = try VirtualCluster()
        let connection = try cluster.open("GET", "\(Self.root)/openapi.json")
        return APIDocument(try cluster.response(of: connection).success())
    }

    private static let root = "/api/v1"

    private let routes: [Route]
    private let sharedResponses: [String: JSON]
    private let schemas: APISchemas

    package init(_ document: JSON) {
        let routes = document["paths"].members.map { path, operations in
            Route(
                segments: Self.segments(of: path[...]).map { $0.hasPrefix("{") ? nil : $0 },
                operations: operations.members
            )
        }
        // A path with a word comes before one with a variable in its place.
        self.routes = routes.sorted {
            $0.segments.count { $0 == nil } < $1.segments.count { $0 == nil }
        }
        self.sharedResponses = document["components"]["responses"].members
        self.schemas = APISchemas(document["components"]["schemas"])
    }

    /// Throws unless the document declares the status, headers and body.
    ///
    /// Ignores paths outside the API.
    package func check(_ response: VirtualResponse, to method: String, _ target: String) throws {
        let path = target.prefix { $0 != "?" }.dropFirst(Self.root.count)
        guard target.hasPrefix("\(Self.root)/"), !["/", "/openapi.json"].contains(path),
            !["HEAD", "OPTIONS"].contains(method)
        else { return }
        let segments = Self.segments(of: path)
        let verb = method.lowercased()
        let route = self.routes.first { $0.operations[verb] != nil && $0.matches(segments) }
        guard let operation = route?.operations[verb] else {
            if response.status >= 400 { return }
            throw UnexpectedResult("\(method) \(target) is not in the OpenAPI document")
        }
        let problems = try self.problems(of: response, operation)
        guard problems.isEmpty else {
            throw UnexpectedResult(
                "\(method) \(target) (\(response.status)) does not match the OpenAPI document: "
                    + problems.prefix(5).joined(separator: "; ")
            )
        }
    }

    private func problems(of response: VirtualResponse, _ operation: JSON) throws -> [String] {
        var declared = operation["responses"]["\(response.status)"]
        if let name = declared.members["$ref"]?.string.split(separator: "/").last {
            declared = self.sharedResponses[String(name)] ?? .null
        }
        guard declared != .null else { return ["the status is not declared"] }
        let known = declared["headers"].members.keys.map { $0.lowercased() }
        let problems = response.headerNames
            .filter { Self.isAPIHeader($0) && !known.contains($0) }
            .map { "the header \($0) is not declared" }
        let media = String(response.headers("content-type").joined().prefix { $0 != ";" })
        // Any answer can be followed as a stream, and a file can be YAML.
        guard media.hasSuffix("/json") || media.hasSuffix("+json") else { return problems }
        guard let content = declared["content"].members[media] else {
            return problems + ["\(media) is not declared"]
        }
        return try problems + self.schemas.problems(of: response.json, content["schema"])
    }

    private static func segments(of path: Substring) -> [Substring] {
        path.split(separator: "/", omittingEmptySubsequences: false)
    }

    /// Whether the document must declare a header.
    ///
    /// The others are for browsers, caches and proxies.
    private static func isAPIHeader(_ name: String) -> Bool {
        let names = ["etag", "link", "location", "retry-after", "www-authenticate", "x-request-id"]
        return names.contains(name) || name.hasPrefix("bandera-") || name.hasPrefix("idempot")
    }
}
