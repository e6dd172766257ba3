// swift-tools-version: 6.3
import PackageDescription

/// The folders of `Sources`, in order, with their targets and what each imports.
///
/// A target imports only from its own layer and those before it. `ArchitectureTests` checks that, and
/// that each list names exactly the modules that the target's files import.
let layers: KeyValuePairs<String, [Target]> = [
    "C": [
        system("CBanderaOpenSSL", "openssl", [.apt(["libssl-dev"]), .brew(["openssl@3"])]),
        system("CBanderaPCRE2", "libpcre2-8", [.apt(["libpcre2-dev"]), .brew(["pcre2"])]),
        system(
            "CBanderaProtobufC",
            "libprotobuf-c",
            [.apt(["libprotobuf-c-dev"]), .brew(["protobuf-c"])]
        ),
        // Only the headers: with pkg-config, SwiftPM would link what `LazyLibrary` loads.
        .systemLibrary(name: "CCurl"),
        .systemLibrary(name: "CPostgres"),
        system("CSQLite", "sqlite3", [.apt(["libsqlite3-dev"]), .brew(["sqlite"])]),
        system("CLibYAML", "yaml-0.1", [.apt(["libyaml-dev"]), .brew(["libyaml"])]),
        system("CLibZip", "libzip", [.apt(["libzip-dev"]), .brew(["libzip"])]),
        system("CNGHTTP2", "libnghttp2", [.apt(["libnghttp2-dev"]), .brew(["libnghttp2"])]),
        system("CExpat", "expat", [.apt(["libexpat1-dev"]), .brew(["expat"])]),
        system("CBanderaZlib", "zlib", [.apt(["zlib1g-dev"]), .brew(["zlib"])]),
        .target(name: "CBanderaMessages", dependencies: ["CBanderaProtobufC"]),
        .target(name: "CServiceMessages", dependencies: ["CBanderaMessages"]),
        .target(name: "CGRPCMessages", dependencies: ["CBanderaMessages"]),
        .target(name: "CBanderaPatterns", dependencies: ["CBanderaPCRE2"]),
        .target(name: "CSQLiteFiles"),
        .target(name: "CSendRing", linkerSettings: [.linkedLibrary("uring")]),
        .target(name: "CCallLoad", dependencies: ["CBanderaOpenSSL"]),
        .target(name: "CFanout", dependencies: ["CBanderaOpenSSL"]),
        .target(name: "CHandshakes", dependencies: ["CBanderaOpenSSL"]),
        .target(name: "CMallocCount"),
    ],
    "Base": [
        library("BanderaPlatform", safe: false),
        library("BanderaChecksum"),
        library("BanderaCompression", "CBanderaZlib", safe: false),
        library("BanderaPatterns", "CBanderaPatterns", safe: false),
        library("BanderaValues"),
        library("Markup", "BanderaValues"),
        library("Statistics", "RealModule"),
        library("TimeZones", "BanderaValues"),
        library("Workbooks", "BanderaValues CExpat CLibZip", safe: false),
    ],
    "Domain": [
        library("Flags", "BanderaPatterns BanderaValues"),
        library("BanderaReleases", "Flags"),
        library("BanderaUsage", "BanderaChecksum Flags"),
        library("Merging", "BanderaReleases Flags"),
        library("FlagStore", "BanderaReleases BanderaUsage Flags HashTreeCollections Merging"),

        library("Advice", "BanderaReleases FlagStore Flags Merging"),
        library("Experiments", "FlagStore Flags Markup Statistics"),
        library("Drills", "BanderaValues Markup", embeds: "Page/page.css"),
        library("Spreadsheets", "Flags Workbooks"),
    ],
    "Protocol": [
        library("BanderaWire", "BanderaValues CBanderaMessages", safe: false),
        library(
            "BanderaSDKProtocol",
            "BanderaCompression BanderaWire CBanderaMessages Flags",
            safe: false
        ),
        library(
            "BanderaClientProtocol",
            "BanderaReleases BanderaSDKProtocol BanderaWire CServiceMessages Flags",
            safe: false
        ),
    ],
    "Consensus": [
        library("Raft"),
        library("PeerProtocol", "BanderaWire CServiceMessages Raft", safe: false),
        library("RaftStorage", "BanderaChecksum Raft", safe: false),
        library(
            "Replica",
            "BanderaChecksum BanderaClientProtocol BanderaWire FlagStore Flags PeerProtocol Raft"
        ),
    ],
    "Network": [
        library("BanderaCrypto", "CBanderaOpenSSL", safe: false),
        library("BanderaTLS", "BanderaCrypto BanderaPlatform CBanderaOpenSSL NIOCore", safe: false),
        library(
            "BanderaTransport",
            "BanderaCrypto BanderaPlatform BanderaTLS BanderaWire NIOCore NIOPosix"
        ),
        library("HTTP2", "BanderaValues CNGHTTP2 NIOCore", safe: false),
        library("Certificates", "BanderaCrypto BanderaTLS CBanderaOpenSSL", safe: false),
        library("WebClient", "BanderaPlatform CCurl", safe: false),
    ],
    "SDK": [
        library(
            "BanderaClient",
            """
            BanderaCrypto BanderaPlatform BanderaSDKProtocol BanderaTLS BanderaTransport
            BanderaUsage BanderaValues BanderaWire Flags Logging Metrics NIOCore NIOPosix
            ServiceLifecycle
            """
        ),
        library("BanderaApp"),
        library("BanderaTesting", "BanderaClient Flags"),
        library("BanderaHummingbird", "BanderaClient Flags Hummingbird NIOHTTP1"),
    ],
    "Server": [
        library("SQLite", "CSQLite", safe: false),
        library(
            "Ledger",
            """
            BanderaChecksum BanderaClientProtocol BanderaReleases BanderaUsage BanderaWire
            CSQLite CSQLiteFiles FlagStore Flags SQLite
            """
        ),
        library(
            "Declarative",
            """
            Advice BanderaClientProtocol BanderaCrypto BanderaReleases CLibYAML FlagStore Flags
            Merging TimeZones
            """,
            safe: false
        ),
        library(
            "Importing",
            "Advice BanderaClientProtocol BanderaCrypto BanderaPatterns Declarative FlagStore Flags"
        ),
        library(
            "Events",
            """
            BanderaChecksum BanderaClientProtocol BanderaCrypto BanderaWire CPostgres Experiments
            FlagStore Flags SQLite WebClient
            """,
            safe: false
        ),
        library(
            "Service",
            """
            Advice BanderaChecksum BanderaClientProtocol BanderaCrypto BanderaReleases BanderaTLS
            BanderaWire FlagStore Flags Ledger Logging PeerProtocol Raft Replica TimeZones
            """
        ),
        library(
            "Accounts",
            "BanderaClientProtocol BanderaCrypto BanderaTLS BanderaWire FlagStore Flags Service"
        ),
        library(
            "Measurement",
            """
            Advice BanderaClientProtocol BanderaUsage BanderaWire Events Experiments FlagStore Flags
            Ledger Logging PeerProtocol Raft Replica Service Spreadsheets WebClient Subscribers
            """
        ),
        library(
            "Changes",
            """
            Accounts Advice BanderaChecksum BanderaClientProtocol BanderaCrypto BanderaReleases
            BanderaTLS BanderaUsage BanderaWire Declarative Experiments FlagStore Flags Importing
            Ledger Measurement Merging Service Spreadsheets TimeZones
            """
        ),
        library(
            "Notifications",
            """
            Advice BanderaChecksum BanderaClientProtocol BanderaCrypto BanderaReleases BanderaWire
            FlagStore Flags Ledger Logging PeerProtocol Raft Replica Service WebClient
            """
        ),
        library(
            "Relaying",
            """
            BanderaClientProtocol BanderaCrypto BanderaUsage BanderaWire FlagStore Flags Service
            """
        ),
        library(
            "Subscribers",
            """
            BanderaClientProtocol BanderaWire FlagStore Flags PeerProtocol Raft Replica Service
            """
        ),
        library(
            "Operations",
            """
            BanderaClientProtocol BanderaUsage BanderaWire FlagStore Flags Ledger Logging
            PeerProtocol Raft Relaying Replica Service
            """
        ),
        library(
            "Insights",
            """
            Advice BanderaChecksum BanderaClientProtocol BanderaReleases BanderaUsage BanderaWire
            FlagStore Flags Ledger PeerProtocol Raft Service
            """
        ),
        library(
            "Views",
            """
            Accounts Advice BanderaClientProtocol BanderaCrypto BanderaReleases BanderaUsage
            BanderaValues BanderaWire Changes Experiments FlagStore Flags Ledger Measurement Service
            """
        ),
        library(
            "Backups",
            "BanderaChecksum BanderaCrypto BanderaValues RaftStorage WebClient",
            safe: false
        ),
        library("OpenID", "BanderaCrypto BanderaValues Flags WebClient"),
    ],
    "Web": [
        .target(name: "CWebAssets"),
        library(
            "Doors",
            """
            BanderaClientProtocol BanderaCompression BanderaTransport BanderaValues BanderaWire
            FlagStore Flags NIOCore Service
            """
        ),
        library(
            "GRPCProtocol",
            "BanderaClientProtocol BanderaCompression BanderaCrypto BanderaWire CGRPCMessages",
            safe: false
        ),
        library(
            "Gateway",
            """
            BanderaChecksum BanderaClientProtocol BanderaCompression BanderaCrypto BanderaPlatform
            BanderaReleases BanderaTLS BanderaTransport BanderaUsage BanderaValues BanderaWire CBanderaZlib
            Doors FlagStore Flags GRPCProtocol HTTP2 NIOCore NIOHTTP1 NIOPosix Service
            """
        ),
        library("MCP", "BanderaClientProtocol BanderaWire Doors Flags Gateway NIOCore Service"),
        library(
            "WebAssets",
            "BanderaCompression BanderaCrypto BanderaValues BanderaWire CWebAssets Gateway",
            exclude: ["Panel", "Shop"]
        ),
        library(
            "Panel",
            """
            Accounts Advice BanderaClientProtocol BanderaCompression BanderaCrypto BanderaReleases
            BanderaUsage BanderaValues BanderaWire Changes Declarative Drills Experiments FlagStore
            Flags Gateway Importing Insights Ledger Markup Measurement Notifications OpenID Service
            Spreadsheets TimeZones Views WebAssets
            """
        ),
    ],
    "Node": [
        library(
            "Node",
            """
            Accounts Backups BanderaChecksum BanderaClientProtocol BanderaCrypto BanderaTLS
            BanderaTransport BanderaValues BanderaWire CSendRing Changes Doors Drills Events
            FlagStore Flags Gateway Insights Ledger Logging MCP Measurement NIOCore NIOPosix
            Notifications OpenID Operations Panel PeerProtocol Raft RaftStorage Relaying Replica
            Service ServiceLifecycle Subscribers TimeZones Views WebAssets WebClient
            """
        ),
        library(
            "Relay",
            """
            BanderaClient BanderaClientProtocol BanderaTLS BanderaTransport
            BanderaUsage BanderaWire Doors FlagStore Flags Gateway Ledger Logging Measurement
            NIOCore Node PeerProtocol Raft Relaying Replica Service ServiceLifecycle Subscribers
            """
        ),
    ],
    "Tools": [
        library(
            "Administration",
            """
            BanderaClient BanderaClientProtocol BanderaTLS BanderaTransport BanderaWire Flags
            NIOCore NIOPosix
            """
        ),
        library(
            "LocalCluster",
            """
            Administration BanderaClient BanderaClientProtocol BanderaCrypto BanderaTLS Certificates
            Flags Logging NIOCore NIOPosix
            """
        ),
        library(
            "DrillRunner",
            """
            Administration BanderaClient BanderaClientProtocol BanderaTLS BanderaTransport
            BanderaWire Certificates Drills Flags LocalCluster Logging NIOCore NIOPosix
            """
        ),
        library(
            "VirtualCluster",
            """
            BanderaClientProtocol BanderaCrypto BanderaTLS BanderaTransport BanderaWire Doors
            Events FlagStore Flags Gateway Ledger LocalCluster Logging NIOCore NIOEmbedded NIOHTTP1 Node
            PeerProtocol Raft RaftStorage Relay Service WebClient
            """
        ),
        library(
            "SwitchSimulation",
            """
            Advice BanderaClientProtocol BanderaReleases BanderaWire Changes FlagStore Flags Logging
            PeerProtocol Raft Service
            """
        ),
        library(
            "TeamSimulation",
            """
            Advice BanderaClientProtocol BanderaReleases Drills FlagStore Flags Raft
            SwitchSimulation VirtualCluster
            """
        ),
        library("Linearizability"),
        library(
            "Simulation",
            """
            BanderaChecksum BanderaClientProtocol BanderaReleases BanderaWire FlagStore Flags
            Linearizability PeerProtocol Raft RaftStorage Replica
            """
        ),
        library(
            "CLI",
            """
            Accounts Administration Advice ArgumentParser Backups BanderaChecksum BanderaClient
            BanderaClientProtocol BanderaCrypto BanderaReleases BanderaTLS BanderaTransport
            BanderaUsage BanderaValues BanderaWire Certificates Changes Declarative DrillRunner
            Drills Experiments FlagStore Flags Gateway Importing LocalCluster Logging MCP Markup
            Measurement NIOCore NIOPosix Node Notifications Operations Panel PeerProtocol Raft Relay
            Service ServiceLifecycle Spreadsheets TimeZones UnixSignals WebClient
            """,
            embeds: "drills"
        ),
    ],
    "Programs": [
        program("bandera", "CLI"),
        program(
            "bandera-bench",
            """
            Administration ArgumentParser BanderaClient BanderaClientProtocol BanderaCrypto
            BanderaTLS BanderaTransport BanderaUsage BanderaWire CCallLoad CFanout CHandshakes
            CMallocCount DrillRunner Flags Histogram LocalCluster NIOCore NIOPosix Raft
            """
        ),
        program(
            "bandera-sim",
            """
            ArgumentParser BanderaClientProtocol BanderaUsage Experiments FlagStore Flags
            Linearizability Measurement Raft Service Simulation SwitchSimulation TeamSimulation
            """
        ),
        program("bandera-start", "ArgumentParser FlagStore Flags Ledger"),
        program(
            "bandera-fuzz",
            """
            Accounts Advice Backups BanderaChecksum BanderaClientProtocol BanderaPatterns BanderaWire
            Declarative Events Experiments FlagStore Flags GRPCProtocol Gateway HTTP2 Importing Ledger
            Linearizability MCP Measurement NIOCore Panel PeerProtocol Raft RaftStorage Replica
            Simulation Spreadsheets
            """
        ),
    ],
]

