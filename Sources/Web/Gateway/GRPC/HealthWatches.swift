internal import GRPCProtocol
internal import NIOCore

/// The calls of one event loop that follow the node's health.
final class HealthWatches {
    let status: () -> ServingStatus
    private var calls: [ObjectIdentifier: GRPCCall] = [:]
    /// What all calls were told last.
    private var told = ServingStatus.notServing
    private var timer: RepeatedTask?

    init(status: @escaping () -> ServingStatus) { self.status = status }

    func add(_ call: GRPCCall) {
        self.refresh()
        self.calls[ObjectIdentifier(call)] = call
        if self.timer == nil {
            let bound = NIOLoopBound(self, eventLoop: call.connection.loop.eventLoop)
            self.timer = bound.eventLoop.scheduleRepeatedTask(
                initialDelay: GatewayLimits.staleInterval,
                delay: GatewayLimits.staleInterval
            ) { _ in bound.value.refresh() }
        }
        call.send(self.told.response)
    }

    /// - Returns: whether the call followed the health.
    @discardableResult func remove(_ call: GRPCCall) -> Bool {
        guard self.calls.removeValue(forKey: ObjectIdentifier(call)) != nil else { return false }
        if self.calls.isEmpty { self.timer.take()?.cancel() }
        return true
    }

    private func refresh() {
        let status = self.status()
        guard status != self.told else { return }
        self.told = status
        let response = status.response
        for call in self.calls.values { call.send(response) }
    }
}

@available(*, unavailable)
extension HealthWatches: Sendable {}
