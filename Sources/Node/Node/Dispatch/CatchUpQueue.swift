package import NIOCore
package import Service

/// Calls that wait, on one event loop, until their server has all writes that were acknowledged before them.
///
/// Strangers can make such calls, so one question to the cluster serves all, and none waits for long.
package final class CatchUpQueue {
    private let eventLoop: any EventLoop
    private let pause: TimeAmount
    private let isConfirming: () -> Bool
    private let ask: (_ done: @escaping () -> Void) -> Void
    private var waiting: [() -> Void] = []
    private var isBusy = false

    /// - Parameters:
    ///   - pause: the time between two questions.
    ///   - isConfirming: whether the server is still finding its cluster, so that a question could fail too early.
    ///   - ask: catches up, and reports when that has succeeded or failed.
    package init(
        on eventLoop: any EventLoop,
        pause: TimeAmount,
        isConfirming: @escaping () -> Bool,
        ask: @escaping (_ done: @escaping () -> Void) -> Void
    ) {
        self.eventLoop = eventLoop
        self.pause = pause
        self.isConfirming = isConfirming
        self.ask = ask
    }

    /// Runs `proceed` after the next question, unless the call is abandoned.
    package func add(_ call: any ServiceCall, _ proceed: @escaping () -> Void) {
        let ticket = WaitingTicket()
        call.userState = ticket
        self.add {
            guard ticket.isWaitedFor else { return }
            call.userState = nil
            proceed()
        }
    }

    /// Runs `proceed` after the next question; at once if too many wait.
    package func add(_ proceed: @escaping () -> Void) {
        guard self.waiting.count < NodeLimits.catchUpCallsMax else { return proceed() }
        self.waiting.append(proceed)
        self.askNext()
    }

    private func askNext(in pause: TimeAmount) {
        self.eventLoop.assumeIsolated().scheduleTask(in: pause) {
            self.isBusy = false
            self.askNext()
        }
    }

    private func askNext() {
        guard !self.isBusy, !self.waiting.isEmpty else { return }
        self.isBusy = true
        guard !self.isConfirming() else { return self.askNext(in: NodeLimits.confirmationPause) }
        var asked: [() -> Void]? = exchange(&self.waiting, with: [])
        let finish = {
            guard let calls = asked.take() else { return }
            for proceed in calls { proceed() }
            self.askNext(in: self.pause)
        }
        let timer = self.eventLoop.assumeIsolated().scheduleTask(
            in: NodeLimits.catchUpTimeout,
            finish
        )
        self.ask {
            timer.cancel()
            finish()
        }
    }
}

@available(*, unavailable)
extension CatchUpQueue: Sendable {}
