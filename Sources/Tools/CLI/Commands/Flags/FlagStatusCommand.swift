internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// A status change that has its own command.
protocol StatusMove {
    /// The command's name.
    static var name: String { get }
    /// One sentence for the help.
    static var abstract: String { get }
    /// The new status.
    static var status: FlagStatus { get }
    /// The command for a draft, if this one is not meant for drafts.
    static var commandForDrafts: String? { get }
}

extension StatusMove {
    static var commandForDrafts: String? { nil }
}

/// `bandera flag activate`, `pause`, `resume`, `complete` and `reopen`.
struct FlagStatusCommand<Move: StatusMove>: AsyncParsableCommand {
    static var configuration: CommandConfiguration {
        CommandConfiguration(commandName: Move.name, abstract: Move.abstract)
    }

    @OptionGroup var flag: FlagArgument
    @OptionGroup var change: ChangeOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let key = try self.flag.checked()
        try await self.refuseDraft(key)
        var patch = FlagPatch()
        patch.status = Move.status
        try await FlagChange.run(
            self.connection,
            Move.name,
            key,
            on: self.change.terms
        ) { .updateFlag($0, key, patch) }
    }

    /// The cluster lets a draft become active, which nobody means who resumes a flag.
    private func refuseDraft(_ key: FlagKey) async throws {
        guard let command = Move.commandForDrafts else { return }
        let doing = Texts.cannot(Move.name, "flag \(key)")
        try await ClusterSession.run(self.connection, doing: doing) { session in
            let environment = try session.settings.requiredEnvironment()
            let flag = try await session.client.getFlag(key, in: environment).flag
            guard flag.status == .draft else { return }
            throw CommandFailure(
                .failed,
                code: .illegalTransition,
                "\(doing): it is a draft",
                next:
                    "to give it to users, use 'bandera flag \(command) \(key)'"
            )
        }
    }
}

/// The status changes that have commands.
enum StatusMoves {
    enum Activate: StatusMove {
        static let name = "activate"
        static let abstract = "Activate a draft flag. Users get the on variation if it is enabled."
        static let status = FlagStatus.active
    }

    enum Pause: StatusMove {
        static let name = "pause"
        static let abstract = "Pause an active flag. All users get the off variation."
        static let status = FlagStatus.paused
    }

    enum Resume: StatusMove {
        static let name = "resume"
        static let abstract = "Resume a paused flag."
        static let status = FlagStatus.active
        static let commandForDrafts: String? = "activate"
    }

    enum Complete: StatusMove {
        static let name = "complete"
        static let abstract =
            "Mark a flag as completed. All users get the off variation; 'flag rollback' undoes it."
        static let status = FlagStatus.completed
    }

    enum Reopen: StatusMove {
        static let name = "reopen"
        static let abstract = "Reopen a flag that was rolled back, as a draft."
        static let status = FlagStatus.draft
    }
}
