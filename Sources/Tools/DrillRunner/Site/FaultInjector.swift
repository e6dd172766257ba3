internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaTLS
internal import Certificates
internal import Drills
internal import Flags
internal import Glibc
internal import Synchronization

/// Has nodes fail, and ends that early when it must.
///
/// Every fault ends by itself: the nodes see to that, whatever becomes of the drill.
final class FaultInjector: Sendable {
    private let site: DrillSite
    private let authority: CertificateAuthority?
    private let clients: [UInt64: AdministrationClient]
    private let processes = Mutex<[UInt64: UInt64]>([:])

    /// Prepares a client of each node.
    init(_ site: DrillSite, authority: CertificateAuthority?) throws(BanderaError) {
        self.site = site
        self.authority = authority
        var clients: [UInt64: AdministrationClient] = [:]
        for node in site.nodes {
            clients[node.id] = try site.client(of: node.id, timeout: .seconds(2))
        }
        self.clients = clients
    }

    func shutdown() { for client in self.clients.values { client.shutdown() } }

    /// What a node says of itself; also connects to it, so that a fault is not delayed by that.
    @discardableResult
    func ask(
        _ node: UInt64,
        _ fault: NodeFault = .none,
        for milliseconds: Int64 = 0
    )
        async throws(BanderaError) -> InjectResponse
    {
        guard let client = self.clients[node] else {
            throw BanderaError(.invalidConfiguration, "there is no node \(node)")
        }
        let request = InjectRequest(milliseconds: UInt32(clamping: milliseconds), fault: fault)
        let answer = try await client.call(request)
        self.processes.withLock { $0[node] = answer.process }
        return answer
    }

    /// Begins a fault on some nodes at once, or on their links to `peers`; says when it began.
    func begin(
        _ step: DrillStep,
        on nodes: [DrillNode],
        to peers: [DrillNode]
    ) async throws -> UInt64 {
        if step.fault == .transfer { return try await self.transfer(from: nodes) }
        var requests: [(UInt64, NodeFault)] = []
        for node in nodes {
            switch step.fault {
            case .kill: requests.append((node.id, .kill))
            case .pause: requests.append((node.id, .pause))
            case .restart: requests.append((node.id, .restart))
            case .slowDisk:
                requests.append((node.id, .slowDisk(milliseconds: UInt32(clamping: step.amount))))
            case .fullDisk: requests.append((node.id, .fullDisk))
            case .clock: requests.append((node.id, .clock(millisecondsAhead: step.amount)))
            case .corruptLog: requests.append((node.id, .corruptLog))
            case .expireCertificate: requests.append((node.id, try self.certificate(for: node)))
            case .cutLink: requests += Self.links(node, peers) { .cut(peer: $0) }
            case .delay:
                let time = UInt32(clamping: step.amount)
                requests += Self.links(node, peers) { .delay(peer: $0, milliseconds: time) }
            case .loss:
                let percent = UInt32(clamping: step.percent)
                requests += Self.links(node, peers) { .loss(peer: $0, percent: percent) }
            case .isolate, .transfer, .killRelay, .greedy, .nothing: break
            }
        }
        if step.fault == .isolate { requests = self.cuts(nodes.map(\.id), step.direction) }
        let preparation = Self.preparation(of: step.fault)
        try await withThrowingTaskGroup(of: Void.self) { group in
            for (node, fault) in requests {
                group.addTask {
                    try await self.ask(node, fault, for: preparation + step.duration)
                }
            }
            try await group.waitForAll()
        }
        return DrillRecorder.now
    }

    /// A fault for both ends of each link: each has a connection of its own to the other.
    private static func links(
        _ node: DrillNode,
        _ peers: [DrillNode],
        _ fault: (UInt64) -> NodeFault
    ) -> [(UInt64, NodeFault)] {
        peers.filter { $0.id != node.id }.flatMap { peer -> [(UInt64, NodeFault)] in
            [(node.id, fault(peer.id)), (peer.id, fault(node.id))]
        }
    }

