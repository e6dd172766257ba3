internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol
internal import Drills
internal import Flags
internal import LocalCluster

/// The course of one drill, from the first write to the report.
struct DrillCourse: Sendable {
    let run: DrillRun
    let faults: FaultInjector
    let clients: DrillClients
    let recorder: DrillRecorder
    let client: AdministrationClient
    let tenant: DrillTenant
    let greedy: GreedyTenant?

    var plan: DrillPlan { self.run.plan }

    /// Runs to the end, and shuts the clients down.
    func run(actor: String) async throws -> DrillReport {
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await self.clients.applications.run() }
            let outcome: Result<DrillReport, any Error>
            do {
                outcome = .success(try await self.follow(actor: actor))
            } catch {
                outcome = .failure(error)
                await self.faults.end()
            }
            await self.greedy?.stop()
            await self.clients.shutdown()
            try? await self.greedy?.remove(self.client)
            try await group.waitForAll()
            return try outcome.get()
        }
    }

    private func follow(actor: String) async throws -> DrillReport {
        var result = DrillResult(actor: actor, startedAt: DrillResult.now)
        try await self.beginLoad()
        let probe = ReachProbe(
            client: self.client,
            environment: self.tenant.environment,
            applications: self.clients.applications
        )
        let reach = self.plan.objectives.limits[.rollbacksMisreported].map { _ in
            Task { await probe.run() }
        }
        defer { reach?.cancel() }
        self.run.progress(.quiet)
        var reason = try await self.wait(milliseconds: self.plan.quiet)
        if reason == nil { reason = try await self.fail(&result) }
        if let reason {
            result.reason = reason
            self.recorder.record { $0.note(.stopped, text: reason, at: $1) }
            await self.faults.end()
        }
        await self.greedy?.stop()
        self.run.progress(.healing)
        let healedAt = DrillRecorder.now
        let convergedAt = try await self.recover()
        result.findings.converged = convergedAt.map { moment in
            DrillRecording.milliseconds(max(moment, healedAt) - healedAt)
        }
        self.run.progress(.verifying)
        reach?.cancel()
        result.findings.rollbacksMisreported = await reach?.value
        try await self.awaitReturn()
        if result.reason.isEmpty { _ = try await self.wait(milliseconds: self.plan.settle) }
        result.endedAt = DrillRecorder.now
        try await self.clients.finishCalls()
        return try await DrillVerification(course: self).report(result)
    }

    // MARK: - Phases

    private func beginLoad() async throws {
        self.run.progress(.loading)
        try await self.clients.applications.ready()
        var sessions: [Revision] = []
        for _ in 0..<self.clients.writersCount {
            sessions.append(try await self.client.write(.openSession))
        }
        let first = self.plan.steps.first?.target.nodes(among: self.run.site.nodes).first
        try await self.clients.start(sessions: sessions, watchersAt: first?.id)
        try await self.greedy?.prepare()
    }

    /// Waits; says why the drill must stop, if it must.
    private func wait(milliseconds: Int64) async throws -> String? {
        let end = DrillRecorder.now + UInt64(milliseconds) * 1_000_000
        while DrillRecorder.now < end {
            if let reason = self.reasonToStop() { return reason }
            try await Task.sleep(for: DrillRunLimits.watchInterval)
        }
        return nil
    }

    private func reasonToStop() -> String? {
        if self.run.isInterrupted() { return "interrupted" }
        let now = DrillRecorder.now
        return self.recorder.look { self.plan.stopWhen.exceeded($0, now: now)?.rawValue }
    }

    /// Lets nodes fail as the plan says; says why the drill must stop, if it must.
    private func fail(_ result: inout DrillResult) async throws -> String? {
        var schedule = FaultSchedule(self.plan.steps)
        defer { result.faults = schedule.past }
        let begunAt = DrillRecorder.now
        let bulk = BulkWriter(client: self.client, environment: self.tenant.bulk)
        let writing = Task { try await bulk.write(megabytes: self.plan.load.megabytes) }
        defer { writing.cancel() }
        var hasEndedBulk = self.plan.load.megabytes == 0
        var nextLook: UInt64 = 0
        while !schedule.isOver {
            let now = DrillRecorder.now
            for fault in schedule.ended(at: now) {
                if let reason = try await self.ended(fault, &schedule) {
                    return self.cut(&schedule, reason)
                }
            }
            while let step = schedule.due(elapsed: Int64((now - begunAt) / 1_000_000)) {
                let nodes = step.target.nodes(among: try await self.voters())
                let isEach = step.target == .each
                let reason = try await self.begin(
                    step,
                    on: isEach ? Array(nodes.prefix(1)) : nodes,
                    then: isEach ? Array(nodes.dropFirst()) : [],
                    &schedule
                )
                if let reason { return self.cut(&schedule, reason) }
            }
            if bulk.isDone, !hasEndedBulk, now >= nextLook {
                nextLook = now + DrillRunLimits.lookNanoseconds
                hasEndedBulk = await self.isForgotten(schedule.failing)
                if hasEndedBulk {
                    // The others no longer have what the nodes lack: no need to wait for their time.
                    await self.faults.end()
                    schedule.endEarly(at: DrillRecorder.now)
                }
            }
            if let reason = self.reasonToStop() { return self.cut(&schedule, reason) }
            try await Task.sleep(for: .milliseconds(1))
        }
        return nil
    }

    private func cut(_ schedule: inout FaultSchedule, _ reason: String) -> String {
        schedule.cut(at: DrillRecorder.now)
        self.recorder.record { $0.set(isFailing: false, at: $1) }
        return reason
    }

    /// Whether no other node's log has all that the failing nodes lack.
    private func isForgotten(_ failing: [UInt64]) async -> Bool {
        let last = self.recorder.look { $0.injectedAt }.map {
            self.clients.written.last(before: $0)
        }
        for node in self.run.site.nodes where !failing.contains(node.id) {
            guard let compacted = try? await self.faults.ask(node.id).compacted,
                compacted > last ?? .zero
            else { return false }
        }
        return true
    }

    /// The voters as they are now.
    private func voters() async throws -> [DrillNode] {
        DrillSite(self.run.site.access, try await self.client.status()).nodes
    }

    /// Which nodes are not well although no fault is for them; `nil` for none.
    ///
    /// Somebody else may have taken one away since the drill was checked. One that is only busy gets a
    /// moment.
    private func ailment(beside failing: [UInt64]) async throws -> String? {
        let clock = ContinuousClock()
        let deadline = clock.now + DrillRunLimits.ailingTimeout
        while true {
            let ailing = try await self.clients.use { $0.probe.ailing }
                .filter { !failing.contains($0) }
            if ailing.isEmpty { return nil }
            guard clock.now < deadline else {
                let names = self.run.site.nodes.filter { ailing.contains($0.id) }.map(\.name)
                return "not healthy: \(names.joined(separator: ", "))"
            }
            try await Task.sleep(for: DrillRunLimits.watchInterval)
        }
    }

    /// Begins a fault; says why it cannot, if it cannot.
    private func begin(
        _ step: DrillStep,
        on nodes: [DrillNode],
        then next: [DrillNode],
        _ schedule: inout FaultSchedule
    ) async throws -> String? {
        if let reason = try await self.ailment(beside: schedule.failing) { return reason }
        self.run.progress(.failing(step.fault, nodes.map(\.id)))
        let removed = step.fault.removesNode || step.fault == .transfer ? nodes.map(\.id) : []
        try await self.clients.use { $0.probe.began(failing: removed) }
        let voters = step.fault.concernsLinks ? try await self.voters() : []
        let peers = step.peers(of: nodes, among: voters)
        if step.fault.concernsLinks, peers.isEmpty {
            return "cannot begin '\(step.fault.rawValue)': both ends are the same node"
        }
        var moment: UInt64
        do {
            moment = try await self.faults.begin(step, on: nodes, to: peers)
            for relay in self.relays(of: step, beside: nodes) { await relay.kill() }
            if let load = step.load, let node = nodes.first {
                try self.greedy?.begin(load, at: node.id, milliseconds: step.duration)
            }
        } catch {
            return "cannot begin '\(step.fault.rawValue)': \(error)"
        }
        let preparation = FaultInjector.preparation(of: step.fault)
        if preparation > 0 {
            if let reason = try await self.wait(milliseconds: preparation) { return reason }
            moment = DrillRecorder.now
        }
        self.recorder.record { recording, _ in
            if recording.injectedAt == nil { recording.inject(at: moment) }
            for node in nodes {
                recording.note(.injected, node: node.id, text: step.fault.rawValue, at: moment)
            }
            recording.set(isFailing: true, at: moment)
        }
        schedule.began(step, on: nodes, to: peers, then: next, at: moment)
        return nil
    }

    private func ended(
        _ fault: FaultSchedule.Active,
        _ schedule: inout FaultSchedule
    ) async throws -> String? {
        for relay in self.relays(of: fault.step, beside: fault.nodes) { try relay.start() }
        if let load = fault.step.load, let reason = try await self.awaitEnd(of: load) {
            return reason
        }
        let isFailing = schedule.isFailing
        self.recorder.record { recording, now in
            for node in fault.nodes where fault.step.fault != .transfer {
                recording.note(
                    .healed,
                    node: node.id,
                    text: fault.step.fault.rawValue,
                    at: fault.endsAt
                )
            }
            recording.set(isFailing: isFailing, at: now)
        }
        guard let node = fault.next.first else { return nil }
        _ = try await self.recover()
        return try await self.begin(
            fault.step,
            on: [node],
            then: Array(fault.next.dropFirst()),
            &schedule
        )
    }

    /// Waits for the last request of a greedy load; says why the drill must stop, if it must.
    private func awaitEnd(of load: GreedyLoad) async throws -> String? {
        while self.greedy?.isRunning(load) == true {
            if let reason = try await self.wait(milliseconds: 1) { return reason }
        }
        return self.greedy?.failure(of: load).map {
            "no request of '\(load.rawValue)' succeeded: \($0)"
        }
    }

    /// The relays that a step lets fail.
    private func relays(of step: DrillStep, beside nodes: [DrillNode]) -> [LocalRelay] {
        step.fault == .killRelay ? self.clients.relays.first(beside: nodes) : []
    }

    /// Waits until all nodes are well; gives the moment, or `nil` when it takes too long.
    private func recover() async throws -> UInt64? {
        try await self.clients.use { $0.probe.ended() }
        let clock = ContinuousClock()
        let deadline = clock.now + DrillRunLimits.recoveryTimeout
        var toldAt = clock.now
        while clock.now < deadline {
            if let moment = try await self.clients.use({ $0.probe.convergedAt }) { return moment }
            if clock.now - toldAt > DrillRunLimits.tellInterval {
                toldAt = clock.now
                self.run.progress(.awaiting(try await self.clients.use { $0.probe.ailing }))
            }
            try await Task.sleep(for: DrillRunLimits.watchInterval)
        }
        self.run.progress(.lost(try await self.clients.use { $0.probe.ailing }))
        return nil
    }

    /// Waits until the applications are where they began, for a while.
    private func awaitReturn() async throws {
        let clock = ContinuousClock()
        let deadline = clock.now + DrillRunLimits.returnTimeout
        while clock.now < deadline, !self.clients.applications.areHome,
            !self.run.isInterrupted()
        {
            try await Task.sleep(for: DrillRunLimits.watchInterval)
        }
        guard self.clients.applications.areHome else { return }
        self.recorder.record { $0.note(.clientsHome, at: $1) }
    }
}
