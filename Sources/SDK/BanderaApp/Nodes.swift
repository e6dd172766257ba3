internal import Foundation

#if canImport(FoundationNetworking)
internal import FoundationNetworking
#endif

/// The requests that a client sends to its nodes.
@MainActor
final class Nodes {
    let configuration: AppFlags.Configuration
    /// The node that pushes values, until it fails or the app pauses.
    var current: URL?
    var newest = Newest()

    init(_ configuration: AppFlags.Configuration) { self.configuration = configuration }

    /// Returns the node that answers first, or the only one.
    func nearest(of urls: [URL]) async -> URL? {
        guard urls.count > 1 else { return urls.first }
        return await withTaskGroup(of: URL?.self) { group in
            for url in urls { group.addTask { await self.answers(url) ? url : nil } }
            defer { group.cancelAll() }
            for await case let url? in group { return url }
            return nil
        }
    }

    /// Receives values until the connection fails, and returns the failure.
    func watch(
        _ context: FlagContext,
        at url: URL,
        patience: Double,
        receive: (Values) -> Void
    ) async -> AppFlagsError {
        do {
            try await Exchange.run(
                self.request("events", at: url, body: context.body()),
                reader: EventReader(),
                timeout: self.configuration.timeout * patience,
                silence: Limits.silence
            ) {
                try self.newest.accept($0)
                receive($0.values)
            }
            return .closed
        } catch {
            return error
        }
    }

    func evaluate(
        _ context: FlagContext,
        at urls: [URL]
    ) async throws(AppFlagsError) -> EvaluationReader.Answer {
        try await self.firstSuccess(of: urls) { url throws(AppFlagsError) in
            var answer: EvaluationReader.Answer?
            try await Exchange.run(
                self.request("evaluation", at: url, body: context.body()),
                reader: EvaluationReader(),
                timeout: self.configuration.timeout
            ) { answer = $0 }
            guard let answer else { throw .malformed }
            try self.newest.accept(answer)
            return answer
        }
    }

    /// Every node recognizes a repeated report by its ID.
    func send(_ report: UsageReport, isRetry: Bool) async throws(AppFlagsError) {
        let body = report.body
        try await self.firstSuccess(of: self.configuration.urls) { url throws(AppFlagsError) in
            try await Exchange.run(
                self.request("usage", at: url, body: body),
                reader: IgnoredBody(),
                timeout: max(self.configuration.timeout, isRetry ? Limits.retryTimeout : .zero)
            )
        }
    }

    /// Tries each node once, the current one first.
    private func firstSuccess<Output: Sendable>(
        of urls: [URL],
        _ attempt: @MainActor (URL) async throws(AppFlagsError) -> Output
    ) async throws(AppFlagsError) -> Output {
        var failure = AppFlagsError.silent
        for url in urls.filter({ $0 == self.current }) + urls.filter({ $0 != self.current }) {
            do {
                return try await attempt(url)
            } catch {
                if !failure.isRejection { failure = error }
            }
        }
        throw failure
    }

    private func answers(_ url: URL) async -> Bool {
        let request = URLRequest(url: url.appending(path: "healthz"))
        do {
            try await Exchange.run(
                request,
                reader: IgnoredBody(),
                timeout: self.configuration.timeout
            )
            return true
        } catch {
            // A proxy may hide this path.
            return error.isRejection
        }
    }

    private func request(
        _ path: String,
        at url: URL,
        body: Data?
    ) throws(AppFlagsError) -> URLRequest {
        guard let body else { throw .deepContext }
        let path = "api/v1/environments/\(self.configuration.environment)/\(path)"
        var request = URLRequest(url: url.appending(path: path))
        request.httpMethod = "POST"
        request.httpBody = body
        request.setValue("Bearer \(self.configuration.token)", forHTTPHeaderField: "Authorization")
        request.setValue("application/json", forHTTPHeaderField: "Content-Type")
        return request
    }
}