    /// Puts the nodes of other regions at a distance from a node, for some seconds.
    func place(_ node: DrillNode, at distances: RegionDistances) async throws(BanderaError) {
        let times = distances.roundTrips(from: node.region, among: self.site.nodes.map(\.region))
        for peer in self.site.nodes {
            guard let time = times[peer.region] else { continue }
            let fault = NodeFault.distance(peer: peer.id, milliseconds: UInt32(clamping: time))
            try await self.ask(node.id, fault, for: DrillRunLimits.distanceMilliseconds)
        }
    }

    /// Keeps all nodes at their distances while `body` runs.
    func keeping(
        _ distances: RegionDistances?,
        during body: () async throws -> DrillReport
    ) async throws -> DrillReport {
        guard let distances else { return try await body() }
        let keepers = self.site.nodes.map { node in
            Task {
                while !Task.isCancelled {
                    try? await self.place(node, at: distances)
                    try? await Task.sleep(for: DrillRunLimits.distanceInterval)
                }
            }
        }
        let outcome: Result<DrillReport, any Error>
        do { outcome = .success(try await body()) } catch { outcome = .failure(error) }
        for keeper in keepers { keeper.cancel() }
        for keeper in keepers { await keeper.value }
        await self.end()
        return try outcome.get()
    }

    /// Has the leader hand over, as soon as another node can take over.
    ///
    /// - Returns: when it was asked: it has handed over when it answers.
    private func transfer(from nodes: [DrillNode]) async throws -> UInt64 {
        guard let client = self.clients[nodes.first?.id ?? 0] else { return DrillRecorder.now }
        var attempts = DrillRunLimits.transferAttemptsMax
        while true {
            let begunAt = DrillRecorder.now
            do throws(BanderaError) {
                _ = try await client.administer(.transfer(to: nil))
                return begunAt
            } catch {
                attempts -= 1
                guard attempts > 0 else { throw error }
                try await Task.sleep(for: DrillRunLimits.transferInterval)
            }
        }
    }

    /// How many milliseconds pass from the request to the fault itself.
    static func preparation(of fault: DrillFault) -> Int64 {
        fault == .expireCertificate ? DrillRunLimits.certificateMilliseconds : 0
    }

    /// Each node holds what passes the connections that it opened itself.
    private func cuts(_ nodes: [UInt64], _ direction: CutDirection) -> [(UInt64, NodeFault)] {
        let others = self.site.nodes.map(\.id).filter { !nodes.contains($0) }
        var cuts: [(UInt64, NodeFault)] = []
        for node in nodes {
            for other in others {
                if direction != .incoming { cuts.append((node, .cut(peer: other))) }
                if direction != .outgoing { cuts.append((other, .cut(peer: node))) }
            }
        }
        return cuts
    }

    /// Ends every fault as soon as that is possible.
    ///
    /// A process that does not run can only be reached from its own machine; elsewhere its fault ends
    /// when its time is over.
    func end() async {
        if self.site.isLocal {
            for process in self.processes.withLock({ $0.values }) {
                // Means nothing to a process that runs.
                kill(pid_t(process), SIGCONT)
            }
        }
        await withTaskGroup(of: Void.self) { group in
            for node in self.site.nodes {
                group.addTask { _ = try? await self.ask(node.id, .end) }
            }
        }
    }

    /// One that expires soon after the node has started with it.
    private func certificate(for node: DrillNode) throws -> NodeFault {
        guard let authority = self.authority else {
            throw BanderaError(.invalidConfiguration, "the drill needs the key of the CA")
        }
        let now = Int64(time(nil))
        let issued = try authority.issue(
            PeerIdentity(cluster: self.site.cluster, name: .node(node.id)),
            validity: CertificateValidity(
                notBeforeSeconds: now - 3_600,
                notAfterSeconds: now + DrillRunLimits.certificateMilliseconds / 1_000
            )
        )
        return .certificate(certificate: issued.certificatePEM, key: issued.keyPEM)
    }
}