/// The folders of `Tests`, with their targets.
let testFolders: KeyValuePairs<String, [Target]> = [
    "Support": [
        .target(name: "CTestDefaults", publicHeadersPath: "."),
        kit(
            "ClusterTestKit",
            """
            BanderaClientProtocol BanderaValues BanderaWire CLI Flags LocalCluster VirtualCluster
            """
        ),
        kit("PropertyTestKit", "BanderaValues SizeTestKit"),
        kit("RepositoryTestKit"),
        kit("SizeTestKit"),
        kit("TransportTestKit", "Logging NIOCore NIOPosix"),
        kit("WireTestKit", "BanderaWire SizeTestKit"),
    ],
    "Base": [
        tests("BanderaChecksumTests", "BanderaChecksum"),
        tests("BanderaPatternsTests", "BanderaPatterns PropertyTestKit"),
        tests("BanderaValuesTests", "BanderaValues PropertyTestKit"),
        tests("StatisticsTests", "Raft Statistics"),
        tests("TimeZonesTests", "BanderaValues TimeZones"),
    ],
    "Domain": [
        tests("BanderaReleasesTests", "BanderaReleases Flags"),
        tests("BanderaUsageTests", "BanderaUsage Flags"),
        tests("DrillsTests", "BanderaValues Drills Markup"),
        tests("ExperimentsTests", "Experiments FlagStore Flags Markup Raft"),
        tests(
            "FlagStoreTests",
            "Advice BanderaReleases BanderaUsage FlagStore Flags PropertyTestKit"
        ),
        tests("FlagsTests", "Flags PropertyTestKit RepositoryTestKit"),
        tests("MergingTests", "Flags Merging Raft"),
        tests("SpreadsheetsTests", "Flags PropertyTestKit Spreadsheets"),
    ],
    "Protocol": [
        tests(
            "BanderaClientProtocolTests",
            "BanderaClientProtocol BanderaReleases BanderaWire Flags WireTestKit"
        ),
        tests("BanderaWireTests", "BanderaWire WireTestKit"),
    ],
    "Consensus": [
        tests("PeerProtocolTests", "BanderaWire PeerProtocol Raft WireTestKit"),
        tests("RaftStorageTests", "BanderaChecksum Raft RaftStorage Simulation"),
        tests("RaftTests", "Raft RepositoryTestKit"),
        tests(
            "ReplicaTests",
            """
            BanderaChecksum BanderaClientProtocol BanderaReleases BanderaWire FlagStore Flags
            PeerProtocol Raft Replica
            """
        ),
    ],
    "Network": [
        tests("BanderaCryptoTests", "BanderaCrypto"),
        tests("BanderaTLSTests", "BanderaTLS Certificates NIOCore NIOEmbedded NIOPosix"),
        tests(
            "BanderaTransportTests",
            """
            BanderaTLS BanderaTransport BanderaWire Certificates NIOCore NIOEmbedded NIOPosix
            TransportTestKit
            """
        ),
    ],
    "SDK": [
        tests(
            "BanderaClientTests",
            """
            Administration BanderaClient BanderaClientProtocol BanderaTLS BanderaTesting
            BanderaTransport BanderaUsage BanderaWire Certificates Flags Logging NIOCore NIOPosix
            PropertyTestKit RepositoryTestKit ServiceLifecycle TransportTestKit
            """
        ),
        tests("BanderaTestingTests", "BanderaClient BanderaTesting Flags"),
    ],
    "Server": [
        tests(
            "AccountsTests",
            """
            Accounts ClusterTestKit FlagStore Flags LocalCluster PropertyTestKit Service
            VirtualCluster
            """
        ),
        tests("BackupsTests", "Backups BanderaChecksum BanderaValues"),
        tests(
            "DeclarativeTests",
            "BanderaClientProtocol CLI ClusterTestKit Declarative Flags LocalCluster VirtualCluster"
        ),
        tests(
            "ImportingTests",
            """
            BanderaClientProtocol ClusterTestKit Flags Importing PropertyTestKit RepositoryTestKit
            """
        ),
        tests(
            "EventsTests",
            "BanderaClientProtocol ClusterTestKit Events Experiments FlagStore Flags PropertyTestKit SQLite VirtualCluster"
        ),
        tests(
            "LedgerTests",
            """
            BanderaChecksum BanderaReleases BanderaUsage CSQLite FlagStore Flags Ledger SQLite
            WireTestKit
            """
        ),
        tests(
            "NotificationsTests",
            """
            BanderaClientProtocol BanderaCrypto ClusterTestKit FlagStore Flags Notifications Service
            VirtualCluster WebClient
            """
        ),
        tests(
            "ChangesTests",
            """
            BanderaClientProtocol BanderaTLS BanderaValues BanderaWire Changes ClusterTestKit
            FlagStore Flags LocalCluster PropertyTestKit RepositoryTestKit VirtualCluster
            """
        ),
        tests(
            "InsightsTests",
            "BanderaClientProtocol FlagStore Flags Insights Ledger PeerProtocol Raft"
        ),
        tests(
            "MeasurementTests",
            """
            BanderaClient BanderaClientProtocol BanderaReleases BanderaUsage BanderaWire Changes
            Events Experiments FlagStore Flags Markup Measurement PeerProtocol PropertyTestKit Raft
            Replica Service
            """
        ),
        tests("SubscribersTests", "BanderaClientProtocol BanderaWire Flags Service Subscribers"),
        tests(
            "OperationsTests",
            """
            BanderaClientProtocol BanderaWire ClusterTestKit FlagStore Flags Operations PeerProtocol
            Raft Replica Service VirtualCluster
            """
        ),
        tests(
            "ViewsTests",
            """
            Accounts Advice BanderaClientProtocol BanderaCrypto BanderaReleases BanderaWire Changes
            FlagStore Flags Ledger Logging PeerProtocol Raft Service Views
            """
        ),
        tests("SQLiteTests", "PropertyTestKit SQLite"),
        tests(
            "ServiceTests",
            """
            Accounts BanderaClientProtocol BanderaCrypto BanderaTLS BanderaWire ClusterTestKit
            FlagStore Flags Node PeerProtocol Raft Service VirtualCluster
            """
        ),
    ],
    "Web": [
        tests(
            "GatewayTests",
            """
            BanderaClient BanderaClientProtocol BanderaCompression BanderaTransport BanderaValues BanderaWire
            CBanderaZlib Doors FlagStore Flags Gateway NIOCore NIOEmbedded Node PropertyTestKit
            RepositoryTestKit Service
            """
        ),
        tests("GRPCProtocolTests", "BanderaClientProtocol BanderaWire CBanderaZlib GRPCProtocol"),
        tests("MCPTests", "Flags MCP"),
        tests(
            "PanelTests",
            """
            Accounts BanderaClientProtocol BanderaCompression BanderaCrypto BanderaValues BanderaWire
            CBanderaOpenSSL ClusterTestKit FlagStore Flags Gateway Markup OpenID Panel Service
            TimeZones VirtualCluster WebAssets WebClient WireTestKit
            """
        ),
    ],
    "Node": [
        tests(
            "NodeTests",
            """
            Administration BanderaChecksum BanderaClient BanderaClientProtocol BanderaReleases
            BanderaTLS BanderaTransport BanderaWire ClusterTestKit FlagStore Flags Ledger
            LocalCluster Logging NIOCore Node PeerProtocol Raft RaftStorage Replica SQLite Service
            VirtualCluster
            """
        ),
        tests(
            "RelayTests",
            "BanderaCrypto ClusterTestKit Flags LocalCluster PropertyTestKit VirtualCluster"
        ),
    ],
    "Tools": [
        tests(
            "CLITests",
            """
            Administration ArgumentParser BanderaChecksum BanderaClient BanderaClientProtocol
            BanderaReleases BanderaTLS BanderaValues BanderaWire CLI Changes Declarative Drills
            FlagStore Flags LocalCluster Operations PropertyTestKit RepositoryTestKit Service
            TimeZones
            """
        ),
        tests("LinearizabilityTests", "Linearizability RepositoryTestKit"),
        tests("SimulationTests", "PeerProtocol Raft Simulation"),
        tests("SwitchSimulationTests", "SwitchSimulation"),
        tests("TeamSimulationTests", "ClusterTestKit TeamSimulation"),
        tests("VirtualClusterTests", "ClusterTestKit Flags VirtualCluster"),
    ],
    "Programs": [
        tests("BanderaSimTests", "RepositoryTestKit bandera-sim"),
        tests("FuzzTests", "bandera-fuzz", exclude: ["Corpus"]),
    ],
    "EndToEnd": [
        tests(
            "ClusterTests",
            """
            Administration BanderaClient BanderaClientProtocol BanderaCrypto BanderaReleases
            BanderaTLS BanderaTransport BanderaWire Certificates Flags Linearizability LocalCluster
            NIOCore NIOPosix SQLite TransportTestKit
            """
        )
    ],
    ".": [
        tests("ArchitectureTests", "RepositoryTestKit")
    ],
]

