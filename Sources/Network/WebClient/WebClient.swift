internal import Glibc
internal import Synchronization

/// Sends HTTPS requests and e-mail with the system's libcurl, so that the process keeps one TLS library.
///
/// Each request blocks a thread of its own, never an event loop. Use one client for each remote
/// service: a slow service then uses up only its own limit.
package final class WebClient: WebSender {
    /// Requests of one client that run at the same time.
    static let requestsMax = 16
    static let responseBytesMax = 256 * 1_024

    let authorityPath: String?
    /// For a whole request, with the name lookup and the connection.
    let timeoutMilliseconds: Int
    private let running = Atomic(0)

    /// `authorityPath` is a PEM file of certificate authorities; `nil` uses the system's.
    package init(authorityPath: String? = nil, timeoutMilliseconds: Int = 4_000) {
        self.authorityPath = authorityPath
        self.timeoutMilliseconds = timeoutMilliseconds
    }

    /// Sends a request, and does not follow redirects.
    package func send(_ request: OutgoingRequest) async throws(WebClientError) -> IncomingResponse {
        try await self.onThread { () throws(WebClientError) in try self.transfer(request) }
    }

    /// Sends an e-mail; fails unless the server accepts it for all recipients.
    package func send(_ mail: OutgoingMail) async throws(WebClientError) {
        try await self.onThread { () throws(WebClientError) in try self.transfer(mail) }
    }

    /// Runs a blocking transfer on a new thread.
    func onThread<Answer: Sendable>(
        _ transfer: @escaping @Sendable () throws(WebClientError) -> Answer
    ) async throws(WebClientError) -> Answer {
        let count = self.running.add(1, ordering: .relaxed).newValue
        defer { self.running.subtract(1, ordering: .relaxed) }
        guard count <= Self.requestsMax else {
            throw WebClientError("\(Self.requestsMax) requests are already waiting")
        }
        let result: Result<Answer, WebClientError> = await withCheckedContinuation {
            done in
            let job = Job {
                done.resume(returning: Result(catching: transfer))
            }
            if !job.start() {
                done.resume(returning: .failure(WebClientError("no thread is left")))
            }
        }
        return try result.get()
    }
}

/// Work for a detached thread.
private final class Job: Sendable {
    private let work: @Sendable () -> Void

    init(_ work: @escaping @Sendable () -> Void) { self.work = work }

    /// - Returns: whether the system has started a thread.
    func start() -> Bool {
        let job = Unmanaged.passRetained(self)
        var thread = pthread_t()
        let code = pthread_create(
            &thread,
            nil,
            { pointer in
                if let pointer { Unmanaged<Job>.fromOpaque(pointer).takeRetainedValue().work() }
                return nil
            },
            job.toOpaque()
        )
        if code == 0 { pthread_detach(thread) } else { job.release() }
        return code == 0
    }
}
