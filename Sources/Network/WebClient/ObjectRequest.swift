internal import CCurl

/// A request to an object store or a database: any verb, a large binary body, and minutes to send it.
package struct ObjectRequest {
    private static let connectSeconds = 10
    /// How long a transfer may make no progress.
    private static let stallSeconds = 120
    private static let timeoutSeconds = 1_800

    private let verb: String
    private let url: RemoteURL
    private let headers: [String]
    private let body: [UInt8]?

    /// The headers must not contain line breaks.
    package init(
        _ verb: String,
        _ url: RemoteURL,
        headers: [(name: String, value: String)],
        body: [UInt8]?
    ) {
        self.verb = verb
        self.url = url
        // The empty ones remove libcurl's defaults.
        self.headers = headers.map { "\($0.name): \($0.value)" } + ["Expect:", "Content-Type:"]
        self.body = body
    }

    /// Blocks the calling thread, and asks `isCancelled` about once a second.
    ///
    /// Follows no redirect.
    package func send(
        authorityPath: String?,
        responseBytesMax: Int? = nil,
        isCancelled: @escaping () -> Bool
    ) throws(WebClientError) -> ObjectResponse {
        let handle = try CurlHandle(
            url: self.url.text,
            isPlain: self.url.isPlain,
            authorityPath: authorityPath
        )
        try handle.set(CURLOPT_CUSTOMREQUEST, text: self.verb)
        try handle.set(CURLOPT_HTTPHEADER, lines: self.headers)
        try handle.set(CURLOPT_CONNECTTIMEOUT, number: Self.connectSeconds)
        try handle.set(CURLOPT_TIMEOUT, number: Self.timeoutSeconds)
        try handle.set(CURLOPT_LOW_SPEED_LIMIT, number: 1)
        try handle.set(CURLOPT_LOW_SPEED_TIME, number: Self.stallSeconds)
        if let body = self.body {
            try handle.set(CURLOPT_POSTFIELDSIZE, number: body.count)
            try CurlHandle.check(ccurl_set_text(handle.raw, CURLOPT_COPYPOSTFIELDS, body))
        }
        let observer = TransferObserver(isCancelled: isCancelled)
        try observer.attach(to: handle)
        var body: [UInt8] = []
        try CurlHandle.check(
            handle.perform(into: &body, bytesMax: responseBytesMax ?? WebClient.responseBytesMax)
        )
        return ObjectResponse(status: handle.status, entityTag: observer.entityTag, body: body)
    }
}

/// The response to an ``ObjectRequest``.
package struct ObjectResponse {
    package let status: Int
    /// The header `ETag`; empty if there is none.
    package let entityTag: String
    package let body: [UInt8]
}

/// Receives libcurl's callbacks for headers and progress.
///
/// It must outlive the transfer.
private final class TransferObserver {
    private let isCancelled: () -> Bool
    private(set) var entityTag = ""

    init(isCancelled: @escaping () -> Bool) { self.isCancelled = isCancelled }

    func attach(to handle: CurlHandle) throws(WebClientError) {
        let header: curl_write_callback = { bytes, _, count, context in
            let line = String(
                decoding: UnsafeRawBufferPointer(start: bytes, count: count),
                as: UTF8.self
            )
            if line.lowercased().hasPrefix("etag:") {
                TransferObserver.at(context)?.entityTag = line.dropFirst("etag:".count).filter {
                    !$0.isWhitespace
                }
            }
            return count
        }
        let progress: curl_xferinfo_callback = { context, _, _, _, _ in
            TransferObserver.at(context)?.isCancelled() == true ? 1 : 0
        }
        let context = Unmanaged.passUnretained(self).toOpaque()
        for (option, pointer) in [
            (CURLOPT_HEADERFUNCTION, unsafeBitCast(header, to: UnsafeMutableRawPointer.self)),
            (CURLOPT_XFERINFOFUNCTION, unsafeBitCast(progress, to: UnsafeMutableRawPointer.self)),
            (CURLOPT_HEADERDATA, context), (CURLOPT_XFERINFODATA, context),
        ] {
            try CurlHandle.check(ccurl_set_pointer(handle.raw, option, pointer))
        }
        try handle.set(CURLOPT_NOPROGRESS, number: 0)
    }

    private static func at(_ context: UnsafeMutableRawPointer?) -> TransferObserver? {
        context.map { Unmanaged.fromOpaque($0).takeUnretainedValue() }
    }
}