let package = Package(
    name: "bandera",
    // For `BanderaApp`. All other products need Linux, but SwiftPM has one list for a package.
    platforms: [.iOS(.v17), .macOS(.v14)],
    // Programs have no product here: an application that uses the SDK would fetch what they need.
    products: [
        .library(name: "BanderaClient", targets: ["BanderaClient", "Flags"]),
        .library(name: "BanderaApp", targets: ["BanderaApp"]),
        .library(name: "BanderaTesting", targets: ["BanderaTesting"]),
        .library(name: "BanderaHummingbird", targets: ["BanderaHummingbird"]),
    ],
    // What only some applications need is fetched for those that ask for it.
    traits: [
        .trait(name: "Hummingbird", description: "Middleware for the web framework Hummingbird.")
    ],
    dependencies: [
        .package(url: "https://github.com/apple/swift-nio", from: "2.101.2"),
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
        .package(url: "https://github.com/HdrHistogram/hdrhistogram-swift", from: "0.2.0"),
    ],
    targets: placed(layers, in: "Sources") + placed(testFolders, in: "Tests")
)

// SwiftPM compiles a target again only for the dependencies that it declares, but the layouts of types from
// indirect ones are compiled in too. Each Swift target therefore declares both. `ArchitectureTests` sets
// the variable to check the written lists.
if Context.environment["BANDERA_DIRECT_DEPENDENCIES"] == nil {
    for target in package.targets where target.swiftSettings != nil {
        let direct = imports(of: target)
        // No Swift type stores one of `CWebAssets`, and an edited stylesheet should build quickly.
        let all = reached(from: direct).filter { $0 != "CWebAssets" || direct.contains($0) }
        target.dependencies = dependencies(all.joined(separator: " "))
    }
}

