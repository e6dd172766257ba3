internal import ArgumentParser

/// The option of commands that refresh their output.
struct IntervalOption: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "The time between refreshes, at least 100ms (default: 1s).",
            valueName: "duration"
        )
    )
    var interval: String?

    /// The time between refreshes.
    func checked() throws(CommandFailure) -> Duration {
        guard let text = self.interval else { return .seconds(1) }
        let interval = try DurationText.checked(text, from: "--interval")
        guard interval >= .milliseconds(100) else {
            throw .usage("--interval must be at least 100ms, not \(text)")
        }
        return interval
    }
}

/// The options of commands that show a status.
struct WatchOptions: ParsableArguments {
    @Flag(
        name: [.short, .long],
        help: "Refresh the output until Ctrl-C. JSON is printed as one line for each change."
    )
    var watch = false

    @OptionGroup var refresh: IntervalOption

    /// Connects and prints the answer of `query`: once, or repeatedly with `--watch`.
    func show(
        _ connection: ConnectionOptions,
        doing what: String,
        about subject: CommandSubject = .cluster,
        _ query: @escaping (ClusterSession) async throws -> Document
    ) async throws {
        guard self.watch || self.refresh.interval == nil else {
            throw CommandFailure.usage("--interval requires --watch")
        }
        let interval = try self.refresh.checked()
        try await ClusterSession.run(
            connection,
            doing: what,
            about: subject,
            limiting: self.watch ? .request : .command
        ) { session in
            guard self.watch else { return session.answer(try await query(session)) }
            try await LiveView(interval: interval, query: query).run(in: session)
        }
    }
}
