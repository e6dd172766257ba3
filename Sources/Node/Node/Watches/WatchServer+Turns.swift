internal import BanderaClientProtocol
internal import BanderaTransport
internal import NIOCore
internal import Replica
internal import Service

/// How the watch hub shares the event loop with the calls of others.
extension WatchServer {
    /// Lets the hub send what waits, a part at a time.
    func scheduleTurn() {
        guard self.hasHubWork, !self.isTurnScheduled else { return }
        self.isTurnScheduled = true
        let bound = NIOLoopBound(self, eventLoop: self.eventLoop)
        // In the turn after next: the answers of this one are flushed at the end of the next one.
        self.eventLoop.execute { bound.value.eventLoop.execute { bound.value.takeTurn() } }
    }

    /// Sends at once what goes before everything else, or the first part of it.
    func sendUrgent() {
        self.sendPart()
        self.scheduleTurn()
    }

    package var hasHubWork: Bool { inPlace(&self.hub) { $0.hasWork } }

    private func takeTurn() {
        self.isTurnScheduled = false
        self.hub.now = self.time.now
        self.sendPart()
        guard self.hasHubWork else { return }
        self.isTurnScheduled = true
        self.afterCalls { $0.takeTurn() }
    }

    private func sendPart() {
        if let ring = self.ring {
            self.eventLoop.batchWrites(through: ring) { self.hub.takeTurn(to: &self.sink) }
        } else {
            self.hub.takeTurn(to: &self.sink)
        }
        // What clients without acknowledgements took counts as processed.
        for (slot, revision) in self.sink.takeDelivered() {
            self.hub.acknowledge(slot, revision: revision)
            if let watch = self.sink.watch(at: slot) {
                self.record(WatchAcknowledgement(revision: revision), of: watch)
            }
        }
        self.startValueJobs()
        self.onProgress()
    }

    private func startValueJobs() {
        for job in self.hub.takeValueJobs() {
            let bound = NIOLoopBound(self, eventLoop: self.eventLoop)
            self.workers[.evaluation(of: job.organization)].submit { isActive in
                guard isActive else { return }
                let result = job.performed()
                bound.eventLoop.execute {
                    bound.value.hub.evaluated(result)
                    bound.value.startValueJobs()
                    bound.value.scheduleTurn()
                }
            }
        }
    }

    /// Does the next part of something long after the calls that have come meanwhile.
    ///
    /// An event loop runs tasks for as long as any is ready, and only then looks at its sockets. So
    /// the next part has to be due a moment later than the tasks of this turn are done.
    func afterCalls(_ act: @escaping (WatchServer) -> Void) {
        let bound = NIOLoopBound((loop: self, act: act), eventLoop: self.eventLoop)
        self.eventLoop.execute {
            bound.value.loop.eventLoop.scheduleTask(in: NodeLimits.turnPause) {
                bound.value.act(bound.value.loop)
            }
        }
    }
}
