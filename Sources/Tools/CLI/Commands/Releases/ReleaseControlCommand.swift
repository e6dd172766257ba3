internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaReleases
internal import Flags

/// An action on a running release.
protocol ReleaseControl {
    static var action: ReleaseAction { get }
    /// One sentence for the help.
    static var abstract: String { get }
}

/// `bandera release approve`, `pause`, `resume`, `skip` and `abort`.
struct ReleaseControlCommand<Control: ReleaseControl>: AsyncParsableCommand {
    static var configuration: CommandConfiguration {
        CommandConfiguration(
            commandName: Control.action.rawValue,
            abstract: Control.abstract,
            discussion:
                "The command applies to the current step. Use --step to make sure that the release "
                + "has not advanced to another step in the meantime."
        )
    }

    @OptionGroup var flag: FlagArgument

    @Option(
        help: ArgumentHelp(
            "The expected current step, starting at 1. The command fails at any other step.",
            valueName: "step"
        )
    )
    var step: UInt32?

    @OptionGroup var change: ImmediateChangeOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let key = try self.flag.checked()
        if let step, step < 1 {
            throw CommandFailure.usage(Texts.invalidCount(Int(step), option: "--step"))
        }
        let action = Control.action
        let what = Texts.cannot(action.rawValue, "the release of flag \(key)")
        try await ClusterSession.run(self.connection, doing: what) { session in
            let environment = try session.settings.requiredEnvironment()
            let release = try await session.client.latestRelease(of: key, in: environment)
            let step = self.step.map { $0 - 1 } ?? release.step
            var mutation = Mutation(
                action.rawValue,
                "release",
                key.rawValue,
                in: environment,
                .controlRelease(environment, key, action, step: step)
            )
            mutation.recordedName = release.id.description
            do {
                try await mutation.run(in: session, on: self.change.terms)
            } catch let error as BanderaError where error.code == .notFound && !release.isUnfinished
            {
                let state = release.state == .rolledBack ? "rolled back" : release.state.rawValue
                throw CommandFailure(
                    .failed,
                    code: FailureCode(error),
                    "\(what): it was \(state)",
                    next:
                        "'bandera release show \(key)' has the details, and 'bandera release start' starts another"
                )
            }
        }
    }
}

/// The actions on a running release.
enum ReleaseControls {
    enum Approve: ReleaseControl {
        static let action = ReleaseAction.approve
        static let abstract = "Approve the current step of a release that somebody else started."
    }

    enum Pause: ReleaseControl {
        static let action = ReleaseAction.pause
        static let abstract = "Pause a release. The flag keeps its current settings."
    }

    enum Resume: ReleaseControl {
        static let action = ReleaseAction.resume
        static let abstract = "Resume a paused release."
    }

    enum Skip: ReleaseControl {
        static let action = ReleaseAction.skip
        static let abstract = "Skip to the next step without waiting for the current one."
    }

    enum Abort: ReleaseControl {
        static let action = ReleaseAction.abort
        static let abstract = "Abort a release. The flag keeps its current settings."
    }
}
