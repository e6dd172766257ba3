internal import BanderaClientProtocol
internal import BanderaCrypto
internal import BanderaTLS
package import BanderaWire
internal import Doors
package import Events
package import FlagStore
package import Flags
internal import FoundationEssentials
internal import Ledger
package import LocalCluster
internal import Logging
internal import NIOCore
internal import NIOEmbedded
package import Node
internal import RaftStorage
internal import Relay
internal import Service
internal import Synchronization

/// Whole nodes on the calling thread: the real doors, features, consensus, log and record store, without sockets.
///
/// Time passes only while a function of the cluster waits. Use it in the synchronous function that made it.
/// Backups and SDKs need real threads.
package final class VirtualCluster {
    /// A wait has lasted longer than its limit of virtual time.
    package struct Timeout: Error {
        package let awaited: String
    }

    /// The token of the operator `admin`.
    package static let operatorToken = "secret-of-the-virtual-operator"
    /// The host of HTTP requests.
    package static let host = "localhost:8080"
    /// The default limit of a wait.
    package static let patience = Duration.seconds(60)
    private static let name = "virtual"

    /// The IDs of all nodes, from 1.
    package let nodeIDs: [UInt64]
    package let web = VirtualWeb()
    /// The errors that the nodes have logged.
    package let log = LogBook()
    /// Holds the configuration, certificates and data; it is removed with the cluster.
    package let folder: ScratchFolder
    /// More settings for the nodes that start from now on, as `BANDERA__*` variables.
    package var settings: [String: String]
    /// The newest format level of the nodes that start from now on; a lower one plays an earlier release.
    package var formatMax: UInt32
    /// Replaces the configured engine.
    private let engine: (any EventEngine)?
    let certificates: ClusterCertificates
    let ports: VirtualPorts
    var relays: [VirtualRelay] = []
    /// Their last timers and connections outlive them on the shared event loop.
    var stoppedRelays: [RelayCore] = []
    let runtime = VirtualRuntime()
    private let network: VirtualNetwork
    private let wallClock: WallClock
    private let memory = MemoryReadings()

    /// Starts nodes in the regions MX, CO and AR, and waits until they take writes of their newest format level.
    ///
    /// - Parameter files: texts by name, for settings that name files.
    package init(
        nodes count: Int = 1,
        settings: [String: String] = [:],
        files: [String: String] = [:],
        formatMax: UInt32 = FormatLevel.newest,
        engine: (any EventEngine)? = nil
    ) throws {
        self.engine = engine
        self.formatMax = formatMax
        self.nodeIDs = Array(1...UInt64(count))
        self.settings = settings
        self.network = VirtualNetwork(on: self.runtime)
        self.ports = VirtualPorts(on: self.runtime.loop)
        self.wallClock = WallClock(self.runtime)
        // In memory, fsync costs nothing; a container can have little of it.
        let hasMemory = DiskUseResponse.freeBytes(in: "/dev/shm") > 1 << 30
        self.folder = try ScratchFolder(under: hasMemory ? "/dev/shm" : "/tmp")
        self.certificates = try ClusterCertificates(cluster: Self.name, folder: self.folder.path)
        for (name, text) in files { try self.write(text, to: name) }
        for id in self.nodeIDs {
            try self.certificates.issue(.node(id), file: "node-\(id)")
            try self.write(self.configuration(of: id), to: "node-\(id).json")
            try self.start(id)
        }
        try self.wait(for: "the newest format level") {
            try self.nodeIDs.allSatisfy {
                try self.store(of: $0).cluster.format == formatMax
            }
        }
        try self.waitUntilCurrent()
    }

    deinit {
        for core in self.relays.compactMap(\.core) {
            try? self.runtime.complete { await core.stop() }
        }
        for host in self.relays.map(\.host) + self.nodeIDs.map(Self.host(of:)) {
            self.ports.close(host)
        }
        for node in exchange(&self.network.nodes, with: [:]).values {
            try? self.runtime.complete { await node.stop() }
        }
        try? self.runtime.loop.syncShutdownGracefully()
        self.folder.remove()
    }

    /// Writes a file into `folder`, and returns its path.
    @discardableResult
    package func write(_ text: String, to name: String) throws -> String {
        let path = "\(self.folder.path)/\(name)"
        try Data(text.utf8).write(to: URL(filePath: path))
        return path
    }

    static func host(of id: UInt64) -> String { "node-\(id).invalid" }

    /// The clocks, threads and web of all nodes and relays.
    var environment: NodeEnvironment {
        var environment = NodeEnvironment(
            clock: NodeClock(
                monotonicNanoseconds: { [runtime] in runtime.uptimeNanoseconds },
                wallMilliseconds: { [wallClock] in wallClock.milliseconds }
            )
        )
        environment.logLimits = RaftStorageLimits(segmentBytes: 256 << 10)
        environment.runtime = self.runtime
        environment.web = { [web] _, _ in web }
        return environment
    }

    private func configuration(of id: UInt64) -> String {
        let members = self.nodeIDs.map { id in
            let region = ["MX", "CO", "AR"][Int(id - 1) % 3]
            return
                #"{"id": \#(id), "region": "\#(region)", "peer": "\#(Self.host(of: id)):1", "client": "\#(Self.host(of: id)):2"}"#
        }
        let hash = SHA256.hex(Array(Self.operatorToken.utf8))
        return """
            {"cluster": "\(Self.name)", "node": \(id), "data": "node-\(id)", "client_threads": 0,
             "members": [\(members.joined(separator: ","))],
             "tls": {"ca": "ca.crt", "certificate": "node-\(id).crt", "key": "node-\(id).key"},
             "tokens": [{"sha256": "\(hash)", "identity": "spiffe://\(Self.name)/operator/admin"}],
             "web": {"address": "\(Self.host)"}}
            """
    }
}

