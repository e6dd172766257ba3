internal import CCurl

/// One blocking request with libcurl.
enum Transfer {
    private static let isInitialized = ccurl_initialize() == CURLE_OK

    static func perform(
        _ request: OutgoingRequest,
        authorityPath: String?
    ) -> Result<IncomingResponse, WebClientError> {
        guard self.isInitialized, let handle = curl_easy_init() else {
            return .failure(WebClientError("libcurl could not start"))
        }
        defer { curl_easy_cleanup(handle) }
        let texts: [(CURLoption, String?)] = [
            (CURLOPT_URL, request.url.text),
            (CURLOPT_USERAGENT, "bandera"),
            (CURLOPT_CAINFO, authorityPath),
            (CURLOPT_COPYPOSTFIELDS, request.form),
            (CURLOPT_USERNAME, request.credentials?.user),
            (CURLOPT_PASSWORD, request.credentials?.password),
            // Plain text must not leave the machine.
            (CURLOPT_NOPROXY, request.url.isPlain ? "*" : nil),
        ]
        var codes = texts.compactMap { option, text in
            text.map { ccurl_set_text(handle, option, $0) }
        }
        codes.append(ccurl_set_number(handle, CURLOPT_NOSIGNAL, 1))
        codes.append(ccurl_set_number(handle, CURLOPT_TIMEOUT_MS, WebClient.timeoutMilliseconds))
        var body: [UInt8] = []
        let code = codes.first { $0 != CURLE_OK } ?? self.receive(handle, into: &body)
        switch code {
        case CURLE_OK: return .success(IncomingResponse(status: ccurl_status(handle), body: body))
        case CURLE_WRITE_ERROR:
            return .failure(
                WebClientError("the response exceeds \(WebClient.responseBytesMax) bytes")
            )
        default: return .failure(WebClientError(String(cString: curl_easy_strerror(code))))
        }
    }

    private static func receive(
        _ handle: UnsafeMutableRawPointer,
        into body: inout [UInt8]
    ) -> CURLcode {
        let append: curl_write_callback = { bytes, _, count, context in
            guard let body = context?.assumingMemoryBound(to: [UInt8].self),
                body.pointee.count + count <= WebClient.responseBytesMax
            else { return 0 }
            body.pointee.append(contentsOf: UnsafeRawBufferPointer(start: bytes, count: count))
            return count
        }
        return withUnsafeMutablePointer(to: &body) { ccurl_perform(handle, append, $0) }
    }
}
