internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaReleases
internal import Flags

/// The command `bandera release wait`.
struct ReleaseWaitCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "wait",
        abstract: "Wait until a release reaches a state.",
        discussion: """
            --timeout limits the whole wait (default: 1h, at most 30d). If a node fails, the \
            command continues with another one. Progress goes to standard error:

              bandera release wait new_search --for completed --timeout 2h

            Exit status: 0 if the release reached the state, 6 if it can no longer reach it, 7 \
            after the timeout, 5 if the cluster was unavailable at the timeout.

            JSON fields: outcome (reached, unreachable, timed_out), id, summary, release.
            """
    )

    private static let goals = ReleaseGoal.allCases.map(\.rawValue).joined(separator: ", ")

    @OptionGroup var flag: FlagArgument

    @Option(
        name: .customLong("for"),
        help: ArgumentHelp(
            "The state to wait for: \(ReleaseWaitCommand.goals).",
            valueName: "state"
        ),
        completion: .list(ReleaseGoal.allCases.map(\.rawValue))
    )
    var goal = ReleaseGoal.completed.rawValue

    @Option(
        help: ArgumentHelp(
            "The revision that 'bandera release start' printed (default: the latest release).",
            valueName: "revision"
        )
    )
    var release: UInt64?

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let key = try self.flag.checked()
        guard let goal = ReleaseGoal(rawValue: self.goal) else {
            throw CommandFailure.usage("--for must be one of \(Self.goals)")
        }
        guard self.release != 0 else {
            throw CommandFailure.usage(Texts.invalidCount(0, option: "--release"))
        }
        let deadline = ContinuousClock.now + (try self.timeout())
        // Single calls keep their short timeout, so that a frozen node is left.
        var connection = self.connection
        connection.place.timeout = nil
        try await ClusterSession.run(
            connection,
            doing: Texts.cannot("wait for", "the release of flag \(key)"),
            limiting: .request
        ) { session in
            let request = ReleaseWaitRequest(
                environment: try session.settings.requiredEnvironment(),
                key: key,
                goal: goal,
                release: Revision(self.release ?? 0)
            )
            let result = try await Self.wait(for: request, until: deadline, session.client)
            session.answer(Document(text: result.summary, json: result))
            try self.check(result, of: key, isShown: session.format == .table)
        }
    }

    private func timeout() throws(CommandFailure) -> Duration {
        guard let text = self.connection.place.timeout else { return ProgramLimits.releaseWait }
        // As in other commands, a bare number is seconds.
        let milliseconds = try? HoldText.milliseconds(UInt64(text) == nil ? text : text + "s")
        guard let milliseconds, .milliseconds(milliseconds) <= ProgramLimits.releaseWaitMax else {
            throw .usage("--timeout must be a duration such as 90s or 2h, of at most 30d")
        }
        return .milliseconds(milliseconds)
    }

    /// Asks until the outcome is final; asks at least once, and once more at the deadline.
    private static func wait(
        for request: ReleaseWaitRequest,
        until deadline: ContinuousClock.Instant,
        _ client: AdministrationClient
    ) async throws -> ReleaseWaitResponse {
        var request = request
        var reported = (text: "", words: "", at: ContinuousClock.now)
        while true {
            let progress: String
            var step = ""
            do throws(BanderaError) {
                let result = try await client.call(request)
                if request.release == .zero, let end = result.release?.finishedAt {
                    StandardStreams.warn(
                        "release \(result.id) ended at \(end.rfc3339), before this command began; "
                            + "use --release to make sure that it is the one you started"
                    )
                }
                guard result.outcome == .timedOut, .now < deadline else { return result }
                request.release = result.id
                progress = result.summary
                step = result.release?.step.description ?? ""
            } catch {
                guard error.isOutage, .now < deadline else {
                    throw error
                }
                progress = "the cluster is unavailable; trying again"
            }
            // The figures of guardrails change with every report, so alone they are news only now and then.
            let words = step + progress.filter(\.isLetter)
            let isDue = .now > reported.at + ProgramLimits.releaseWaitFiguresInterval
            if words != reported.words || isDue && progress != reported.text {
                StandardStreams.error(progress + "\n")
                reported = (progress, words, .now)
            }
            try await Task.sleep(until: min(deadline, .now + ProgramLimits.releaseWaitInterval))
        }
    }

    /// Fails unless the state is reached; `isShown` if the reader already has the summary.
    private func check(
        _ result: ReleaseWaitResponse,
        of key: FlagKey,
        isShown: Bool
    ) throws(CommandFailure) {
        let cause = isShown ? "" : ": \(result.summary)"
        let command = result.release == nil ? "proposal show \(result.id)" : "release show \(key)"
        let next = "'bandera \(command)' shows details"
        switch result.outcome {
        case .reached: return
        case .unreachable:
            throw CommandFailure(
                .unreachable,
                "the state \(self.goal) can no longer be reached\(cause)",
                next: next
            )
        case .timedOut:
            throw CommandFailure(.waitTimedOut, "timed out\(cause)", next: next)
        }
    }
}