// MARK: Time

extension VirtualCluster {
    /// The wall clock of all nodes, which starts at the real time.
    package var now: Timestamp { Timestamp(milliseconds: self.wallClock.milliseconds) }

    /// Lets time pass, with every timer; the cost grows with the duration.
    package func advance(by duration: Duration) { self.runtime.advance(by: duration) }

    /// Moves the wall clocks ahead at once, and then lets three seconds pass for what has become due.
    package func skip(_ duration: Duration) {
        self.wallClock.skip(duration)
        self.advance(by: .seconds(3))
    }

    /// Lets time pass until a condition holds.
    package func wait(
        for awaited: String,
        within limit: Duration = patience,
        _ condition: () throws -> Bool
    ) throws {
        guard try self.runtime.advance(within: limit, until: { try condition() ? () : nil }) != nil
        else {
            throw Timeout(awaited: awaited)
        }
    }

    /// Lets the leader do what has become due.
    package func settle() throws {
        try self.wait(for: "the work that is due") {
            try self.store().due(now: self.now, limit: 1).isEmpty
        }
    }

    /// Runs `body` while the jobs that the requests so far give to worker threads do not end.
    package func holdingJobs<Found>(during body: () throws -> Found) rethrows -> Found {
        self.runtime.hold(for: .milliseconds(20))
        defer { self.runtime.release() }
        return try body()
    }

    /// Runs `work` as a task of the cluster, and lets time pass until it ends.
    package func run<Found: Sendable>(
        _ work: @escaping @Sendable () async throws -> Found
    ) throws -> Found {
        try self.runtime.complete(work)
    }
}

// MARK: Nodes

extension VirtualCluster {
    /// Sets the memory that a node reads from now on.
    package func setMemory(_ use: MemoryUse, of id: UInt64) {
        self.memory.byNode.withLock { $0[id] = use }
    }

    /// The nodes that reach no other; clients still reach them.
    package var isolated: Set<UInt64> {
        get { self.network.isolated }
        set { self.network.isolated = newValue }
    }

    /// The state that a node has applied.
    package func store(of id: UInt64? = nil) throws -> FlagStore {
        let host = try self.node(id).host
        host.collect()
        return host.store
    }

    /// Starts a node from its data folder.
    package func start(_ id: UInt64) throws {
        var configuration = try self.loadConfiguration(of: id)
        if let engine = self.engine { configuration.events.engine = engine }
        var environment = self.environment
        environment.formatMax = self.formatMax
        self.network.formats[id] = self.formatMax
        environment.memory = { [memory] in memory.byNode.withLock { $0[id] } }
        environment.peers = self.network.peers(
            of: try PeerIdentity(cluster: Self.name, name: .node(id)),
            id: id
        )
        self.network.nodes[id] = try self.run {
            [configuration, environment, logger = self.log.logger] in
            let node = try await NodeCore.open(configuration, in: environment, logger: logger)
            try await node.start { logger.critical("a node failed", metadata: ["error": "\($0)"]) }
            return node
        }
        self.ports.listeners[Self.host(of: id)] = try self.node(id).acceptor(on: self.runtime.loop)
    }

