internal import Flags
internal import Logging
internal import NIOCore
internal import Operations
internal import PeerProtocol
internal import Raft
internal import Replica
internal import Service
internal import Synchronization

// MARK: - What is done about it

extension ConsensusLoop {
    func scheduleTurn() {
        guard !self.isTurnScheduled else { return }
        self.isTurnScheduled = true
        let bound = NIOLoopBound(self, eventLoop: self.eventLoop)
        self.eventLoop.execute { bound.value.takeTurn() }
    }

    private func takeTurn() {
        self.isTurnScheduled = false
        guard let ports = self.ports else { return }
        let now = self.now
        if now >= self.nextDeadline {
            self.replica.backups = ports.metrics.backups.withLock { $0?.vitals }
            if self.replica.olderClients == nil {
                self.replica.olderClients = ports.clientLevels.announcement(at: now)
            }
            self.replica.tick(now, wallTime: self.time.wallTime)
            self.reportTiming()
        }
        var turn = self.replica.turn(now)
        self.followClock()
        self.metrics.observe(leader: self.replica.raft.leader)
        if let topology = turn.topology { self.follow(topology) }
        if turn.publication != nil {
            self.followRevocations()
            self.followFormat()
        }
        for batch in turn.persists { ports.log.submit(.persist(batch)) }
        for fetch in turn.fetches { ports.log.submit(.fetch(fetch)) }
        for send in turn.sends { self.send(send) }
        if !turn.droppedJobs.isEmpty { ports.applier.release(&turn.droppedJobs) }
        if let job = turn.applyJob { self.perform(job, on: ports.applier) }
        self.deliver(turn, to: ports.clients, now: now)
        self.gatherRecords(turn, for: ports.ledger)
        self.moveSnapshots(turn, ports)
        // Nobody waits for a line of the log, and an election least of all.
        self.reportLeader()
        self.measureActivity(now, ports)
        if let isBehind = turn.isBehind { self.logCondition(isBehind: isBehind) }
        if let outcome = turn.stop { self.stopped(outcome) }
        if let reason = turn.halt {
            self.fail(NodeError(halted: reason, ports.configuration))
            return
        }
        self.armTimer(now)
    }

    private func perform(_ job: ApplyJob, on thread: JobThread) {
        let bound = NIOLoopBound(self, eventLoop: self.eventLoop)
        thread.submit {
            let result = job.performed()
            bound.eventLoop.execute {
                bound.value.replica.applied(result)
                bound.value.scheduleTurn()
            }
        }
    }

    private func logCondition(isBehind: Bool) {
        let vitals = self.replica.vitals
        self.logger.log(
            level: isBehind ? .warning : .notice,
            isBehind
                ? "this node is cut off from the cluster or behind it: its clients go to others"
                : "this node has caught up: it serves clients again",
            metadata: ["condition": "\(vitals.condition)", "applied": "\(vitals.applied)"]
        )
    }

    /// Copies, parts of copies, and what the log and the record store give up for them.
    private func moveSnapshots(_ turn: Turn, _ ports: Ports) {
        if turn.wantsDurableLedger {
            self.submitRecords()
            ports.ledger.submit(.makeDurable)
        }
        if let compaction = turn.compact { ports.log.submit(.compact(compaction)) }
        if turn.compact?.isExpiry == true { ports.ledger.submit(.emptyLog) }
        if turn.snapshotReleased { ports.source.submit(.release) }
        if turn.snapshotWanted { ports.source.submit(.copy) }
        for read in turn.snapshotReads { ports.source.submit(.read(read)) }
        for step in turn.snapshotSteps { ports.sink.submit(step) }
        if let snapshot = turn.install {
            // The swap comes after all that is recorded so far, and there is nothing in between.
            self.submitRecords()
            ports.log.submit(.install(snapshot))
        }
    }

