internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import Flags

/// The command `bandera flag watch`.
struct FlagWatchCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "watch",
        abstract: "Watch the flags of an environment and print each change.",
        discussion: """
            The output starts with the current flags (event 'snapshot'), or with --from, with the \
            changes after that revision. If the connection breaks, the command reconnects without \
            losing or repeating a change.

            The command ends on Ctrl-C, after --count changes or after --timeout. The exit status \
            is 5 if no node was available, or if fewer than --count changes arrived.

            The JSON output has one object per line: event (snapshot, change, archive, segment, \
            segment_removed), revision, environment, and key and flag or flags.
            """
    )

    @Option(
        help: ArgumentHelp(
            "Start with the changes after this revision, not with the current flags.",
            valueName: "revision"
        )
    )
    var from: UInt64?

    @Option(
        help: ArgumentHelp(
            "End after this number of changes, not counting the snapshot.",
            valueName: "count"
        )
    )
    var count: Int?

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        if let count, count < 1 {
            throw CommandFailure.usage(Texts.invalidCount(count, option: "--count"))
        }
        try await ClusterSession.run(
            self.connection,
            doing: Texts.cannot("watch", "flags"),
            limiting: .request
        ) {
            session in
            let environment = try session.settings.requiredEnvironment()
            // Timeouts of a variable or profile are meant for single calls, not for a watch.
            let limit = self.connection.place.timeout == nil ? nil : session.settings.timeout
            let rendering = WatchRendering(format: session.format, environment: environment)
            if let heading = rendering.heading { StandardStreams.output(heading + "\n") }
            let seen = try await self.watch(session, environment, rendering, for: limit)
            if let count, seen < count {
                throw CommandFailure(
                    .unavailable,
                    code: .timedOut,
                    "the watch timed out after \(seen) of \(count) changes"
                )
            }
        }
    }

    /// Prints changes until the count or the time limit is reached; returns their number.
    private func watch(
        _ session: ClusterSession,
        _ environment: EnvironmentID,
        _ rendering: WatchRendering,
        for limit: Duration?
    ) async throws -> Int {
        let basis = self.from.map { Revision($0) }
        let wanted = self.count ?? .max
        return try await withThrowingTaskGroup(of: Int?.self) { group in
            let seen = ChangeCount()
            let served = ChangeCount()
            group.addTask {
                var staleCount = 0
                try await session.client.follow(
                    environment,
                    after: basis,
                    served: { _ = served.increment() },
                    interrupted: {
                        StandardStreams.error(
                            "the watch was interrupted and will resume when a node is "
                                + "available: \($0.message)\n"
                        )
                    }
                ) { news in
                    switch news {
                    case .snapshot(let flags, let revision):
                        let isStale = session.client.staleAnswerCount > staleCount
                        staleCount = session.client.staleAnswerCount
                        for line in rendering.lines(flags, at: revision) {
                            StandardStreams.output(
                                (isStale ? StaleWarning.marked(line) : line) + "\n"
                            )
                        }
                        return true
                    case .change(let change):
                        StandardStreams.output(rendering.line(change) + "\n")
                        return seen.increment() < wanted
                    }
                }
                return nil
            }
            if let limit {
                group.addTask {
                    try? await Task.sleep(for: limit)
                    return nil
                }
            }
            _ = try await group.next()
            group.cancelAll()
            if served.value == 0 {
                throw CommandFailure(.unavailable, "the watch timed out: no node served it")
            }
            return seen.value
        }
    }
}