    /// Deletes the data folder of a stopped node.
    package func eraseDisk(of id: UInt64) throws {
        try FileManager.default.removeItem(atPath: self.loadConfiguration(of: id).data)
    }

    private func loadConfiguration(of id: UInt64) throws -> NodeConfiguration {
        try NodeConfiguration.load(
            path: "\(self.folder.path)/node-\(id).json",
            variables: self.settings
        )
    }

    /// The state of a stopped node after the copy that a backup makes, and the checks of a restore.
    package func restoredContents(of id: UInt64) throws -> FlagStoreContents {
        let folder = try self.loadConfiguration(of: id).ledgerFolder
        let ledger = try folder.open()
        defer { try? ledger.close() }
        let copy = try ledger.copy(to: folder.outgoingPath(0))
        defer { try? folder.discardOutgoing(0) }
        let restored = try folder.adopt(copy: folder.outgoingPath(0), at: copy.revision)
        defer { try? restored.close() }
        return try restored.load()
    }

    /// Stops a node after it has handed over its leadership and committed its counts.
    package func stop(_ id: UInt64) throws {
        let node = try self.node(id)
        try self.run {
            await node.handOver()
            node.windDown()
            await node.flush()
        }
        try self.kill(id)
    }

    /// Stops a node without notice: it loses what is only in its memory.
    package func kill(_ id: UInt64) throws {
        let node = try self.node(id)
        self.network.nodes[id] = nil
        self.ports.close(Self.host(of: id))
        try self.run { await node.stop() }
    }

    /// Stops and starts a node, and waits until it is current.
    package func restart(_ id: UInt64 = 1) throws {
        try self.stop(id)
        try self.start(id)
        try self.waitUntilCurrent()
    }

    /// Waits for a leader among the connected nodes, and returns its ID.
    package func leader() throws -> UInt64 {
        var leader: UInt64 = 0
        try self.wait(for: "a leader") {
            leader = try self.call(StatusRequest()).leader ?? 0
            return self.connected.contains(leader)
        }
        return leader
    }

    /// Moves the leadership to another node, and returns its ID.
    @discardableResult
    package func changeLeader() throws -> UInt64 {
        let leader = try self.leader()
        let next = self.connected.first { $0 > leader } ?? self.connected[0]
        try self.call(AdministerRequest(command: .transfer(to: next)))
        try self.waitUntilCurrent()
        return next
    }

    /// Waits until the connected nodes have a leader and the same state.
    package func waitUntilCurrent() throws {
        _ = try self.leader()
        try self.wait(for: "all nodes to be current") {
            try Set(self.connected.map { try self.store(of: $0).applied }).count == 1
                && self.connected.allSatisfy { try !self.node($0).host.isStale }
        }
    }

    private var connected: [UInt64] {
        Set(self.network.nodes.keys).subtracting(self.isolated).sorted()
    }

    /// A running node; by default, the first connected one.
    package func node(_ id: UInt64? = nil) throws(Status) -> NodeCore {
        guard let id = id ?? self.connected.first, let node = self.network.nodes[id] else {
            throw Status(code: .unavailable, message: "the node does not run")
        }
        return node
    }
}

/// The time of day, which follows the virtual time and can jump ahead.
private final class WallClock: Sendable {
    private let runtime: VirtualRuntime
    private let offset: Atomic<Int64>

    init(_ runtime: VirtualRuntime) {
        self.runtime = runtime
        self.offset = Atomic(
            NodeClock.system.wallMilliseconds() - Int64(runtime.uptimeNanoseconds / 1_000_000)
        )
    }

    var milliseconds: Int64 {
        self.offset.load(ordering: .relaxed) + Int64(self.runtime.uptimeNanoseconds / 1_000_000)
    }

    func skip(_ duration: Duration) {
        self.offset.add(Int64(duration / .milliseconds(1)), ordering: .relaxed)
    }
}

/// The memory of each node; unknown until a test sets it.
private final class MemoryReadings: Sendable {
    let byNode = Mutex<[UInt64: MemoryUse]>([:])
}
