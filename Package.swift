// swift-tools-version: 6.3
import PackageDescription

let strict: [SwiftSetting] = [
    .swiftLanguageMode(.v6),
    .enableUpcomingFeature("ExistentialAny"),
    .enableUpcomingFeature("InternalImportsByDefault"),
    .enableUpcomingFeature("MemberImportVisibility"),
    .enableUpcomingFeature("NonisolatedNonsendingByDefault"),
    .treatAllWarnings(as: .error),
]
let memorySafe: [SwiftSetting] = strict + [.strictMemorySafety()]

// A node frees most objects on another thread than the one that made them, which the C library's
// allocator does slowly. Only programs link it: the SDK leaves that choice to applications.
let allocator: [LinkerSetting] = [.linkedLibrary("jemalloc", .when(platforms: [.linux]))]

let collections = Target.Dependency.product(
    name: "HashTreeCollections",
    package: "swift-collections"
)
let nioCore = Target.Dependency.product(name: "NIOCore", package: "swift-nio")
let nioPosix = Target.Dependency.product(name: "NIOPosix", package: "swift-nio")
let nioEmbedded = Target.Dependency.product(name: "NIOEmbedded", package: "swift-nio")
let nioHTTP1 = Target.Dependency.product(name: "NIOHTTP1", package: "swift-nio")
let nioHTTP2 = Target.Dependency.product(name: "NIOHTTP2", package: "swift-nio-http2")
let logging = Target.Dependency.product(name: "Logging", package: "swift-log")
let metrics = Target.Dependency.product(name: "Metrics", package: "swift-metrics")
let lifecycle = Target.Dependency.product(
    name: "ServiceLifecycle",
    package: "swift-service-lifecycle"
)
let unixSignals = Target.Dependency.product(
    name: "UnixSignals",
    package: "swift-service-lifecycle"
)
let hummingbird = Target.Dependency.product(
    name: "Hummingbird",
    package: "hummingbird",
    condition: .when(traits: ["Hummingbird"])
)
let sqlite = Target.Dependency.product(name: "GRDB", package: "GRDB.swift")
let sqliteBindings = Target.Dependency.product(name: "GRDBSQLite", package: "GRDB.swift")
let arguments = Target.Dependency.product(
    name: "ArgumentParser",
    package: "swift-argument-parser"
)
let numerics = Target.Dependency.product(name: "RealModule", package: "swift-numerics")
let yaml = Target.Dependency.product(name: "Yams", package: "Yams")
let histogram = Target.Dependency.product(name: "Histogram", package: "hdrhistogram-swift")

let layers = [
    "Base": """
    BanderaChecksum BanderaPatterns BanderaPlatform Markup Statistics TimeZones \
    BanderaChecksumTests BanderaPatternsTests StatisticsTests TimeZonesTests
    """,
    "C": """
    CBanderaMessages CBanderaOpenSSL CBanderaPCRE2 CBanderaPatterns CBanderaProtobufC CCurl \
    CFanout CHandshakes CMallocCount CSQLiteFiles CSendRing CZlib
    """,
    "Consensus": """
    PeerProtocol Raft RaftStorage Replica PeerProtocolTests RaftStorageTests RaftTests \
    ReplicaTests
    """,
    "Domain": """
    BanderaReleases BanderaUsage Drills Experiments FlagStore Flags Sheets \
    BanderaReleasesTests BanderaUsageTests DrillsTests ExperimentsTests FlagStoreTests \
    FlagsTests SheetsTests
    """,
    "Network": """
    BanderaTLS BanderaTransport WebClient BanderaTLSTests BanderaTransportTests
    """,
    "Node": """
    Node NodeTests
    """,
    "Programs": """
    bandera bandera-bench bandera-fuzz bandera-sim bandera-start BanderaCommandTests \
    BanderaSimTests FuzzTests
    """,
    "Protocol": """
    BanderaClientProtocol BanderaWire BanderaClientProtocolTests BanderaWireTests
    """,
    "SDK": """
    BanderaClient BanderaHummingbird BanderaTesting BanderaClientTests BanderaTestingTests
    """,
    "Server": """
    Backups Ledger Notifications OpenID Service BackupsTests LedgerTests NotificationsTests \
    ServiceTests
    """,
    "Tools": """
    DrillRunner Linearizability LocalCluster Simulation LinearizabilityTests SimulationTests
    """,
    "Web": """
    Assistants BrowserSDK Gateway Panel PanelAssets AssistantsTests GatewayTests PanelTests
    """,
    "EndToEnd": """
    ClusterTests
    """,
]

