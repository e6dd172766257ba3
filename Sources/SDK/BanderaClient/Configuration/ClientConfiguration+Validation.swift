internal import BanderaSDKProtocol
internal import BanderaWire
internal import Flags
internal import NIOCore

extension ClientConfiguration {
    /// Refuses what cannot work, naming the field; takes away the blanks around a token that was copied.
    package func validated() throws(BanderaError) -> ClientConfiguration {
        if case .on(let interval) = self.usage, interval < ClientLimits.usageIntervalMin {
            throw Self.refusal(
                "usage.interval must be at least \(ClientLimits.usageIntervalMin)"
            )
        }
        try self.timing.validate()
        if self.lastKnownGoodPath == "" { throw Self.refusal("lastKnownGoodPath is empty") }
        guard case .cluster = self.source else { return self }
        guard !self.endpoints.isEmpty else {
            throw Self.refusal("endpoints is empty: set at least one node as host:port")
        }
        guard self.endpoints.count <= ClientLimits.endpointsMax else {
            throw Self.refusal("endpoints has more than \(ClientLimits.endpointsMax) entries")
        }
        for endpoint in self.endpoints {
            if let problem = endpoint.problem { throw Self.refusal("endpoints: \(problem)") }
        }
        if let problem = self.proxy?.endpoint.problem { throw Self.refusal("proxy: \(problem)") }
        guard !self.environment.organization.isEmpty, !self.environment.environment.isEmpty else {
            throw Self.refusal("environment must have the form organization/environment")
        }
        if let context = self.context, let problem = context.problem(in: self.environment) {
            throw Self.refusal("context: \(problem)")
        }
        var valid = self
        if case .token(let token, let authority) = self.credentials, self.tokenSource == nil {
            valid.credentials = .token(try TokenSource.checked(token), authority: authority)
        }
        return valid
    }

    private static func refusal(_ message: String) -> BanderaError {
        BanderaError(.invalidConfiguration, message)
    }
}

extension Endpoint {
    /// Why nothing can listen there; `nil` when it can be.
    fileprivate var problem: String? {
        if !(1...65_535).contains(self.port) { return "the port \(self.port) is not 1 to 65535" }
        let isAddress = (try? SocketAddress(ipAddress: self.host, port: self.port)) != nil
        if isAddress || !self.host.contains(":") && Endpoint(self.address) != nil { return nil }
        return
            "'\(self.host)' is no host name or address; write it without a scheme such as https://"
    }
}

extension EvaluationContext {
    /// Why a node would not take the context; `nil` when it does.
    func problem(in environment: EnvironmentID) -> String? {
        // The same code reads it on the node.
        let request = WatchRequest(environment: environment, context: self).encode()
        do {
            _ = try WatchRequest.decode(request)
            return nil
        } catch {
            return error.message
        }
    }
}
