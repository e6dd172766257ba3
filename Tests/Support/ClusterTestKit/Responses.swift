package import VirtualCluster

/// A request that has been sent.
package struct PendingRequest {
    let cluster: VirtualCluster
    let connection: VirtualConnection
    let method: String
    let path: String

    /// Waits for the whole response, which must match the OpenAPI document.
    package func response() throws -> VirtualResponse {
        let response = try self.cluster.response(of: self.connection)
        try APIDocument.served.get().check(response, to: self.method, self.path)
        return response
    }
}

extension VirtualResponse {
    /// The parsed body.
    package var json: JSON { get throws { try JSON(parsing: self.text) } }

    /// The body of a response that must have this status.
    package func json(status: Int) throws -> JSON {
        guard self.status == status else {
            throw UnexpectedResult("expected status \(status), got \(self.status): \(self.text)")
        }
        return try self.json
    }

    /// The body of a response that must have the status 200.
    @discardableResult
    package func success() throws -> JSON { try self.json(status: 200) }

    /// The message of an error that must have this status.
    @discardableResult
    package func problem(_ status: Int) throws -> String {
        guard let detail = try self.json(status: status).members["detail"] else {
            throw UnexpectedResult("the error has no detail: \(self.text)")
        }
        return detail.string
    }
}
