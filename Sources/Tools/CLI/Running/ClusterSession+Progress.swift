internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol

extension ClusterSession {
    /// Makes a call; while a change set takes long, a terminal shows its stage and the time.
    func callShowingProgress<Request: MethodRequest>(
        _ request: Request
    ) async throws(BanderaError) -> Request.Answer {
        guard StandardStreams.isErrorTerminal, let set = request as? any ChangeSetMessage else {
            return try await self.client.call(request)
        }
        let stage = set.terms.isDryRun ? "planning the changes" : "making the changes"
        let clock = Task {
            var seconds = 0
            while (try? await Task.sleep(for: .seconds(1))) != nil {
                seconds += 1
                StandardStreams.error("\r\(stage): \(seconds) s")
            }
            if seconds > 0 { StandardStreams.error("\r\u{1B}[K") }
        }
        let result: Result<Request.Answer, BanderaError>
        do { result = .success(try await self.client.call(request)) } catch {
            result = .failure(error)
        }
        clock.cancel()
        await clock.value
        return try result.get()
    }
}