// SwiftPM builds all test targets to run one. This variable names targets, and hides what they do not need.
if let named = Context.environment["BANDERA_TARGETS"] {
    let needed = reached(from: words(named))
    package.targets.removeAll { !needed.contains($0.name) }
    package.products.removeAll()
    // Without the target whose trait hides it, SwiftPM would fetch Hummingbird and all that it needs.
    package.dependencies.removeAll { dependency in
        guard case .sourceControl(_, let url, _) = dependency.kind else { return false }
        return url.hasSuffix("/hummingbird") && !needed.contains("Hummingbird")
    }
}

// MARK: The graph of targets

func imports(of target: Target) -> [String] {
    target.dependencies.compactMap { dependency in
        switch dependency {
        case .byNameItem(let name, _), .productItem(let name, _, _, _): name
        default: nil
        }
    }
}

/// These modules and all that they import, directly or not, in alphabetical order.
@MainActor func reached(from modules: [String]) -> [String] {
    var reached: Set<String> = []
    var waiting = modules
    while let name = waiting.popLast() {
        guard reached.insert(name).inserted else { continue }
        waiting += package.targets.filter { $0.name == name }.flatMap(imports)
    }
    return reached.sorted()
}

// MARK: Kinds of targets

func library(
    _ name: String,
    _ imports: String = "",
    safe: Bool = true,
    embeds: String? = nil,
    exclude: [String] = []
) -> Target {
    .target(
        name: name,
        dependencies: dependencies(imports),
        exclude: exclude,
        resources: embeds.map { [.embedInCode($0)] },
        swiftSettings: settings(safe: safe)
    )
}

