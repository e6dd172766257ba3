internal import CCurl
internal import Glibc

/// Blocking transfers with libcurl.
extension WebClient {
    func transfer(_ request: OutgoingRequest) throws(WebClientError) -> IncomingResponse {
        let url = request.url
        let handle = try CurlHandle(
            url: url.text,
            isPlain: url.isPlain,
            authorityPath: self.authorityPath
        )
        try handle.set(CURLOPT_TIMEOUT_MS, number: self.timeoutMilliseconds)
        try handle.set(credentials: request.credentials)
        try handle.set(CURLOPT_COPYPOSTFIELDS, text: request.body)
        try handle.set(CURLOPT_HTTPHEADER, lines: request.headers.map { "\($0.name): \($0.value)" })
        if let policy = request.destinations {
            let status = try GuardedTransfer(policy, to: url).perform(handle)
            return IncomingResponse(
                status: status,
                body: [],
                retryAfterSeconds: handle.retryAfterSeconds
            )
        }
        var body: [UInt8] = []
        let code = request.needsResponseBody ? handle.perform(into: &body) : handle.perform()
        guard code != CURLE_WRITE_ERROR else {
            throw WebClientError("the response exceeds \(Self.responseBytesMax) bytes")
        }
        try CurlHandle.check(code)
        return IncomingResponse(
            status: handle.status,
            body: body,
            retryAfterSeconds: handle.retryAfterSeconds
        )
    }

    func transfer(_ mail: OutgoingMail) throws(WebClientError) {
        let server = mail.server
        let handle = try CurlHandle(
            url: server.url(for: mail.sender),
            isPlain: server.isPlain,
            authorityPath: self.authorityPath
        )
        if mail.waitsForSlowServer {
            try handle.set(CURLOPT_CONNECTTIMEOUT, number: OutgoingMail.connectSeconds)
            try handle.set(CURLOPT_SERVER_RESPONSE_TIMEOUT, number: OutgoingMail.replySeconds)
            try handle.set(CURLOPT_TIMEOUT, number: OutgoingMail.timeoutSeconds)
        } else {
            try handle.set(CURLOPT_TIMEOUT_MS, number: self.timeoutMilliseconds)
        }
        try handle.set(credentials: mail.credentials)
        if !server.isPlain { try CurlHandle.check(ccurl_require_tls(handle.raw)) }
        try handle.set(CURLOPT_MAIL_FROM, text: "<\(mail.sender.text)>")
        try handle.set(CURLOPT_MAIL_RCPT, lines: mail.recipients.map { "<\($0.text)>" })
        try handle.set(CURLOPT_UPLOAD, number: 1)
        var bytes = Array(mail.text.utf8)
        let code = bytes.withUnsafeMutableBytes { bytes in
            guard let file = fmemopen(bytes.baseAddress, bytes.count, "r") else {
                return CURLE_OUT_OF_MEMORY
            }
            defer { fclose(file) }
            let code = ccurl_set_pointer(handle.raw, CURLOPT_READDATA, file)
            return code == CURLE_OK ? handle.perform() : code
        }
        if code != CURLE_OK, handle.status >= 400 {
            // libcurl has this code for a negative reply to the end of the message.
            let isRejected =
                code == CURLE_WEIRD_SERVER_REPLY && handle.status >= 500
                && ccurl_uploaded(handle.raw) > 0
            throw WebClientError("SMTP \(handle.status)", isContentRejected: isRejected)
        }
        if code == CURLE_OPERATION_TIMEDOUT, ccurl_uploaded(handle.raw) > 0 {
            throw WebClientError("timeout after the message was sent; it can still arrive")
        }
        try CurlHandle.check(code)
    }
}
