internal import CCurl

/// A GET request for a part of an object, which may exceed the size of other responses.
package struct ObjectDownload {
    /// The limit of a response's body.
    package static let bytesMax = 8 << 20

    private let url: RemoteURL
    private let headers: [String]

    /// The headers must not contain line breaks.
    package init(_ url: RemoteURL, headers: [(name: String, value: String)], offset: Int) {
        self.url = url
        self.headers =
            ["Range: bytes=\(offset)-\(offset + Self.bytesMax - 1)"]
            + headers.map { "\($0.name): \($0.value)" }
    }

    /// Blocks the calling thread, and follows no redirect.
    package func send(authorityPath: String?) throws(WebClientError) -> ObjectResponse {
        let handle = try CurlHandle(
            url: self.url.text,
            isPlain: self.url.isPlain,
            authorityPath: authorityPath
        )
        try handle.set(CURLOPT_HTTPHEADER, lines: self.headers)
        try handle.set(CURLOPT_CONNECTTIMEOUT, number: 10)
        try handle.set(CURLOPT_LOW_SPEED_LIMIT, number: 1_024)
        try handle.set(CURLOPT_LOW_SPEED_TIME, number: 60)
        let append: curl_write_callback = { bytes, _, count, context in
            guard let part = context?.assumingMemoryBound(to: [UInt8].self) else { return 0 }
            part.pointee += UnsafeRawBufferPointer(start: bytes, count: count)
            return part.pointee.count <= ObjectDownload.bytesMax ? count : 0
        }
        var part: [UInt8] = []
        let code = withUnsafeMutablePointer(to: &part) { ccurl_perform(handle.raw, append, $0) }
        guard part.count <= Self.bytesMax else {
            throw WebClientError("the server ignores the Range header")
        }
        try CurlHandle.check(code)
        return ObjectResponse(status: handle.status, entityTag: "", body: part)
    }
}