    private func deliver(_ turn: Turn, to clients: [ClientPort], now: Tick) {
        // Most turns only replicate.
        guard
            turn.publication != nil || turn.isBehind != nil || !turn.replies.isEmpty
                || !self.refusals.isEmpty || !self.views.isEmpty
        else { return }
        let committedAt = turn.publication == nil ? nil : DurationRecorder.now
        var deliveries = clients.map { _ in
            ClientDelivery(
                publication: turn.publication,
                isBehind: turn.isBehind,
                committedAt: committedAt
            )
        }
        let leader = self.replica.raft.leader
        let replies = turn.replies + self.refusals
        self.refusals.removeAll(keepingCapacity: true)
        for reply in replies where clients.indices.contains(reply.call.loop) {
            deliveries[reply.call.loop].replies.append(reply)
            deliveries[reply.call.loop].leader = leader
        }
        if !self.views.isEmpty {
            var report = NodesReport(
                nodes: self.replica.nodes(now),
                log: self.logWork,
                brokenLinks: self.replica.brokenLinks
            )
            report.outage = self.activity.meter.unrecordedOutage(at: self.time.now.milliseconds)
            report.isLeading = self.revisionsWhileLeading != nil
            report.foreignPeers = self.foreignPeers
            report.pushes = self.activity.pushes
            self.metrics.voters = self.replica.topology.voters
            self.metrics.recordStoreLag = self.replica.ledgerLag
            self.ports?.metrics.consensus.withLock { [metrics] in $0 = metrics }
            for call in self.views where clients.indices.contains(call.loop) {
                deliveries[call.loop].views.append(NodesReply(call: call, report: report))
            }
            self.views.removeAll(keepingCapacity: true)
        }
        for (client, delivery) in zip(clients, deliveries) where !delivery.isEmpty {
            client.deliver(delivery)
        }
    }

    /// Nobody waits for the record store, so it gets its work in lots: one transaction and one
    /// wake-up for all that is applied within a moment.
    private func gatherRecords(_ turn: Turn, for ledger: LedgerThread) {
        guard let through = turn.recordedThrough else { return }
        if self.records.isEmpty {
            self.records = turn.records
        } else {
            self.records.append(contentsOf: turn.records)
        }
        self.recordsThrough = through
        if self.records.count >= NodeLimits.recordLotMax || self.recordsWanted != nil {
            self.submitRecords()
        } else if !self.isRecordLotScheduled {
            self.isRecordLotScheduled = true
            let bound = NIOLoopBound(self, eventLoop: self.eventLoop)
            self.eventLoop.scheduleTask(in: NodeLimits.recordLotInterval) {
                bound.value.isRecordLotScheduled = false
                bound.value.submitRecords(mayWait: true)
                bound.value.limitRecordDelay()
            }
        }
    }

    /// Ends the wait of small lots in time.
    private func limitRecordDelay() {
        guard !self.isRecordDelayLimited, self.ports != nil else { return }
        self.isRecordDelayLimited = true
        let bound = NIOLoopBound(self, eventLoop: self.eventLoop)
        self.eventLoop.scheduleTask(in: NodeLimits.recordDelayMax) {
            bound.value.isRecordDelayLimited = false
            bound.value.ports?.ledger.submit(.retry)
        }
    }

    func submitRecords(mayWait: Bool = false) {
        guard let through = self.recordsThrough, let ports = self.ports else {
            return
        }
        ports.ledger.submit(
            mayWait
                ? .gather(self.records, through: through) : .record(self.records, through: through)
        )
        self.records = []
        self.recordsThrough = nil
        if let wanted = self.recordsWanted, wanted <= through { self.recordsWanted = nil }
    }

    private var nextDeadline: Tick { inPlace(&self.replica) { $0.nextDeadline } }

    private func armTimer(_ now: Tick) {
        let due = self.nextDeadline
        // A timer that fires early costs one idle turn; setting it anew each turn costs more.
        guard self.timer == nil || due < self.timerDue else { return }
        self.timer?.cancel()
        self.timerDue = due
        let wait = due > now ? min(due.rawValue - now.rawValue, 1_000) : 0
        let bound = NIOLoopBound(self, eventLoop: self.eventLoop)
        self.timer = self.eventLoop.scheduleTask(in: .milliseconds(Int64(wait))) {
            bound.value.timer = nil
            bound.value.takeTurn()
        }
    }
}
