import Accounts
import Flags
import Testing

/// The rules of invitations and passwords that depend on the time.
struct AccountTests {
    private let start = Timestamp(milliseconds: 1_000_000_000)

    @Test func anInvitationExpiresAfterSevenDays() {
        let invitation = Invitation(code: "secret", now: self.start)
        let end = self.start.advanced(by: 7 * 86_400_000)
        #expect(invitation.state(at: end.advanced(by: -1)) == Invitation.State.open)
        #expect(invitation.state(at: end) == Invitation.State.expired)
        #expect(
            invitation.state(at: self.start.advanced(by: -3_600_000)) == Invitation.State.expired
        )
    }

    @Test func delaysDoubleUpToFifteenMinutes() {
        let limit = GuessLimit()
        let subjects: [GuessLimit.Subject] = [.account("ana")]
        var now = self.start
        for _ in 0..<5 { #expect(limit.admit(subjects, now: now) == 0) }
        var delays: [Int64] = []
        for _ in 0..<12 {
            let delay = limit.admit(subjects, now: now)
            delays.append(delay / 1_000)
            now = now.advanced(by: delay)
            #expect(limit.admit(subjects, now: now) == 0)
        }
        #expect(delays == [1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 900, 900])
        #expect(limit.admit([.account("luis")], now: now) == 0)
        limit.forgive(subjects)
        #expect(limit.admit(subjects, now: now) == 0)
    }

    @Test func aSuccessDoesNotClearTheFailuresOfASource() {
        let limit = GuessLimit()
        let subjects: [GuessLimit.Subject] = [.source("192.0.2.1")]
        for _ in 0..<30 { #expect(limit.admit(subjects, now: self.start) == 0) }
        limit.forgive(subjects)
        #expect(limit.admit(subjects, now: self.start) == 0)
        #expect(limit.admit(subjects, now: self.start) == 1_000)
    }
}
