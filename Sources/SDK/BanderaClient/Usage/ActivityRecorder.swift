package import BanderaSDKProtocol
internal import Flags
internal import Synchronization

/// Records what the user of a client without rules does, from any thread.
///
/// Such a client does not know which flags are measured, so the node finds the units and arms.
package final class ActivityRecorder: Sendable {
    private struct Kind: Hashable {
        let name: String
        let flag: String
        let variant: String
    }

    private struct State {
        var users: [UnitActivity] = []
        /// Where the events of the last user are.
        var positions: [Kind: Int] = [:]
    }

    private let state = Mutex(State())

    /// Creates an empty recorder.
    package init() {}

    /// Adds events of the user that `values` are for.
    ///
    /// Values from a file may be of any age, so nothing is recorded for them.
    ///
    /// - Returns: `false` if there is no room.
    package func add(
        _ event: UnitEvent,
        for values: EvaluatedValues,
        now: @autoclosure () -> Timestamp
    ) -> Bool {
        guard let signature = values.signature,
            max(event.name.utf8.count, event.variant.utf8.count)
                <= ClientProtocolLimits.identifierBytesMax
        else { return true }
        let kind = Kind(name: event.name, flag: event.flag, variant: event.variant)
        return self.state.withLock { state in
            if state.users.last?.context != values.context
                || state.positions.count == UnitActivity.eventsMax && state.positions[kind] == nil
            {
                guard state.users.count < ClientLimits.activitiesPendingMax else { return false }
                state.positions = [:]
                state.users.append(
                    UnitActivity(context: values.context, signature: signature, start: now())
                )
            }
            let user = state.users.count - 1
            if let position = state.positions[kind] {
                state.users[user].events[position].count &+= event.count
                state.users[user].events[position].thousandths &+= event.thousandths
            } else {
                state.positions[kind] = state.users[user].events.count
                state.users[user].events.append(event)
            }
            return true
        }
    }

    /// Removes everything that was recorded.
    package func drain() -> [UnitActivity] {
        self.state.withLock { state in
            defer { state = State() }
            return state.users
        }
    }
}