func program(_ name: String, _ imports: String) -> Target {
    .executableTarget(
        name: name,
        dependencies: dependencies(imports),
        swiftSettings: settings(safe: true),
        // A node frees most objects on another thread than the one that made them, which the C library's
        // allocator does slowly. The SDK leaves that choice to applications.
        linkerSettings: name == "bandera"
            ? [.linkedLibrary("jemalloc", .when(platforms: [.linux]))] : []
    )
}

func tests(_ name: String, _ imports: String = "", exclude: [String] = []) -> Target {
    .testTarget(
        name: name,
        dependencies: dependencies(imports + " CTestDefaults SizeTestKit"),
        exclude: exclude,
        swiftSettings: settings(safe: false),
        // Unoptimized rounding calls libm, which nothing brings in if only pure targets are tested.
        linkerSettings: [.linkedLibrary("m", .when(platforms: [.linux]))]
    )
}

/// Code that several test targets share.
func kit(_ name: String, _ imports: String = "") -> Target { library(name, imports, safe: false) }

func system(_ name: String, _ pkgConfig: String, _ providers: [SystemPackageProvider]) -> Target {
    .systemLibrary(name: name, pkgConfig: pkgConfig, providers: providers)
}

func settings(safe: Bool) -> [SwiftSetting] {
    [
        .swiftLanguageMode(.v6),
        .enableUpcomingFeature("ExistentialAny"),
        .enableUpcomingFeature("InternalImportsByDefault"),
        .enableUpcomingFeature("MemberImportVisibility"),
        .enableUpcomingFeature("NonisolatedNonsendingByDefault"),
    ] + (safe ? [.strictMemorySafety()] : [])
        + (isDependency() ? [.define("BANDERA_IS_DEPENDENCY")] : [])
}

