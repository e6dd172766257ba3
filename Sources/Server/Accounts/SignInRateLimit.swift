package import BanderaWire
package import Flags
internal import Synchronization

/// Limits the sessions and links that each actor creates on one node: each is a replicated write.
package final class SignInRateLimit: Sendable {
    private let state = Mutex<(window: Int64, counts: [String: Int])>((0, [:]))

    package init() {}

    /// Counts a change, or refuses it at the limit; never refuses a sign-out.
    package func admit(_ change: SignInChange, now: Timestamp) throws(Status) {
        guard let actor = change.begins?.actor else { return }
        let length = AccountLimits.signInWindowMilliseconds
        let (window, elapsed) = now.milliseconds.quotientAndRemainder(dividingBy: length)
        let count = self.state.withLock { state in
            if state.window != window { state = (window, [:]) }
            state.counts[actor, default: 0] += 1
            return state.counts[actor, default: 0]
        }
        guard count > AccountLimits.signInsPerWindowMax else { return }
        throw Status(
            code: .resourceExhausted,
            message: "\(actor) signs in too often; try again in a few seconds",
            detail: ErrorDetail(
                reason: .overloaded,
                retryAfterMilliseconds: UInt32(clamping: length - elapsed)
            )
        )
    }
}
