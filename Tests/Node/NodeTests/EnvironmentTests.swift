import Administration
import BanderaClient
import BanderaClientProtocol
import Flags
import LocalCluster
import Node
import Raft
import Synchronization
import Testing
import VirtualCluster

/// Faults that reach nodes of this process through their environments.
struct EnvironmentTests {
    private static let organization = Organization(id: "acme", name: "Acme")

    @Test(.timeLimit(.minutes(2)))
    func aDiskThatIsFullForAWhileLosesNothing() async throws {
        let disk = FaultyDisk()
        let environments = [
            NodeEnvironment(), NodeEnvironment(),
            NodeEnvironment(disk: { step, path throws(NodeEnvironment.DiskFault) in
                // A sync that is under way must succeed: a failed one stops the node.
                if step == .write { try disk.use(path) }
            }),
        ]
        try await ProcessCluster.run(in: environments, log: LogBook()) { client in
            _ = try await client.administer(.transfer(to: 1))
            disk.isFull.store(true, ordering: .relaxed)
            let during = try await client.write(.putOrganization(Self.organization))
            try await Patience.wait(.seconds(20), for: "node 3 to say that its disk is full") {
                let node = try? await client.status().nodes.last
                return node?.condition == .diskFull ? () : nil
            }
            disk.isFull.store(false, ordering: .relaxed)
            try await Patience.wait(.seconds(20), for: "node 3 to go on") {
                let node = try? await client.status().nodes.last
                let isWell = node?.health == .healthy && node?.condition == .unknown
                return isWell && (node?.applied ?? 0) >= during.rawValue ? () : nil
            }
        }
        // Both the log and the records of SQLite asked.
        let names = disk.files.withLock { $0 }
        #expect(names.contains { $0.hasSuffix("ledger.sqlite-wal") }, "\(names)")
        #expect(names.contains { $0.contains("/log/") }, "\(names)")
    }

    @Test(.timeLimit(.minutes(2)))
    func aNodeIsReachedByTheWayThatTheEnvironmentNames() async throws {
        let port = try LoopbackPorts.one()
        let real = try #require(SocketEndpoint("127.0.0.1:\(port)"))
        let environment = NodeEnvironment(route: { peer, address in peer == 3 ? real : address })
        func listen(_ configuration: inout NodeConfiguration) {
            if configuration.node.rawValue == 3 {
                configuration.listen.peer = "127.0.0.1:\(port)"
            }
        }
        try await ProcessCluster.run(
            in: [environment, environment, NodeEnvironment()],
            log: LogBook(),
            adjust: listen
        ) { client in
            try await Patience.wait(.seconds(20), for: "node 3 to be reached") {
                let node = try? await client.status().nodes.last
                return node?.health == .healthy && (node?.applied ?? 0) > 0 ? () : nil
            }
        }
    }
}

/// A disk that can be full.
private final class FaultyDisk: Sendable {
    let isFull = Atomic(false)
    let files = Mutex<Set<String>>([])

    func use(_ path: String) throws(NodeEnvironment.DiskFault) {
        self.files.withLock { _ = $0.insert(path) }
        if self.isFull.load(ordering: .relaxed) { throw .full }
    }
}
