import BanderaClientProtocol
import FlagStore
import Flags
import Service
import Testing

struct UsedTokensTests {
    private static let now = Timestamp(milliseconds: 1_770_000_000_000)
    private var store: FlagStore
    private var used = UsedTokens()

    init() {
        var limits = FlagStoreLimits()
        limits.tokensPerOrganizationMax = 1
        self.store = FlagStore(limits: limits)
        for command in Command.formatRaises { self.apply(command) }
    }

    private mutating func apply(_ command: Command) {
        let revision = Revision(self.store.applied.rawValue + 1)
        let stamp = CommandStamp(revision: revision, time: Self.now, actor: "operator/eva")
        if case .refused(let refusal) = self.store.apply(command, stamp: stamp).outcome {
            Issue.record("\(command) was refused: \(refusal.message)")
        }
    }

    /// Creates a token, and shows it.
    private mutating func use(_ id: String, of organization: String) {
        self.apply(.putOrganization(Organization(id: organization, name: "Shop")))
        let digits = String(repeating: "0", count: 64) + String(self.store.applied.rawValue)
        let token = AccessToken(
            id: id,
            organization: organization,
            role: .viewer,
            sha256: String(digits.suffix(64))
        )
        self.apply(.createToken(token))
        let authority = Authority(role: .viewer, organization: organization)
        self.used.add(Caller(actor: "token/\(organization)/\(id)", authority: authority, token: id))
    }

    /// Commits the uses, and returns the number of writes.
    private mutating func post() -> Int {
        let writes = self.used.drain(self.store, now: Self.now)
        for write in writes { self.apply(write.command) }
        return writes.count
    }

    @Test mutating func theUsesOfManyOrganizationsAreSpreadOut() {
        for number in 0...UsedTokens.writesMax { self.use("web", of: "shop-\(number)") }
        let counts = [self.post(), self.post(), self.post()]
        #expect(counts == [UsedTokens.writesMax, 1, 0])
    }

    @Test mutating func theUseOfAForgottenTokenIsRemoved() {
        self.use("old", of: "shop")
        _ = self.post()
        self.apply(.revokeToken("shop", "old"))
        self.use("new", of: "shop")
        _ = self.post()
        let names = self.store.resources("token_use", of: "shop").map(\.name)
        #expect(names == ["new"])
    }
}
