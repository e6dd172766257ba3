import FlagStore
import Flags
import Testing

/// An approved proposal runs with the rights that its author has at that moment.
@Suite struct ProposalRightsTests {
    private static let key = FlagKey("limit")
    private static let lock = Override(
        level: .company,
        subject: "bank",
        variation: "low",
        isLocked: true
    )

    private static func variations(low: Double) -> [Variation] {
        [
            Variation(name: "high", value: .number(1_000)),
            Variation(name: "low", value: .number(low)),
        ]
    }

    private static func marta(_ role: Role) -> TeamMember {
        TeamMember(organization: "acme", name: "marta", role: role)
    }

    /// A log whose last entry is Marta's proposal.
    private func proposed(
        _ command: Command,
        by role: Role,
        format: UInt32 = FormatLevel.newest
    ) throws -> (Log, Revision) {
        var log = Log.prepared()
        for raise in Command.formatRaises.prefix(Int(format) - 1) { log.apply(raise) }
        log.create("limit") { $0.variations = Self.variations(low: 10) }
        log.apply(.putMember(Self.marta(role)))
        let token = AccessToken(
            id: "laptop",
            organization: "acme",
            role: role,
            member: "marta",
            sha256: String(repeating: "a", count: 64)
        )
        log.apply(.createToken(token))
        let applied = log.apply(
            command,
            actor: "member/acme/marta",
            as: Authority(role: role, organization: "acme"),
            token: "laptop",
            isProposal: true
        )
        try #require(applied.refusal == nil, "\(applied.message)")
        return (log, applied.answer)
    }

    @Test(arguments: [(FormatLevel.newest, 10.0), (FormatLevel.events, 500.0)])
    func aLaterLockHoldsExceptInLogsOfEarlierReleases(format: UInt32, low: Double) throws {
        let change = Log.update("limit") { $0.variations = Self.variations(low: 500) }
        var (log, id) = try self.proposed(change, by: .releaseManager, format: format)
        #expect(log.apply(.setOverride(Log.production, Self.key, Self.lock)).refusal == nil)
        #expect(log.approve(id).message.contains("member/acme/marta") == (low == 10))
        #expect(log.flag("limit")?.variations == Self.variations(low: low))
    }

    @Test(arguments: [false, true]) func anAdministratorsChangeNeedsThatRole(isDemoted: Bool) throws
    {
        var locked = FlagDefinition(key: FlagKey("locked"))
        locked.variations = Self.variations(low: 10)
        locked.targeting.overrides = [Self.lock]
        let commands: [Command] = [
            .setOverride(Log.production, Self.key, Self.lock), .createFlag(Log.production, locked),
            .putEnvironment(Environment(id: Log.production, name: "Live")),
        ]
        for command in commands {
            var (log, id) = try self.proposed(command, by: .organizationAdmin)
            if isDemoted { log.apply(.putMember(Self.marta(.releaseManager))) }
            #expect(log.approve(id).refusal == (isDemoted ? .illegalTransition : nil))
        }
    }

    @Test(arguments: [FormatLevel.newest, FormatLevel.events])
    func anUnknownActorsApprovalCountsOnlyInLogsOfEarlierReleases(format: UInt32) throws {
        let change = Log.update("limit") { $0.variations = Self.variations(low: 500) }
        var (log, id) = try self.proposed(change, by: .releaseManager, format: format)
        log.approve(id, actor: "somebody")
        let low: Double = format == FormatLevel.newest ? 10 : 500
        #expect(log.flag("limit")?.variations == Self.variations(low: low))
    }

    @Test func revokingTheTokenStopsTheProposal() throws {
        let change = Log.update("limit") { $0.enabled = false }
        var (log, id) = try self.proposed(change, by: .releaseManager)
        log.apply(.revokeToken("acme", "laptop"))
        #expect(log.approve(id).refusal == .illegalTransition)
        #expect(log.flag("limit")?.enabled == true)
        let again = log.apply(change, actor: "member/acme/marta", isProposal: true).answer
        #expect(again != id && log.approve(again).refusal == nil)
    }

    @Test func aScheduleWhoseTokenWasRevokedCanBeMadeAgain() throws {
        let change = Log.update("limit") { $0.enabled = false }
        var (log, _) = try self.proposed(change, by: .releaseManager)
        let authority = Authority(role: .releaseManager, organization: "acme")
        let first = log.submit(
            [change],
            inDays: 1,
            actor: "member/acme/marta",
            as: authority,
            token: "laptop"
        )
        log.apply(.revokeToken("acme", "laptop"))
        log.submit([change], inDays: 1, actor: "member/acme/marta", as: authority)
        log.pass(days: 1)
        #expect(log.set(first.answer)?.state == .failed && log.flag("limit")?.enabled == false)
    }
}