/// Whether an application has fetched this package, which deprecates the types that are public by accident.
///
/// The package uses these types itself, and SwiftPM suppresses warnings only in fetched packages. It reads
/// their manifests at `/` while it resolves versions, and then in its folder of checkouts.
func isDependency() -> Bool {
    let folder = Context.packageDirectory.split(separator: "/").dropLast().suffix(2)
    return Context.packageDirectory == "/" || folder == [".build", "checkouts"]
        || folder == ["SourcePackages", "checkouts"]
}

/// Finds modules by name, in this package or in another.
func dependencies(_ modules: String) -> [Target.Dependency] {
    let packages = [
        "hdrhistogram-swift": "Histogram",
        "hummingbird": "Hummingbird",
        "swift-argument-parser": "ArgumentParser",
        "swift-collections": "HashTreeCollections",
        "swift-log": "Logging",
        "swift-metrics": "Metrics",
        "swift-nio": "NIOCore NIOEmbedded NIOHTTP1 NIOPosix",
        "swift-numerics": "RealModule",
        "swift-service-lifecycle": "ServiceLifecycle UnixSignals",
    ]
    return words(modules).map { module in
        guard let package = packages.first(where: { words($0.value).contains(module) })?.key else {
            return .byName(name: module)
        }
        let condition: TargetDependencyCondition? =
            module == "Hummingbird" ? .when(traits: ["Hummingbird"]) : nil
        return .product(name: module, package: package, condition: condition)
    }
}

func placed(_ folders: KeyValuePairs<String, [Target]>, in top: String) -> [Target] {
    for (folder, targets) in folders {
        for target in targets { target.path = "\(top)/\(folder)/\(target.name)" }
    }
    return folders.flatMap(\.value)
}

func words(_ text: String) -> [String] {
    text.split(whereSeparator: \.isWhitespace).map(String.init)
}
