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

    init(_ configuration: AppFlags.Configuration) { self.configuration = configuration }

    /// Returns the node that answers first, or the first of the list if none answers.
    func nearest(of urls: [URL]) async -> URL? {
        guard urls.count > 1 else { return urls.first }
        return await withTaskGroup(of: URL?.self) { group in
            for url in urls { group.addTask { await self.answers(url) ? url : nil } }
            defer { group.cancelAll() }
            for await case let url? in group { return url }
            return urls.first
        }
    }

    /// Receives values until the connection fails, and returns the failure.
    func watch(
        _ context: FlagContext,
        at url: URL,
        patience: Double,
        receive: (EventReader.Revision) throws -> Void
    ) async -> AppFlagsError {
        do {
            try await Exchange.run(
                self.request("events", at: url, body: context.body()),
                reader: EventReader(),
                timeout: self.configuration.timeout * patience,
                silence: Limits.silence,
                receive: receive
            )
            return .closed
        } catch {
            return error
        }
    }

    func evaluate(_ context: FlagContext) async throws(AppFlagsError) -> Values {
        let timeout = self.configuration.timeout
        let values = try await self.post("evaluation", context.body(), EvaluationReader(), timeout)
        guard let values else { throw .malformed }
        return values
    }

    /// Every node recognizes a repeated report by its ID.
    func send(_ report: UsageReport) async throws(AppFlagsError) {
        _ = try await self.post("usage", report.body, IgnoredBody(), Limits.reportTimeout)
    }

    /// Tries each node once, the current one first.
    private func post<Reader: BodyReader>(
        _ path: String,
        _ body: Data?,
        _ reader: Reader,
        _ timeout: Duration
    ) async throws(AppFlagsError) -> Reader.Output? {
        let urls = self.configuration.urls
        var failure = AppFlagsError.silent
        for url in urls.filter({ $0 == self.current }) + urls.filter({ $0 != self.current }) {
            do {
                var output: Reader.Output?
                let request = try self.request(path, at: url, body: body)
                try await Exchange.run(request, reader: reader, timeout: timeout) { output = $0 }
                return output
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
