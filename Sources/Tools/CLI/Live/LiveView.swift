internal import Administration
internal import BanderaClient

/// Repeats a query and shows its answers, until the user ends the program.
struct LiveView {
    let interval: Duration
    let query: (ClusterSession) async throws -> Document

    /// Fails if the first query fails; later, it retries while the cluster is unavailable.
    func run(in session: ClusterSession) async throws {
        let cluster = FailoverSession(session)
        let first = try await self.answer(in: cluster.session)
        await cluster.discoverNodes()
        guard session.format == .table, Terminal.isAvailable else {
            return try await self.stream(from: cluster, first: first)
        }
        StaleWarning.silence()
        let screen = LiveScreen(first.text)
        try await withThrowingTaskGroup(of: Void.self) { group in
            // Exits at once, without waiting for a request in flight.
            group.addTask { ProgramExit.exit(try await screen.run()) }
            while true {
                switch try await self.next(from: cluster) {
                case .success(let document): screen.show(document.text)
                case .failure(let error): screen.show(problem: error.message)
                }
            }
        }
    }

    /// Prints every answer that differs from the one before it, and one warning for each outage.
    private func stream(from cluster: FailoverSession, first: Document) async throws {
        var answer = Result<Document, BanderaError>.success(first)
        var printed: String?
        while true {
            switch answer {
            case .success(let document):
                let text = cluster.session.format == .json ? document.json : document.text + "\n"
                if text != printed { StandardStreams.output(text + "\n") }
                printed = text
            case .failure(let error):
                if printed != nil { StandardStreams.warn("\(error.message); retrying") }
                printed = nil
            }
            answer = try await self.next(from: cluster)
        }
    }

    private func answer(in session: ClusterSession) async throws -> Document {
        let before = session.client.staleAnswerCount
        let document = try await self.query(session)
        guard session.client.staleAnswerCount > before else { return document }
        return document.markedStale(
            adding: "stale: the node that answers is cut off from the cluster or behind it"
        )
    }

    private func next(from cluster: FailoverSession) async throws -> Result<Document, BanderaError>
    {
        try await Task.sleep(for: self.interval)
        do {
            let document = try await self.answer(in: cluster.session)
            await cluster.discoverNodes()
            return .success(document)
        } catch let error as BanderaError where error.isOutage {
            return .failure(error)
        }
    }
}
