import FlagStore
import Flags
import Testing

struct SignInTests {
    private static let ana = TeamMember(organization: "acme", name: "ana", role: .releaseManager)
    private var log: Log

    init() {
        var limits = FlagStoreLimits()
        limits.signInsPerActorMax = 2
        limits.signInsPerOrganizationMax = 3
        self.log = Log.prepared(limits: limits, isCurrent: true)
        self.log.apply(.putMember(Self.ana))
    }

    private var hashes: [String] { self.log.store.contents().signIns.map(\.sha256) }

    @discardableResult
    private mutating func begin(
        _ hash: String,
        as actor: String = "member/acme/ana",
        ending: String = ""
    ) -> Refusal.Code? {
        let now = Timestamp(milliseconds: self.log.time)
        let signIn = SignIn(
            sha256: hash,
            organization: "acme",
            actor: actor,
            authenticatedAt: now,
            expiresAt: now.advanced(by: 1_000)
        )
        return self.log.apply(
            .cluster(ClusterCommand(.signIn(SignInChange(ends: ending, begins: signIn))))
        ).refusal
    }

    @Test mutating func aLinkOpensOneSession() {
        self.begin("link")
        let refusals = [self.begin("a", ending: "link"), self.begin("b", ending: "link")]
        #expect(refusals == [nil, .notFound])
        #expect(self.hashes == ["a"])
        #expect(FlagStore(restoring: self.log.store.contents()).signIn(sha256: "a") != nil)
    }

    @Test mutating func limitsEndTheOldestAndExpiredOnesGo() {
        self.begin("a", as: "token/acme/first")
        for hash in ["b", "c", "d"] { self.begin(hash) }
        #expect(self.hashes == ["a", "c", "d"])
        self.begin("e", as: "token/acme/second")
        #expect(self.hashes == ["c", "d", "e"])
        self.log.time += 1_000
        self.begin("f")
        #expect(self.hashes == ["f"])
    }

    @Test mutating func sessionsEndWithTheirMemberAndOrganization() {
        self.begin("a")
        self.begin("b", as: "token/acme/first")
        self.log.apply(.removeMember("acme", "ana"))
        self.begin("c")
        #expect(self.hashes == ["b"])
        self.log.apply(.tenancy(TenancyCommand(kind: .removeOrganization("acme"))))
        #expect(self.hashes.isEmpty)
    }

    @Test mutating func writesAfterSingleSignOnUseTheCurrentRole() {
        self.log.create("search")
        let viewer = TeamMember(organization: "acme", name: "ana", role: .viewer)
        var refusals: [Refusal.Code?] = []
        for change in [
            Command.putMember(Self.ana), .putMember(viewer), .removeMember("acme", "ana"),
        ] {
            self.log.apply(change)
            let applied = self.log.apply(
                .emergencyRollback(Log.production, FlagKey("search")),
                actor: "member/acme/ana",
                as: Authority(role: .releaseManager, organization: "acme"),
                token: SignIn.providerToken
            )
            refusals.append(applied.refusal)
        }
        #expect(refusals == [nil, .permissionDenied, .permissionDenied])
    }

    @Test mutating func theHashDecidesBetweenEqualExpiryTimes() {
        let time = self.log.time
        for hash in ["b", "a", "c"] {
            self.log.time = time
            self.begin(hash)
        }
        #expect(self.hashes == ["b", "c"])
    }
}
