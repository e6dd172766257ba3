internal import CCurl
internal import Glibc

/// A transfer to a receiver that is not trusted.
///
/// The policy decides on each address when libcurl opens the socket for it, so a name cannot resolve to
/// another address between the check and the connection.
final class GuardedTransfer {
    private static let headerBytesMax = 64 << 10

    private let policy: DestinationPolicy
    private let host: String
    private var hasRefused = false
    private var hasPermitted = false
    private var headerBytes = 0

    init(_ policy: DestinationPolicy, to url: RemoteURL) throws(WebClientError) {
        guard let host = url.host, policy.mayPermit(host), !url.isPlain || policy.lists(host) else {
            throw WebClientError(WebClientError.notAllowed)
        }
        (self.policy, self.host) = (policy, host)
    }

    /// Runs the transfer, and ends it at the first byte of the response's body.
    ///
    /// - Returns: the HTTP status.
    func perform(_ handle: CurlHandle) throws(WebClientError) -> Int {
        let open: curl_opensocket_callback = { context, _, address in
            guard let address else { return -1 }
            return GuardedTransfer.at(context)?.socket(for: address) ?? -1
        }
        let header: curl_write_callback = { _, _, count, context in
            guard let transfer = GuardedTransfer.at(context) else { return 0 }
            transfer.headerBytes += count
            return transfer.headerBytes > GuardedTransfer.headerBytesMax ? 0 : count
        }
        let context = Unmanaged.passUnretained(self).toOpaque()
        for (option, pointer) in [
            (CURLOPT_OPENSOCKETFUNCTION, unsafeBitCast(open, to: UnsafeMutableRawPointer.self)),
            (CURLOPT_HEADERFUNCTION, unsafeBitCast(header, to: UnsafeMutableRawPointer.self)),
            (CURLOPT_OPENSOCKETDATA, context), (CURLOPT_HEADERDATA, context),
        ] {
            try CurlHandle.check(ccurl_set_pointer(handle.raw, option, pointer))
        }
        // A proxy would resolve the name itself.
        try handle.set(CURLOPT_NOPROXY, text: "*")
        let code = withExtendedLifetime(self) {
            ccurl_perform(handle.raw, { _, _, _, _ in 0 }, nil)
        }
        if self.hasRefused, !self.hasPermitted { throw WebClientError(WebClientError.notAllowed) }
        if code != CURLE_WRITE_ERROR { try CurlHandle.check(code) }
        return handle.status
    }

    private func socket(for target: UnsafeMutablePointer<curl_sockaddr>) -> Int32 {
        guard let start = target.pointer(to: \.addr),
            let address = IPAddress(socket: UnsafeRawPointer(start)),
            self.policy.permits(self.host, at: address)
        else {
            self.hasRefused = true
            return -1
        }
        self.hasPermitted = true
        let type = target.pointee.socktype | Int32(SOCK_CLOEXEC.rawValue)
        return Glibc.socket(target.pointee.family, type, target.pointee.protocol)
    }

    private static func at(_ context: UnsafeMutableRawPointer?) -> GuardedTransfer? {
        context.map { Unmanaged.fromOpaque($0).takeUnretainedValue() }
    }
}
