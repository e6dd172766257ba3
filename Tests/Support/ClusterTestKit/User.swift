internal import CLI
internal import LocalCluster
package import VirtualCluster

/// A request or a command has not ended as the test expects.
package struct UnexpectedResult: Error, CustomStringConvertible {
    package let description: String

    package init(_ description: String) { self.description = description }
}

/// The holder of a token, who uses a virtual cluster by HTTP and by the command line.
package struct User {
    /// The result of a command.
    package struct Outcome: Sendable {
        package let status: Int32
        package let output: String
        package let error: String

        /// The parsed output.
        package var json: JSON { get throws { try JSON(parsing: self.output) } }
    }

    package let cluster: VirtualCluster
    package var token = VirtualCluster.operatorToken
    /// `nil` for the first connected node.
    package var node: UInt64?
    /// The relay that HTTP requests go to, in place of a node.
    private(set) var relay: VirtualRelay?
    /// The variables of commands.
    package var variables = ["BANDERA_ENVIRONMENT": "acme/production"]

    /// The same user at another node.
    package func at(node: UInt64) -> User {
        var user = self
        user.node = node
        return user
    }

    /// The same user at a relay.
    package func via(_ relay: VirtualRelay) -> User {
        var user = self
        user.relay = relay
        return user
    }

    // MARK: HTTP

    /// Opens a stream.
    ///
    /// Its response is not checked against the OpenAPI document.
    package func open(
        _ method: String,
        _ path: String,
        body: [UInt8] = [],
        contentType: String? = "application/json",
        headers: [String: String] = [:]
    ) throws -> VirtualConnection {
        var all = ["authorization": "Bearer \(self.token)"]
        all["content-type"] = contentType
        for (name, value) in headers { all[name.lowercased()] = value }
        return try self.cluster.open(
            method,
            path,
            headers: all,
            body: body,
            at: self.node,
            via: self.relay
        )
    }

    /// Sends a request with any text, without waiting for its response.
    package func begin(
        _ method: String,
        _ path: String,
        text: String,
        contentType: String? = "application/json",
        headers: [String: String] = [:]
    ) throws -> PendingRequest {
        let connection = try self.open(
            method,
            path,
            body: Array(text.utf8),
            contentType: contentType,
            headers: headers
        )
        return PendingRequest(
            cluster: self.cluster,
            connection: connection,
            method: method,
            path: path
        )
    }

    /// Sends a request, whatever its status.
    ///
    /// The response must match the OpenAPI document.
    package func request(
        _ method: String,
        _ path: String,
        _ json: JSON? = nil,
        headers: [String: String] = [:]
    ) throws -> VirtualResponse {
        try self.begin(method, path, text: json?.description ?? "", headers: headers).response()
    }

    /// Sends a request that must get the status 200, and returns its JSON.
    @discardableResult
    package func send(_ method: String, _ path: String, _ json: JSON? = nil) throws -> JSON {
        let response = try self.request(method, path, json)
        guard response.status == 200 else {
            throw UnexpectedResult("\(method) \(path) (\(response.status)): \(response.text)")
        }
        return try response.json
    }

    package func get(_ path: String) throws -> JSON { try self.send("GET", path) }

    // MARK: Commands

    /// Runs a command, whatever its result.
    ///
    /// - Parameters:
    ///   - words: the first arguments, separated by spaces.
    ///   - more: arguments that can contain spaces.
    package func outcome(
        _ words: String,
        _ more: [String] = [],
        input: String = ""
    ) throws -> Outcome {
        let endpoint = try self.cluster.endpoint(token: self.token, at: self.node)
        let connection = [
            "BANDERA_ENDPOINTS": "node.invalid:2",
            "BANDERA_CA": "\(self.cluster.folder.path)/ca.crt",
            "BANDERA_TOKEN": self.token, "BANDERA_TIMEOUT": "10m",
        ]
        let sandbox = CommandSandbox(
            variables: connection.merging(self.variables) { $1 },
            input: Array(input.utf8),
            now: self.cluster.now
        ) {
            await endpoint.call($0, $1)
        }
        let arguments = words.split(separator: " ").map(String.init) + more
        let status = try self.cluster.run { await sandbox.run(arguments) }
        return Outcome(status: status, output: sandbox.output, error: sandbox.error)
    }

    /// Runs a command that must exit with `status`.
    ///
    /// Its output is JSON by default.
    @discardableResult
    package func command(
        _ words: String,
        _ more: [String] = [],
        input: String = "",
        status: Int32 = 0
    ) throws -> Outcome {
        var user = self
        user.variables["BANDERA_OUTPUT"] = "json"
        let outcome = try user.outcome(words, more, input: input)
        guard outcome.status == status else {
            throw UnexpectedResult(
                "bandera \(words) exited with \(outcome.status): \(outcome.error)"
            )
        }
        return outcome
    }

    /// Runs a command that must succeed, and returns its JSON.
    @discardableResult
    package func run(_ words: String, _ more: String...) throws -> JSON {
        try JSON(parsing: self.output(words, more + ["-o", "json"]))
    }

    /// Runs a command that must succeed, and returns its standard output.
    package func output(_ words: String, _ more: [String] = []) throws -> String {
        let outcome = try self.outcome(words, more)
        guard outcome.status == 0 else {
            throw UnexpectedResult("bandera \(words): \(outcome.error)")
        }
        return outcome.output
    }

    /// Runs a command that must fail, and returns its standard error.
    package func refusal(_ words: String, _ more: String...) throws -> String {
        let outcome = try self.outcome(words, more)
        guard outcome.status != 0 else {
            throw UnexpectedResult("bandera \(words) succeeded: \(outcome.output)")
        }
        return outcome.error
    }
}
