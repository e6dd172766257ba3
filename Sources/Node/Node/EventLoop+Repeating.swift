package import NIOCore

extension EventLoop {
    /// Repeats work that must stay on this loop; call it on the loop.
    package func repeating(
        every interval: TimeAmount,
        first: TimeAmount? = nil,
        _ act: @escaping () -> Void
    ) -> RepeatedTask {
        let bound = NIOLoopBound(act, eventLoop: self)
        return self.scheduleRepeatedTask(initialDelay: first ?? interval, delay: interval) { _ in
            bound.value()
        }
    }
}