let package = Package(
    name: "bandera",
    platforms: [.macOS(.v15)],
    // Programs have no product here: an application that uses the SDK would fetch what they need.
    products: [
        .library(name: "BanderaClient", targets: ["BanderaClient", "Flags"]),
        .library(name: "BanderaTesting", targets: ["BanderaTesting"]),
        .library(name: "BanderaHummingbird", targets: ["BanderaHummingbird"]),
    ],
    // What only some applications need is fetched for those that ask for it.
    traits: [
        .trait(name: "Hummingbird", description: "Middleware for the web framework Hummingbird.")
    ],
    dependencies: [
        .package(url: "https://github.com/apple/swift-nio", from: "2.101.2"),
        .package(url: "https://github.com/apple/swift-nio-http2", from: "1.46.0"),
        .package(url: "https://github.com/apple/swift-collections", from: "1.6.0"),
        .package(url: "https://github.com/apple/swift-numerics", from: "1.0.0"),
        .package(url: "https://github.com/apple/swift-log", from: "1.16.2"),
        .package(url: "https://github.com/apple/swift-metrics", from: "2.13.0"),
        .package(url: "https://github.com/apple/swift-argument-parser", from: "1.8.2"),
        .package(
            url: "https://github.com/swift-server/swift-service-lifecycle",
            from: "2.13.0"
        ),
        .package(
            url: "https://github.com/hummingbird-project/hummingbird",
            from: "2.28.1",
            traits: []
        ),
        .package(url: "https://github.com/groue/GRDB.swift", from: "7.10.0"),
        .package(url: "https://github.com/jpsim/Yams", from: "6.2.2"),
        .package(url: "https://github.com/HdrHistogram/hdrhistogram-swift", from: "0.2.0"),
    ],
    targets: [
        // Values.
        .target(name: "Raft", swiftSettings: memorySafe),
        .target(name: "BanderaChecksum", swiftSettings: memorySafe),
        .systemLibrary(
            name: "CBanderaPCRE2",
            pkgConfig: "libpcre2-8",
            providers: [.apt(["libpcre2-dev"]), .brew(["pcre2"])]
        ),
        .target(name: "CBanderaPatterns", dependencies: ["CBanderaPCRE2"]),
        .target(name: "BanderaPatterns", dependencies: ["CBanderaPatterns"], swiftSettings: strict),
        .target(name: "Flags", dependencies: ["BanderaPatterns"], swiftSettings: memorySafe),
        .target(
            name: "FlagStore",
            dependencies: ["Flags", "BanderaReleases", "BanderaUsage", collections],
            swiftSettings: memorySafe
        ),
        .target(name: "BanderaReleases", dependencies: ["Flags"], swiftSettings: memorySafe),
        .target(
            name: "BanderaUsage",
            dependencies: ["BanderaChecksum", "Flags"],
            swiftSettings: memorySafe
        ),
        .target(name: "Statistics", dependencies: [numerics], swiftSettings: memorySafe),
        .target(
            name: "Experiments",
            dependencies: ["Flags", "FlagStore", "Markup", "Statistics"],
            swiftSettings: memorySafe
        ),
        .target(name: "Markup", swiftSettings: memorySafe),
        .target(name: "TimeZones", dependencies: ["Flags"], swiftSettings: memorySafe),
        .target(name: "Sheets", dependencies: ["Flags"], swiftSettings: memorySafe),
        .target(name: "Linearizability", swiftSettings: memorySafe),
        .target(
            name: "Drills",
            dependencies: ["Flags", "Markup"],
            resources: [.embedInCode("Page/page.css")],
            swiftSettings: memorySafe
        ),

        // The C library, whichever the platform has.
        .target(name: "BanderaPlatform", swiftSettings: strict),

        // Bytes.
        .systemLibrary(
            name: "CBanderaOpenSSL",
            pkgConfig: "openssl",
            providers: [.apt(["libssl-dev"]), .brew(["openssl@3"])]
        ),
        .systemLibrary(
            name: "CBanderaProtobufC",
            pkgConfig: "libprotobuf-c",
            providers: [.apt(["libprotobuf-c-dev"]), .brew(["protobuf-c"])]
        ),
        .target(name: "CBanderaMessages", dependencies: ["CBanderaProtobufC"]),
        .target(name: "BanderaWire", dependencies: ["CBanderaMessages"], swiftSettings: strict),
        .target(
            name: "PeerProtocol",
            dependencies: ["BanderaWire", "Raft"],
            swiftSettings: strict
        ),
        .target(
            name: "BanderaClientProtocol",
            dependencies: ["BanderaWire", "Flags", "BanderaReleases"],
            swiftSettings: strict
        ),

        // Replica.
        .target(
            name: "RaftStorage",
            dependencies: ["BanderaChecksum", "Raft", "PeerProtocol"],
            swiftSettings: strict
        ),
        .target(
            name: "Replica",
            dependencies: [
                "BanderaChecksum", "Raft", "FlagStore", "PeerProtocol", "BanderaClientProtocol",
                "BanderaReleases",
                "BanderaUsage",
            ],
            swiftSettings: memorySafe
        ),
        .target(
            name: "Simulation",
            dependencies: ["BanderaChecksum", "Linearizability", "Replica", "RaftStorage"],
            swiftSettings: memorySafe
        ),

        // Effects.
        .target(
            name: "BanderaTLS",
            dependencies: ["BanderaPlatform", "CBanderaOpenSSL", nioCore],
            swiftSettings: strict
        ),
        .target(
            name: "BanderaTransport",
            dependencies: ["BanderaPlatform", "BanderaWire", "BanderaTLS", nioCore, nioPosix],
            swiftSettings: memorySafe
        ),
        .target(name: "CSQLiteFiles"),
        .target(
            name: "Ledger",
            dependencies: [
                "BanderaChecksum", "CSQLiteFiles", "FlagStore", "BanderaReleases", "BanderaUsage",
                sqlite,
                sqliteBindings,
            ],
            swiftSettings: memorySafe
        ),
        .target(
            name: "Service",
            dependencies: [
                "BanderaClientProtocol", "Experiments", "Ledger", "Replica", "BanderaTLS",
            ],
            swiftSettings: memorySafe
        ),
        .systemLibrary(
            name: "CCurl",
            pkgConfig: "libcurl",
            providers: [.apt(["libcurl4-openssl-dev"]), .brew(["curl"])]
        ),
        .target(name: "WebClient", dependencies: ["CCurl"], swiftSettings: strict),
        .target(
            name: "OpenID",
            dependencies: ["BanderaTLS", "Flags", "Gateway", "WebClient"],
            swiftSettings: memorySafe
        ),
        .target(
            name: "Backups",
            dependencies: ["BanderaChecksum", "BanderaTLS", "Flags", "RaftStorage", "WebClient"],
            swiftSettings: strict
        ),
        .target(
            name: "Gateway",
            dependencies: [
                "BanderaClientProtocol", "BanderaPlatform", "BanderaTLS", "BanderaUsage", "Service",
                nioCore, nioPosix, nioHTTP1, nioHTTP2,
            ],
            swiftSettings: memorySafe
        ),
        .target(
            name: "Notifications",
            dependencies: [
                "BanderaChecksum", "BanderaClientProtocol", "BanderaTLS", "Flags", "FlagStore",
                "Gateway", "Markup", "WebClient",
            ],
            swiftSettings: memorySafe
        ),
        .systemLibrary(name: "CZlib", pkgConfig: "zlib", providers: [.apt(["zlib1g-dev"])]),
        .target(
            name: "PanelAssets",
            dependencies: ["BanderaTLS", "CZlib", "Gateway"],
            resources: [.embedInCode("Files")],
            swiftSettings: memorySafe
        ),
        .target(
            name: "BrowserSDK",
            dependencies: ["BanderaTLS", "Gateway", "PanelAssets"],
            resources: [.embedInCode("Files")],
            swiftSettings: memorySafe
        ),
        .target(
            name: "Panel",
            dependencies: [
                "BanderaClientProtocol", "BanderaReleases", "BanderaTLS", "BanderaWire", "Flags",
                "BanderaUsage", "Drills", "FlagStore", "Gateway", "Ledger", "Markup", "OpenID",
                "PanelAssets", "Service", "Sheets", "TimeZones", "Experiments",
            ],
            swiftSettings: memorySafe
        ),
        .target(
            name: "Assistants",
            dependencies: ["BanderaClientProtocol", "BanderaWire", "Flags", "Gateway", "Service"],
            swiftSettings: memorySafe
        ),
        .target(name: "CSendRing", linkerSettings: [.linkedLibrary("uring")]),
        .target(
            name: "Node",
            dependencies: [
                "Backups", "CSendRing", "Notifications", "Experiments",
                "Gateway", "Markup", "Panel", "Replica", "RaftStorage", "Ledger", "Service",
                "BanderaTransport",
                "BanderaUsage", "BrowserSDK", "Drills", "OpenID", "Assistants",
                lifecycle,
                logging,
                nioCore, nioPosix,
            ],
            swiftSettings: memorySafe
        ),
        .target(
            name: "BanderaClient",
            dependencies: [
                "BanderaClientProtocol", "BanderaPlatform", "BanderaTransport", "BanderaUsage",
                "Flags",
                lifecycle, logging, metrics, nioCore, nioPosix,
            ],
            swiftSettings: memorySafe
        ),
        .target(
            name: "BanderaTesting",
            dependencies: ["BanderaClient", "Flags"],
            swiftSettings: memorySafe
        ),
        .target(
            name: "BanderaHummingbird",
            dependencies: ["BanderaClient", "Flags", hummingbird],
            swiftSettings: memorySafe
        ),
        .target(
            name: "LocalCluster",
            dependencies: ["BanderaClient", "BanderaTLS", nioCore, nioPosix],
            swiftSettings: memorySafe
        ),
        .target(
            name: "DrillRunner",
            dependencies: [
                "BanderaClient", "BanderaTLS", "Drills", "LocalCluster", logging, nioCore, nioPosix,
            ],
            swiftSettings: memorySafe
        ),

        // Programs.
        .executableTarget(
            name: "bandera",
            dependencies: [
                "BanderaClient", "BanderaChecksum", "DrillRunner", "Drills", "LocalCluster",
                "FlagStore", "Markup", "Node", "Assistants", "Backups", "Experiments",
                "BanderaReleases",
                "Sheets", "BanderaTLS",
                "TimeZones", "BanderaUsage", arguments, lifecycle, unixSignals, logging, yaml,
            ],
            resources: [.embedInCode("drills")],
            swiftSettings: memorySafe,
            linkerSettings: allocator
        ),
        .target(name: "CMallocCount"),
        .target(name: "CHandshakes", dependencies: ["CBanderaOpenSSL"]),
        .target(name: "CFanout", dependencies: ["CBanderaOpenSSL"]),
        .executableTarget(
            name: "bandera-bench",
            dependencies: [
                "CFanout", "CHandshakes", "CMallocCount", "BanderaClient", "DrillRunner",
                "LocalCluster", "Raft",
                "BanderaTLS",
                "BanderaUsage", arguments,
                histogram, nioCore, nioPosix,
            ],
            swiftSettings: memorySafe
        ),
        .executableTarget(
            name: "bandera-sim",
            dependencies: ["Experiments", "Linearizability", "Simulation", arguments],
            swiftSettings: memorySafe
        ),
        .executableTarget(
            name: "bandera-start",
            dependencies: ["FlagStore", "Ledger", arguments],
            swiftSettings: memorySafe
        ),

        .executableTarget(
            name: "bandera-fuzz",
            dependencies: [
                "Assistants", "Gateway", "Ledger", "Linearizability", "Panel", "Simulation",
                "Backups", "Experiments",
            ],
            swiftSettings: memorySafe
        ),

        // Tests: pure machines, handlers over embedded channels, real processes.
        .testTarget(name: "RaftTests", dependencies: ["Raft"], swiftSettings: strict),
        .testTarget(
            name: "BanderaChecksumTests",
            dependencies: ["BanderaChecksum"],
            swiftSettings: strict
        ),
        .testTarget(
            name: "BanderaPatternsTests",
            dependencies: ["BanderaPatterns"],
            swiftSettings: strict
        ),
        .testTarget(name: "FlagsTests", dependencies: ["Flags"], swiftSettings: strict),
        .testTarget(
            name: "DrillsTests",
            dependencies: ["Drills", "Markup"],
            swiftSettings: strict
        ),
        .testTarget(
            name: "BanderaReleasesTests",
            dependencies: ["BanderaReleases"],
            swiftSettings: strict
        ),
        .testTarget(
            name: "NotificationsTests",
            dependencies: ["Notifications"],
            swiftSettings: strict
        ),
        .testTarget(name: "BackupsTests", dependencies: ["Backups"], swiftSettings: strict),
        .testTarget(
            name: "StatisticsTests",
            dependencies: ["Raft", "Statistics"],
            swiftSettings: strict
        ),
        .testTarget(
            name: "ExperimentsTests",
            dependencies: ["Experiments", "Raft"],
            swiftSettings: strict
        ),
        .testTarget(name: "SheetsTests", dependencies: ["Sheets"], swiftSettings: strict),
        .testTarget(
            name: "BanderaUsageTests",
            dependencies: ["BanderaUsage"],
            swiftSettings: strict
        ),
        .testTarget(name: "TimeZonesTests", dependencies: ["TimeZones"], swiftSettings: strict),
        .testTarget(name: "FlagStoreTests", dependencies: ["FlagStore"], swiftSettings: strict),
        .testTarget(
            name: "LinearizabilityTests",
            dependencies: ["Linearizability"],
            swiftSettings: strict
        ),
        .target(
            name: "WireTestKit",
            dependencies: ["BanderaWire"],
            path: "Tests/Support/WireTestKit",
            swiftSettings: strict
        ),
        .testTarget(
            name: "BanderaWireTests",
            dependencies: ["BanderaWire", "WireTestKit"],
            swiftSettings: strict
        ),
        .testTarget(
            name: "PeerProtocolTests",
            dependencies: ["PeerProtocol", "WireTestKit"],
            swiftSettings: strict
        ),
        .testTarget(
            name: "BanderaClientProtocolTests",
            dependencies: ["BanderaClientProtocol", "WireTestKit"],
            swiftSettings: strict
        ),
        .testTarget(
            name: "RaftStorageTests",
            dependencies: ["BanderaChecksum", "RaftStorage", "Simulation"],
            swiftSettings: strict
        ),
        .testTarget(
            name: "LedgerTests",
            dependencies: ["BanderaChecksum", "Ledger", "WireTestKit", sqlite, sqliteBindings],
            swiftSettings: strict
        ),
        .testTarget(
            name: "BanderaTLSTests",
            dependencies: ["BanderaTLS", nioCore, nioEmbedded, nioPosix],
            swiftSettings: strict
        ),
        .target(
            name: "TransportTestKit",
            dependencies: [logging, nioCore, nioPosix],
            path: "Tests/Support/TransportTestKit",
            swiftSettings: strict
        ),
        .testTarget(
            name: "BanderaTransportTests",
            dependencies: [
                "BanderaTransport", "BanderaTLS", "TransportTestKit", "BanderaWire", nioCore,
                nioEmbedded, nioPosix,
            ],
            swiftSettings: strict
        ),
        .testTarget(
            name: "BanderaClientTests",
            dependencies: [
                "BanderaClient", "BanderaTesting", "TransportTestKit", lifecycle, logging,
            ],
            swiftSettings: strict
        ),
        .testTarget(
            name: "BanderaTestingTests",
            dependencies: ["BanderaTesting"],
            swiftSettings: strict
        ),
        .testTarget(
            name: "BanderaCommandTests",
            dependencies: ["bandera", "Drills", "FlagStore", "BanderaReleases", "Service"],
            swiftSettings: strict
        ),
        .testTarget(
            name: "FuzzTests",
            dependencies: ["bandera-fuzz"],
            exclude: ["Corpus"],
            swiftSettings: strict
        ),
        .testTarget(
            name: "BanderaSimTests",
            dependencies: ["bandera-sim"],
            swiftSettings: strict
        ),
        .testTarget(
            name: "ReplicaTests",
            dependencies: ["BanderaChecksum", "Replica"],
            swiftSettings: strict
        ),
        .testTarget(name: "SimulationTests", dependencies: ["Simulation"], swiftSettings: strict),
        .testTarget(
            name: "ServiceTests",
            dependencies: ["Service", "BanderaTLS"],
            swiftSettings: strict
        ),
        .testTarget(
            name: "GatewayTests",
            dependencies: [
                "BanderaTLS", "Gateway", "Service", nioCore, nioEmbedded, nioHTTP1,
            ],
            swiftSettings: strict
        ),
        .testTarget(name: "AssistantsTests", dependencies: ["Assistants"], swiftSettings: strict),
        .testTarget(
            name: "PanelTests",
            dependencies: [
                "BanderaClientProtocol", "FlagStore", "Flags", "Gateway", "Markup", "Panel",
                "BanderaTLS", "OpenID", "WebClient", "WireTestKit",
            ],
            swiftSettings: strict
        ),
        .testTarget(
            name: "NodeTests",
            dependencies: [
                "BanderaClient", "Ledger", "LocalCluster", "Node", "BanderaTLS", logging, sqlite,
            ],
            swiftSettings: strict
        ),
        .testTarget(
            name: "ArchitectureTests",
            swiftSettings: strict
        ),
        .testTarget(
            name: "ClusterTests",
            dependencies: [
                "Linearizability", "LocalCluster", "TransportTestKit", "bandera", sqlite,
            ],
            swiftSettings: strict
        ),
    ]
)

// Each target is in the folder of its layer.
for target in package.targets where target.path == nil && target.name != "ArchitectureTests" {
    let top = target.isTest ? "Tests" : "Sources"
    let layer = layers.first { $0.value.split(separator: " ").contains(target.name[...]) }
    target.path = "\(top)/\(layer?.key ?? "")/\(target.name)"
}

// A sanitizer's run tests a few targets: it builds these and what they need, not everything again.
if let named = Context.environment["BANDERA_TEST_TARGETS"] {
    var needed: Set<String> = []
    var waiting = named.split(separator: " ").map(String.init)
    while let name = waiting.popLast() {
        guard needed.insert(name).inserted else { continue }
        for target in package.targets where target.name == name {
            for case .byNameItem(let dependency, _) in target.dependencies {
                waiting.append(dependency)
            }
        }
    }
    package.targets.removeAll { !needed.contains($0.name) }
    package.products.removeAll()
}
