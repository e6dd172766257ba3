internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaCrypto
internal import BanderaWire
internal import Flags

/// Remembers the nodes of a cluster between commands, so that each can start with the nearest.
///
/// The file is only a cache: a command works without it, and never fails because of it.
struct NodeMemory {
    private let folder: String
    private let path: String
    /// The write session of the command's credentials in that cluster.
    let session: SessionMemory
    /// What the file said at the start; `nil` if it is missing, damaged or too old.
    let topology: TopologyResponse?

    /// Reads the file of the cluster that `settings` name, in `folder`.
    init(_ settings: ConnectionSettings, in folder: String, now: Timestamp) {
        let name = ([settings.cluster] + settings.endpoints.map(\.address)).joined(separator: " ")
        let path = "\(folder)/\(SHA256.hex(Array(name.utf8)).prefix(32))"
        let bytes = try? SmallFile.bytes(of: path, bytesMax: ProgramLimits.nodeMemoryBytesMax)
        let found = bytes.flatMap { try? TopologyResponse.decode($0) }
        let fresh = (now.milliseconds - ProgramLimits.nodeMemoryMilliseconds)...now.milliseconds
        self.folder = folder
        self.path = path
        let owner = SHA256.hex(Array(String(describing: settings.credentials).utf8)).prefix(32)
        self.session = SessionMemory(path: "\(path).\(owner).session")
        self.topology = found.flatMap { fresh.contains($0.time) ? $0 : nil }
    }

    /// Stores what a command has found out, if that is new.
    ///
    /// The age counts from when the configured endpoints told the nodes: they may lead to another cluster later.
    func store(_ topology: TopologyResponse, now: Timestamp) {
        if let known = self.topology, known.answeredBy == topology.answeredBy,
            known.nodes == topology.nodes, known.regionMap == topology.regionMap
        {
            return
        }
        var topology = topology
        topology.time = self.topology?.time ?? now.milliseconds
        try? Files.makeFolder(self.folder)
        try? SmallFile.replace(self.path, by: topology.encode())
    }
}

extension Endpoint {
    /// Whether the address is on this machine, so that no other node is nearer.
    var isLoopback: Bool {
        self.host == "localhost" || self.host == "::1"
            || self.host.hasPrefix("127.") && self.host.allSatisfy { $0 == "." || $0.isNumber }
    }
}
