import FlagStore
import Flags

extension Log {
    static let day: Int64 = 86_400_000

    /// A current log with the active flags `a` and `b`.
    static func withTwoFlags(approvals: UInt32 = 0) -> Log {
        var log = Log.prepared(isCurrent: true)
        log.create("a")
        log.create("b")
        var production = Environment(id: Log.production, name: "Production")
        production.approvals = approvals
        log.apply(.putEnvironment(production))
        return log
    }

    static func update(_ key: String, _ change: (inout FlagPatch) -> Void) -> Command {
        var patch = FlagPatch()
        change(&patch)
        return .updateFlag(Self.production, FlagKey(key), patch)
    }

    /// Submits a change set in one entry, or after the portions that `id` and `offset` name.
    @discardableResult
    mutating func submit(
        _ commands: [Command],
        id: Revision = .zero,
        offset: UInt32 = 0,
        inDays days: Int64? = nil,
        isProposal: Bool = false,
        isEdit: Bool = false,
        actor: String = "operator/ana",
        as authority: Authority = .platform,
        token: String? = nil
    ) -> Applied {
        let parts = commands.map { ChangePart($0, basedOn: isEdit ? self.store.applied : nil) }
        let submission = ChangeSubmission(
            organization: "acme",
            portion: ChangeSetPortion(organization: "acme", id: id, offset: offset, parts: parts),
            home: "production",
            at: days.map { Timestamp(milliseconds: (self.time / Self.day + $0) * Self.day) }
        )
        return self.apply(
            .tenancy(TenancyCommand(kind: .submitChanges(submission))),
            actor: actor,
            as: authority,
            token: token,
            isProposal: isProposal
        )
    }

    @discardableResult
    mutating func stage(_ commands: [Command], id: Revision = .zero, offset: UInt32 = 0) -> Applied
    {
        let parts = commands.map { ChangePart($0) }
        let portion = ChangeSetPortion(organization: "acme", id: id, offset: offset, parts: parts)
        return self.apply(.tenancy(TenancyCommand(kind: .stageChanges(portion))))
    }

    @discardableResult
    mutating func approve(
        _ id: Revision,
        actor: String = "operator/luis",
        as authority: Authority = .platform
    ) -> Applied {
        let kind = TenancyCommand.Kind.decideProposal(Self.production, id, isApproved: true)
        return self.apply(.tenancy(TenancyCommand(kind: kind)), actor: actor, as: authority)
    }

    /// Lets days pass, and does what a leader would.
    @discardableResult
    mutating func pass(days: Int64) -> [Applied] {
        self.time += days * Self.day
        let due = self.store.due(now: Timestamp(milliseconds: self.time), limit: 100)
        return due.map { self.apply($0, actor: "system") }
    }

    func set(_ id: Revision) -> ChangeSet? { self.store.changeSet(id, of: "acme")?.set }
}

extension Applied {
    /// The revision that the command is answered with.
    var answer: Revision {
        if case .done(let revision) = self.outcome { revision } else { .zero }
    }
}
