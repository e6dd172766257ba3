/// What one target may know.
struct TargetRow: Sendable {
    /// How far from values a target is: 1 values, 2 bytes, 3 replica, 4 effects, 5 programs.
    let band: Int
    let name: String
    /// Every module that its sources may import, and no other.
    let imports: Set<String>
    /// Whether it hands on parts of what it imports (`@_exported`).
    let reexports: Bool

    init(_ band: Int, _ name: String, _ imports: Set<String>, reexports: Bool = false) {
        self.band = band
        self.name = name
        self.imports = imports
        self.reexports = reexports
    }
}

/// The house: who may import what.
///
/// A change here is a change of design, and is reviewed as one.
enum TargetTable {
    private static let nio: Set<String> = ["NIOCore", "NIOPosix"]
    /// What bands 4 and 5 may use of the system.
    ///
    /// Never Foundation: it brings 40 MB of ICU.
    private static let system: Set<String> = ["Glibc", "Synchronization"]
    /// The same where applications run, which may be another system.
    private static let portable: Set<String> = ["BanderaPlatform", "Synchronization"]
    private static let files: Set<String> = ["FoundationEssentials"]
    private static let client: Set<String> = ["BanderaClient", "BanderaClientProtocol", "Flags"]

    static let rows: [TargetRow] = [
        TargetRow(1, "Raft", []),
        TargetRow(1, "BanderaChecksum", []),
        TargetRow(1, "CBanderaPCRE2", []),
        // Regular expressions, bounded; the only C below band 2.
        TargetRow(1, "CBanderaPatterns", []),
        TargetRow(1, "BanderaPatterns", ["CBanderaPatterns"]),
        TargetRow(1, "Flags", ["BanderaPatterns"]),
        TargetRow(1, "BanderaReleases", ["Flags"]),
        TargetRow(1, "Sheets", ["Flags"]),
        TargetRow(1, "BanderaUsage", ["BanderaChecksum", "Flags"]),
        TargetRow(1, "TimeZones", ["Flags"]),
        TargetRow(
            1,
            "FlagStore",
            ["BanderaReleases", "BanderaUsage", "Flags", "HashTreeCollections"]
        ),
        TargetRow(1, "Statistics", ["RealModule"]),
        TargetRow(1, "Experiments", ["Flags", "FlagStore", "Markup", "Statistics"]),
        TargetRow(1, "Linearizability", []),
        TargetRow(1, "Markup", []),
        TargetRow(1, "Drills", ["Flags", "Markup"]),

        // The C library, for what runs wherever applications do.
        TargetRow(4, "BanderaPlatform", ["Darwin", "Glibc", "Musl"], reexports: true),
        TargetRow(2, "CBanderaOpenSSL", []),
        TargetRow(2, "CSQLiteFiles", []),
        TargetRow(2, "CSendRing", []),
        TargetRow(2, "CBanderaProtobufC", []),
        TargetRow(2, "CBanderaMessages", []),
        TargetRow(2, "BanderaWire", ["CBanderaMessages", "CBanderaProtobufC"]),
        TargetRow(
            2,
            "PeerProtocol",
            ["BanderaWire", "CBanderaMessages", "CBanderaProtobufC", "Raft"]
        ),
        TargetRow(
            2,
            "BanderaClientProtocol",
            ["BanderaReleases", "BanderaWire", "CBanderaMessages", "CBanderaProtobufC", "Flags"]
        ),

        // Glibc only behind RaftStorage's FileSystem.
        TargetRow(3, "RaftStorage", ["BanderaChecksum", "Glibc", "PeerProtocol", "Raft"]),
        TargetRow(
            3,
            "Replica",
            [
                "BanderaChecksum", "BanderaClientProtocol", "BanderaReleases", "BanderaUsage",
                "BanderaWire", "Flags", "FlagStore", "PeerProtocol", "Raft",
            ]
        ),
        TargetRow(
            3,
            "Simulation",
            [
                "BanderaChecksum", "BanderaClientProtocol", "BanderaReleases", "BanderaUsage",
                "BanderaWire", "Flags", "FlagStore", "Linearizability", "PeerProtocol", "Raft",
                "RaftStorage", "Replica",
            ]
        ),

        TargetRow(4, "BanderaTLS", portable.union(["CBanderaOpenSSL", "NIOCore"])),
        TargetRow(4, "BanderaTransport", portable.union(nio).union(["BanderaTLS", "BanderaWire"])),
        TargetRow(
            4,
            "Ledger",
            system.union(files).union([
                "BanderaChecksum", "BanderaReleases", "BanderaUsage", "CSQLiteFiles", "Flags",
                "FlagStore", "GRDB", "GRDBSQLite",
            ])
        ),
        TargetRow(
            4,
            "Service",
            [
                "BanderaChecksum", "BanderaClientProtocol", "BanderaReleases", "BanderaTLS",
                "BanderaUsage", "BanderaWire", "Flags", "FlagStore", "Ledger", "PeerProtocol",
                "Raft", "Replica", "Synchronization", "Experiments", "Markup",
            ]
        ),
        TargetRow(
            4,
            "Backups",
            system.union(["BanderaChecksum", "BanderaTLS", "Flags", "RaftStorage", "WebClient"])
        ),
        TargetRow(4, "CCurl", []),
        TargetRow(4, "WebClient", system.union(["CCurl"])),
        TargetRow(4, "OpenID", ["BanderaTLS", "Flags", "Gateway", "Synchronization", "WebClient"]),
        TargetRow(
            4,
            "Gateway",
            portable.union(nio).union([
                "BanderaClientProtocol", "BanderaTLS", "BanderaWire", "Flags", "NIOHTTP1",
                "BanderaUsage", "NIOHTTP2", "Service",
            ])
        ),
        TargetRow(
            4,
            "Assistants",
            ["BanderaClientProtocol", "BanderaWire", "Flags", "Gateway", "Service"]
        ),
        TargetRow(
            4,
            "Notifications",
            [
                "BanderaChecksum", "BanderaClientProtocol", "BanderaTLS", "Flags", "FlagStore",
                "Gateway", "Markup", "WebClient",
            ]
        ),
        TargetRow(2, "CZlib", []),
        TargetRow(4, "PanelAssets", ["BanderaTLS", "CZlib", "Gateway"]),
        TargetRow(4, "BrowserSDK", ["BanderaTLS", "Gateway", "PanelAssets"]),
        TargetRow(
            4,
            "Panel",
            [
                "BanderaClientProtocol", "BanderaReleases", "BanderaTLS", "BanderaWire", "Flags",
                "BanderaUsage", "Drills", "FlagStore", "Gateway", "Ledger", "Markup", "OpenID",
                "PanelAssets", "Service", "Sheets", "TimeZones", "Experiments",
            ]
        ),
        TargetRow(
            4,
            "Node",
            system.union(nio).union(files).union([
                "BanderaChecksum", "BanderaClientProtocol", "Gateway", "BanderaPatterns",
                "Backups", "CSendRing", "Notifications", "Experiments",
                "BanderaReleases", "BrowserSDK", "Drills", "OpenID", "WebClient", "Assistants",
                "BanderaTLS", "BanderaTransport", "BanderaUsage", "BanderaWire", "Flags",
                "FlagStore", "Ledger", "Logging", "Metrics", "PeerProtocol", "Raft", "RaftStorage",
                "Markup", "Panel", "Replica", "Service", "ServiceLifecycle", "TimeZones",
            ])
        ),
        TargetRow(
            4,
            "BanderaClient",
            portable.union(nio).union([
                "BanderaClientProtocol", "BanderaTLS", "BanderaTransport", "BanderaUsage",
                "BanderaWire", "Flags", "Logging", "Metrics", "ServiceLifecycle",
            ]),
            reexports: true
        ),
        TargetRow(4, "BanderaTesting", portable.union(["BanderaClient", "Flags"])),
        TargetRow(4, "BanderaHummingbird", ["BanderaClient", "Flags", "Hummingbird"]),
        TargetRow(
            4,
            "LocalCluster",
            system.union(nio).union(files).union(client).union(["BanderaTLS"])
        ),
        TargetRow(
            4,
            "DrillRunner",
            system.union(nio).union(client).union([
                "BanderaTLS", "BanderaTransport", "BanderaWire", "Drills", "LocalCluster",
                "Logging",
            ])
        ),

        TargetRow(
            5,
            "bandera",
            system.union(files).union(client).union([
                "ArgumentParser", "BanderaChecksum", "BanderaPatterns", "BanderaReleases",
                "BanderaTLS", "BanderaUsage", "DrillRunner", "Drills", "LocalCluster", "Logging",
                "Markup", "Node", "ServiceLifecycle", "Sheets", "TimeZones", "UnixSignals", "Yams",
                "FlagStore", "Assistants", "Backups", "Experiments",
            ])
        ),
        TargetRow(
            5,
            "bandera-sim",
            [
                "ArgumentParser", "Experiments", "Flags", "FlagStore", "Glibc", "Linearizability",
                "Raft", "Simulation",
            ]
        ),
        TargetRow(
            5,
            "bandera-start",
            files.union(["ArgumentParser", "Flags", "FlagStore", "Ledger"])
        ),
        TargetRow(
            5,
            "bandera-fuzz",
            [
                "BanderaChecksum", "BanderaClientProtocol", "BanderaReleases", "BanderaWire",
                "Flags", "FlagStore", "Gateway", "Glibc", "Ledger", "Linearizability", "Panel",
                "PeerProtocol", "Raft", "RaftStorage", "Replica", "Simulation", "Assistants",
                "Backups", "Experiments",
            ]
        ),
        TargetRow(5, "CMallocCount", []),
        TargetRow(5, "CHandshakes", []),
        TargetRow(5, "CFanout", []),
        TargetRow(
            5,
            "bandera-bench",
            system.union(nio).union(files).union(client).union([
                "ArgumentParser", "BanderaTLS", "BanderaTransport", "BanderaUsage", "BanderaWire",
                "CFanout", "CHandshakes", "CMallocCount", "DrillRunner", "Histogram",
                "LocalCluster", "Raft",
            ])
        ),
    ]

    static func row(_ name: String) -> TargetRow? { self.rows.first { $0.name == name } }

    /// Everything that importing `name` brings in, through however many targets.
    static func reach(of name: String) -> Set<String> {
        var reached: Set<String> = []
        var next = [name]
        while let module = next.popLast() {
            guard reached.insert(module).inserted, let row = self.row(module) else { continue }
            next.append(contentsOf: row.imports)
        }
        return reached
    }
}
