internal import BanderaCompression
package import Gateway

extension PanelAssets.File {
    /// The file as a response, with `caching` as its `Cache-Control`.
    package func response(to request: WebRequest, caching: String) -> WebResponse {
        var response = WebResponse(
            status: 200,
            headers: [
                ("content-type", self.type), ("x-content-type-options", "nosniff"),
                ("cache-control", caching),
            ],
            body: self.body
        )
        response.compress(for: request) { _ in self.compressed }
        return response
    }
}

extension WebResponse {
    /// Replaces the body with its gzip form, if the client accepts that.
    package mutating func compress(for request: WebRequest, _ compressed: ([UInt8]) -> [UInt8]?) {
        self.headers.append(("vary", "accept-encoding"))
        guard Gzip.isAccepted(by: request.header("accept-encoding")),
            let body = compressed(self.body)
        else { return }
        self.body = body
        self.headers.append(("content-encoding", "gzip"))
    }
}
