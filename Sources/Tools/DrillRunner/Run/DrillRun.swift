internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaTLS
package import Certificates
package import Drills
internal import Flags
internal import LocalCluster

/// One drill: checks the cluster, loads it, lets nodes fail, waits until all is well, and compares.
package struct DrillRun: Sendable {
    package let plan: DrillPlan
    package let site: DrillSite
    /// Issues the certificates that a drill lets expire, and those of its relays.
    package var authority: CertificateAuthority?
    /// Whether a person wants the drill to stop.
    package var isInterrupted: @Sendable () -> Bool = { false }
    /// Told what the drill is doing.
    package var progress: @Sendable (DrillPhase) -> Void = { _ in }

    package init(_ plan: DrillPlan, on site: DrillSite) {
        self.plan = plan
        self.site = site
    }

    /// Runs the drill; every fault has ended when this returns or throws.
    ///
    /// - Throws: ``DrillError`` when the cluster is not as it must be.
    package func run() async throws -> DrillReport {
        let faults = try FaultInjector(self.site, authority: self.authority)
        defer { faults.shutdown() }
        self.progress(.checking)
        let client = try self.site.access.client(timeout: .seconds(20))
        defer { client.shutdown() }
        try await self.check(try await self.settledStatus(client), faults)
        let actor = try await client.whoAmI().actor
        let now = try await client.status().time
        let tenant = DrillTenant(startedAt: now)
        try await tenant.prepare(client, now: now)
        let recorder = DrillRecorder()
        do {
            let (site, load) = (self.site, self.plan.load)
            let relays = try await DrillRelays(
                load.relays,
                of: site,
                tenant.environment,
                authority: self.authority
            )
            let course = DrillCourse(
                run: self,
                faults: faults,
                clients: try await DrillClients(site, load, tenant, relays, recorder),
                recorder: recorder,
                client: client,
                tenant: tenant,
                greedy: GreedyTenant(self.plan, on: site, beside: tenant, recorder)
            )
            let report = try await faults.keeping(self.plan.distances) {
                try await course.run(actor: actor)
            }
            try? await tenant.remove(client)
            return report
        } catch {
            try? await tenant.remove(client)
            throw error
        }
    }

    /// Waits a few seconds for busy nodes, and for links that reconnect after a start or a drill.
    private func settledStatus(_ client: AdministrationClient) async throws -> StatusResponse {
        let end = ContinuousClock.now + DrillRunLimits.settleTimeout
        while true {
            let status = try await client.status()
            let isSettled =
                !status.links.contains(where: \.isBroken)
                && self.site.nodes.allSatisfy { Self.isHealthy($0, in: status) }
            if isSettled || ContinuousClock.now >= end || self.isInterrupted() { return status }
            try await Task.sleep(for: .milliseconds(200))
        }
    }

    private static func isHealthy(_ node: DrillNode, in status: StatusResponse) -> Bool {
        status.nodes.first { $0.id == node.id }?.health == .healthy
    }

    private func check(_ status: StatusResponse, _ faults: FaultInjector) async throws {
        var nodes: [DrillConditions.Node] = []
        for node in self.site.nodes {
            var allowsDrills: Bool?
            if self.plan.needsPermission {
                do throws(BanderaError) {
                    try await faults.ask(node.id)
                    allowsDrills = true
                } catch {
                    // Any other failure says nothing about it.
                    allowsDrills = error.code == .refused ? false : nil
                }
            }
            let isHealthy = Self.isHealthy(node, in: status)
            nodes.append(
                DrillConditions.Node(node, isHealthy: isHealthy, allowsDrills: allowsDrills)
            )
        }
        var conditions = DrillConditions(nodes: nodes, hasAuthority: self.authority != nil)
        conditions.brokenLinks = status.links.filter(\.isBroken).map { ($0.first, $0.second) }
        let problems = conditions.problems(for: self.plan)
        guard problems.isEmpty else { throw DrillError(problems) }
        try await self.checkRelease(faults)
    }

    /// Refuses to delay links unless every node can: earlier releases cannot.
    private func checkRelease(_ faults: FaultInjector) async throws {
        let delays = self.plan.steps.contains { $0.fault == .delay || $0.fault == .loss }
        guard delays || self.plan.distances != nil else { return }
        for node in self.site.nodes {
            do throws(BanderaError) {
                try await faults.ask(node.id, .distance(peer: node.id, milliseconds: 0))
            } catch {
                throw DrillError([
                    "\(node.name) cannot delay links, and may need an upgrade: \(error)"
                ])
            }
        }
    }
}

/// What a drill is doing.
package enum DrillPhase: Hashable, Sendable {
    case checking
    /// Clients connect.
    case loading
    /// The load runs, and nothing fails yet.
    case quiet
    /// Nodes fail.
    case failing(DrillFault, [UInt64])
    /// Faults are over or are ended; the nodes get well.
    case healing
    /// These nodes are not well yet.
    case awaiting([UInt64])
    /// These nodes have not returned: somebody must look after them.
    case lost([UInt64])
    /// Clients return, and the nodes are compared.
    case verifying
}
