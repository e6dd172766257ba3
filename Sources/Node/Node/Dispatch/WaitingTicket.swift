/// The `userState` of a call that waits, by which its host abandons it; use it on the call's event loop.
package final class WaitingTicket {
    /// The task that works for the call.
    var task: Task<Void, Never>?
    package private(set) var isWaitedFor = true

    package init() {}

    /// Notes that the caller has stopped waiting.
    package func leave() {
        self.isWaitedFor = false
        self.task?.cancel()
    }
}
