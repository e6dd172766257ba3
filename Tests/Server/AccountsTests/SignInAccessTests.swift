import Accounts
import FlagStore
import Flags
import Service
import Testing

struct SignInAccessTests {
    private static let start = Timestamp(milliseconds: 1_770_000_000_000)

    @Test(
        arguments: [(-1, 48, false), (0, 48, true), (11, 48, true), (12, 48, false), (2, 2, false)]
            as [(Int64, Int64, Bool)]
    )
    func aSessionEndsAfterTwelveHoursOrWithItsCertificate(
        hours: Int64,
        certificateHours: Int64,
        isValid: Bool
    ) throws {
        let ana = Caller(actor: "operator/ana", authority: .platform)
        var session = SignIn(SignInSecret(), of: ana, tokenHash: "", now: Self.start)
        session.certificate = SignInCertificate(
            serial: "0a",
            issuedAt: Self.start,
            expiresAt: Self.start.advanced(by: certificateHours * 3_600_000)
        )
        let caller = try AccessPolicy(cluster: "test", tokens: []).caller(
            of: session,
            in: FlagStore(),
            now: Self.start.advanced(by: hours * 3_600_000)
        )
        #expect(caller == (isValid ? ana : nil))
    }

    @Test func theStoredHashIsNoSecret() {
        let secret = SignInSecret()
        #expect(SignInSecret(secret.text)?.sha256 == secret.sha256)
        #expect(SignInSecret("0." + secret.sha256)?.sha256 != secret.sha256)
    }

    @Test func theRateLimitIsPerActorAndSparesSignOuts() throws {
        func change(_ actor: String) -> SignInChange {
            let caller = Caller(actor: actor, authority: .platform)
            return SignInChange(
                begins: SignIn(SignInSecret(), of: caller, tokenHash: "", now: Self.start)
            )
        }
        let (limit, ana) = (SignInRateLimit(), change("operator/ana"))
        for _ in 0..<AccountLimits.signInsPerWindowMax { try limit.admit(ana, now: Self.start) }
        #expect(throws: (any Error).self) { try limit.admit(ana, now: Self.start) }
        try limit.admit(SignInChange(ends: "a"), now: Self.start)
        try limit.admit(change("operator/luis"), now: Self.start)
        try limit.admit(ana, now: Self.start.advanced(by: AccountLimits.signInWindowMilliseconds))
    }
}
