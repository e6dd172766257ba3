internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol
internal import Drills
internal import Flags
internal import LocalCluster
internal import NIOCore

/// What a drill is found to have done, while it is.
struct DrillResult {
    let actor: String
    let startedAt: Timestamp
    /// By the monotonic clock.
    var endedAt: UInt64 = 0
    /// Why it was stopped; empty when it was not.
    var reason = ""
    var faults: [FaultSchedule.Active] = []
    var findings = DrillFindings()

    init(actor: String, startedAt: Timestamp) {
        self.actor = actor
        self.startedAt = startedAt
    }

    /// The time by the machine's clock.
    static var now: Timestamp { Timestamp(milliseconds: SystemTime.milliseconds) }
}

/// Compares what was acknowledged with what every node and every client has, and writes the report.
struct DrillVerification {
    let course: DrillCourse

    func report(_ found: DrillResult) async throws -> DrillReport {
        var result = found
        let writes = self.course.clients.written.all
        let last = writes.map(\.revision).max() ?? .zero
        let missing = await self.course.clients.applications.missing(writes)
        let slow = try await self.behindAfterResuming(last)
        let (nodes, complete) = try await self.compare(writes, last, &result.findings)
        try await self.inquire(&result)
        let journeys = self.course.clients.applications.journeys
        let watchers = try await self.outageOfWatchers(after: result.faults)
        let back = (journeys.map(\.reconnectedAt) + [watchers?.upperBound]).compactMap(\.self).max()
        self.course.recorder.record { recording, _ in
            if let back, back != .max { recording.note(.clientsBack, at: back) }
            recording.missedPushes(missing + slow)
            recording.found(complete)
        }
        let recording = self.course.recorder.current
        var downtime = journeys.map { $0.longestDowntime(until: result.endedAt) }.max() ?? 0
        if let watchers { downtime = max(downtime, watchers.upperBound - watchers.lowerBound) }
        result.findings.clientsBack = DrillRecording.milliseconds(downtime)
        let gap = recording.longestGap(until: result.endedAt)
        result.findings.withoutWrites = DrillRecording.milliseconds(gap)
        return self.report(
            result,
            recording,
            nodes,
            ClientJourney.moves(of: journeys, in: recording)
        )
    }

    private func report(
        _ result: DrillResult,
        _ recording: DrillRecording,
        _ nodes: [DrillReport.Node],
        _ moves: [DrillReport.Move]
    ) -> DrillReport {
        let plan = self.course.plan
        let objectives = plan.objectives.judge(recording, result.findings)
        let hasPassed = objectives.allSatisfy(\.isMet)
        let injected = recording.injectedAt ?? recording.startedAt
        let sinceInjection = Int64((DrillRecorder.now - injected) / 1_000_000)
        var report = DrillReport(
            drill: plan.name,
            title: plan.title,
            hypothesis: plan.hypothesis,
            cluster: self.course.run.site.cluster,
            actor: result.actor,
            startedAt: result.startedAt,
            injectedAt: DrillResult.now.advanced(by: -sinceInjection),
            endedAt: DrillResult.now,
            verdict: !result.reason.isEmpty ? .stopped : hasPassed ? .passed : .failed,
            reason: result.reason,
            faults: result.faults.map { fault in
                DrillReport.Fault(
                    fault.step.fault,
                    direction: fault.step.direction,
                    amount: fault.step.amount,
                    percent: fault.step.fault == .loss ? fault.step.percent : nil,
                    nodes: fault.nodes.map(\.id),
                    peers: fault.peers.isEmpty ? nil : fault.peers.map(\.id),
                    from: recording.offset(fault.begunAt),
                    to: recording.offset(fault.endsAt)
                )
            },
            objectives: objectives,
            timeline: recording.timeline,
            writes: recording.writes,
            pushes: recording.pushes,
            evaluations: recording.evaluations,
            nodes: nodes,
            moves: moves,
            series: recording.series(until: result.endedAt)
        )
        report.roundTrips = plan.distances?.pairs(among: self.course.run.site.nodes.map(\.region))
        report.rollbacks = self.course.greedy == nil ? nil : recording.rollbackWaits
        return report
    }

