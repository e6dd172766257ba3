import Accounts
import FlagStore
import Flags
import Service
import Testing

struct MemberSessionTests {
    private static let now = Timestamp(milliseconds: 1_770_000_000_000)
    private static let production = EnvironmentID(organization: "acme", environment: "production")
    private static let token = String(repeating: "a", count: 64)
    private static let provider = SignIn.providerPrefix + "a"
    private var store = FlagStore()

    init() {
        var environment = Environment(id: Self.production, name: "Production")
        let unguarded = environment
        environment.approvals = 1
        let token = AccessToken(
            id: "laptop",
            organization: "acme",
            role: .releaseManager,
            member: "ana",
            sha256: Self.token
        )
        for command in Command.formatRaises + [
            .putOrganization(Organization(id: "acme", name: "Acme")),
            .putEnvironment(unguarded),
            .createFlag(
                Self.production,
                FlagDefinition(key: FlagKey("search"), enabled: true, status: .active)
            ),
            .putMember(TeamMember(organization: "acme", name: "ana", role: .releaseManager)),
            .putMember(TeamMember(organization: "acme", name: "luis", role: .releaseManager)),
            .createToken(token), .putEnvironment(environment),
        ] {
            let refusal = self.apply(
                command,
                as: Caller(actor: "operator/eva", authority: .platform)
            )
            #expect(refusal == nil)
        }
    }

    private mutating func apply(
        _ command: Command,
        as caller: Caller,
        isProposal: Bool = false
    ) -> Refusal? {
        let stamp = CommandStamp(
            revision: Revision(self.store.applied.rawValue + 1),
            time: Self.now,
            actor: caller.actor,
            authority: caller.authority,
            token: caller.token,
            isProposal: isProposal
        )
        guard case .refused(let refusal) = self.store.apply(command, stamp: stamp).outcome else {
            return nil
        }
        return refusal
    }

    private func caller(
        _ credential: String,
        of name: String = "ana",
        byLink: Bool = false,
        providers: [String: String] = ["acme": Self.provider]
    ) throws -> Caller? {
        let signIn = SignIn(
            sha256: "a",
            organization: "acme",
            actor: "member/acme/\(name)",
            tokenHash: credential,
            isLink: byLink,
            authenticatedAt: Self.now,
            expiresAt: Self.now.advanced(by: 1_000)
        )
        return try AccessPolicy(cluster: "test", tokens: [], providers: providers).caller(
            of: byLink ? signIn.session(SignInSecret(), now: Self.now) : signIn,
            in: self.store,
            now: Self.now
        )
    }

    @Test func aSessionEndsWithItsProvider() throws {
        #expect(try self.caller(Self.provider)?.token == SignIn.providerToken)
        for providers in [[:], ["acme": SignIn.providerPrefix + "b"], ["globex": Self.provider]] {
            #expect(try self.caller(Self.provider, providers: providers) == nil)
        }
    }

    @Test(arguments: 0..<3)
    mutating func noMethodLetsAMemberApproveTheirOwnChange(proposer: Int) throws {
        let ana = try [
            self.caller(Self.token), self.caller(Self.token, byLink: true),
            self.caller(Self.provider),
        ].map { try #require($0) }
        let luis = try #require(try self.caller(Self.provider, of: "luis"))
        var patch = FlagPatch()
        patch.rollout = RolloutPercentage(thousandths: 37_000)
        let refusal = self.apply(
            .updateFlag(Self.production, FlagKey("search"), patch),
            as: ana[proposer],
            isProposal: true
        )
        try #require(refusal == nil)
        let approval = TenancyCommand(
            kind: .decideProposal(Self.production, self.store.applied, isApproved: true)
        )
        let codes = (ana + [luis]).map { self.apply(.tenancy(approval), as: $0)?.code }
        #expect(codes == [.permissionDenied, .permissionDenied, .permissionDenied, nil])
    }
}
