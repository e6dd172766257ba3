internal import Synchronization
package import WebClient

/// Stands in for the servers that nodes call: receivers of notifications, mail servers and Prometheus.
package final class VirtualWeb: WebSender {
    /// Answers a request; an error stands for a server that cannot be reached.
    package typealias Server =
        @Sendable (OutgoingRequest) -> Result<IncomingResponse, WebClientError>

    private struct State {
        var server: Server = { _ in .success(IncomingResponse(status: 200)) }
        var requests: [OutgoingRequest] = []
        var mails: [OutgoingMail] = []
    }

    private let state = Mutex(State())

    /// The requests so far, including those that failed.
    package var requests: [OutgoingRequest] { self.state.withLock { $0.requests } }
    /// The e-mails so far.
    package var mails: [OutgoingMail] { self.state.withLock { $0.mails } }

    /// Replaces the server, which at first answers 200.
    package func serve(_ server: @escaping Server) { self.state.withLock { $0.server = server } }

    package func send(_ request: OutgoingRequest) throws(WebClientError) -> IncomingResponse {
        let server = self.state.withLock { state in
            state.requests.append(request)
            return state.server
        }
        return try server(request).get()
    }

    package func send(_ mail: OutgoingMail) { self.state.withLock { $0.mails.append(mail) } }
}