    /// Looks on every node for every acknowledged write, and compares the nodes' records.
    ///
    /// - Returns: the nodes, and how many writes are on all of them.
    private func compare(
        _ writes: [WrittenFlags.Write],
        _ last: Revision,
        _ findings: inout DrillFindings
    ) async throws -> ([DrillReport.Node], Int) {
        // Without a cluster that answers there is still a report.
        let verification = try? await self.course.client.verify()
        findings.recordsDiffer = verification.map { verification in
            verification.rows.count { $0.hash != verification.common }
        }
        var lost: Set<UInt64> = []
        var nodes: [DrillReport.Node] = []
        for node in self.course.run.site.nodes {
            let revisions = (try? await self.revisions(on: node.id, last)) ?? [:]
            let missing = writes.filter { write in
                (revisions[DrillTenant.key(write.number)] ?? .zero) < write.revision
            }
            lost.formUnion(missing.map(\.number))
            let hash = verification?.rows.first { $0.node.id == node.id }?.hash
            nodes.append(
                DrillReport.Node(
                    node,
                    found: writes.count - missing.count,
                    digest: hash.map { String($0, radix: 16) } ?? "",
                    isSame: hash != nil && hash == verification?.common
                )
            )
        }
        return (nodes, writes.count - lost.count)
    }

    private func revisions(
        on node: UInt64,
        _ last: Revision
    ) async throws -> [FlagKey: Revision] {
        let client = try self.course.run.site.client(of: node, timeout: DrillRunLimits.listTimeout)
        defer { client.shutdown() }
        let answer = try await client.listFlags(in: self.course.tenant.environment, atLeast: last)
        return Dictionary(answer.flags.map { ($0.key, $0.revision) }, uniquingKeysWith: max)
    }

    /// Waits for the watchers that are still on their way to another node.
    private func outageOfWatchers(
        after faults: [FaultSchedule.Active]
    ) async throws -> Range<UInt64>? {
        guard let first = try await self.course.clients.use({ $0.watchers?.first }) else {
            return nil
        }
        let node = self.course.run.site.nodes[first].id
        let suffered = faults.filter { $0.nodes.map(\.id).contains(node) }.map(\.step.fault)
        let deadline = ContinuousClock.now + DrillRunLimits.returnTimeout
        while true {
            let outage = try await self.course.clients.use {
                $0.watchers?.census.outage(after: suffered)
            }
            guard outage?.upperBound == .max, .now < deadline, !self.course.run.isInterrupted()
            else { return outage }
            try await Task.sleep(for: DrillRunLimits.watchInterval)
        }
    }

    /// Lets the slow watchers take everything; says how many do not get as far as the others.
    private func behindAfterResuming(_ last: Revision) async throws -> Int {
        guard self.course.plan.load.slowWatchers > 0 else { return 0 }
        try await self.course.clients.use { $0.slow.resume() }
        let clock = ContinuousClock()
        let deadline = clock.now + DrillRunLimits.returnTimeout
        while true {
            let behind = try await self.course.clients.use { $0.slow.behind(last) }
            if behind == 0 || clock.now >= deadline { return behind }
            try await Task.sleep(for: DrillRunLimits.watchInterval)
        }
    }

    /// Asks the nodes that failed what they noticed.
    private func inquire(_ result: inout DrillResult) async throws {
        let expectsSnapshot = self.course.plan.objectives.limits[.snapshotsMissing] != nil
        for fault in result.faults where fault.step.fault.needsPermission {
            for node in fault.nodes {
                let answer = try? await self.course.faults.ask(node.id)
                if fault.step.fault == .corruptLog {
                    let finding = answer?.finding ?? ""
                    if finding.isEmpty { result.findings.damageUnnoticed += 1 }
                    self.course.recorder.record { recording, _ in
                        recording.note(.found, node: node.id, text: finding, at: fault.endsAt)
                    }
                }
                if expectsSnapshot, (answer?.snapshots ?? 0) == 0 {
                    result.findings.snapshotsMissing += 1
                }
            }
        }
    }
}
