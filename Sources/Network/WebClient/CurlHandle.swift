internal import CCurl

/// A libcurl handle for one transfer, with the options that all transfers share.
final class CurlHandle {
    private static let isInitialized = {
        LazyLibrary.curl.load()
        return ccurl_initialize() == CURLE_OK
    }()

    let raw: UnsafeMutableRawPointer
    private var lists: [UnsafeMutablePointer<curl_slist>?] = []

    init(url: String, isPlain: Bool, authorityPath: String?) throws(WebClientError) {
        guard Self.isInitialized, let raw = ccurl_open() else {
            throw WebClientError("libcurl could not start")
        }
        self.raw = raw
        try self.set(CURLOPT_URL, text: url)
        try self.set(CURLOPT_USERAGENT, text: "bandera")
        try self.set(CURLOPT_CAINFO, text: authorityPath)
        if authorityPath != nil {
            // Distributions build libcurl with a folder of authorities, which it trusts besides the file.
            let code = ccurl_set_pointer(raw, CURLOPT_CAPATH, nil)
            if code != CURLE_NOT_BUILT_IN { try Self.check(code) }
        }
        // Plain text must not reach a proxy.
        try self.set(CURLOPT_NOPROXY, text: isPlain ? "*" : nil)
        try self.set(CURLOPT_NOSIGNAL, number: 1)
    }

    deinit {
        ccurl_close(self.raw)
        for list in self.lists { ccurl_free_list(list) }
    }

    /// The last HTTP status or SMTP reply code.
    var status: Int { ccurl_status(self.raw) }

    /// The header `Retry-After` in seconds from now, also if it has a date; 0 if there is none.
    var retryAfterSeconds: Int { max(0, Int(ccurl_retry_after(self.raw))) }

    /// Keeps the default if `text` is `nil`.
    func set(_ option: CURLoption, text: String?) throws(WebClientError) {
        if let text { try Self.check(ccurl_set_text(self.raw, option, text)) }
    }

    func set(_ option: CURLoption, number: Int) throws(WebClientError) {
        try Self.check(ccurl_set_number(self.raw, option, number))
    }

    func set(_ option: CURLoption, lines: [String]) throws(WebClientError) {
        var list: UnsafeMutablePointer<curl_slist>?
        defer { self.lists.append(list) }
        for line in lines {
            guard let longer = ccurl_append(list, line) else {
                throw WebClientError("out of memory")
            }
            list = longer
        }
        try Self.check(ccurl_set_pointer(self.raw, option, list))
    }

    func set(credentials: (user: String, password: String)?) throws(WebClientError) {
        try self.set(CURLOPT_USERNAME, text: credentials?.user)
        try self.set(CURLOPT_PASSWORD, text: credentials?.password)
    }

    /// Runs the transfer and discards the body of the response.
    func perform() -> CURLcode { ccurl_perform(self.raw, { _, _, count, _ in count }, nil) }

    /// Runs the transfer; fails with `CURLE_WRITE_ERROR` if the body is too long.
    func perform(into body: inout [UInt8], bytesMax: Int = WebClient.responseBytesMax) -> CURLcode {
        let append: curl_write_callback = { bytes, _, count, context in
            guard
                let buffer = context?.assumingMemoryBound(to: (body: [UInt8], bytesMax: Int).self),
                buffer.pointee.body.count + count <= buffer.pointee.bytesMax
            else { return 0 }
            buffer.pointee.body.append(
                contentsOf: UnsafeRawBufferPointer(start: bytes, count: count)
            )
            return count
        }
        var buffer = (body: body, bytesMax: bytesMax)
        defer { body = buffer.body }
        return withUnsafeMutablePointer(to: &buffer) { ccurl_perform(self.raw, append, $0) }
    }

    /// The error has libcurl's constant text, which contains no address and no secret.
    static func check(_ code: CURLcode) throws(WebClientError) {
        guard code != CURLE_OK else { return }
        throw WebClientError(String(cString: ccurl_describe(code)))
    }
}
