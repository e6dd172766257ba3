import Foundation
import RepositoryTestKit
import Synchronization

/// A target of the package, as `Package.swift` declares it.
struct Target: Decodable, Sendable {
    private struct Dependency: Decodable {
        let byName: Name?
        let product: Name?
    }

    /// The first element of an array.
    private struct Name: Decodable {
        let text: String

        init(from decoder: any Decoder) throws {
            var elements = try decoder.unkeyedContainer()
            self.text = try elements.decode(String.self)
        }
    }

    let name: String
    let path: String
    private let dependencies: [Dependency]

    /// The modules that it depends on directly, of this package or another.
    var imports: Set<String> {
        Set(self.dependencies.compactMap { ($0.byName ?? $0.product)?.text })
    }

    /// The folder of `Sources` or `Tests` that it is in.
    var layer: String { String(self.path.split(separator: "/")[1]) }

    private static let filesByPath = Mutex<[String: [SourceFile]]>([:])

    func files() throws -> [SourceFile] {
        if let known = Self.filesByPath.withLock({ $0[self.path] }) { return known }
        let files = try Repository.files(in: self.path, suffix: ".swift").map { path in
            SourceFile(path: path, text: try Repository.text(path))
        }
        Self.filesByPath.withLock { $0[self.path] = files }
        return files
    }
}

/// The targets that `Package.swift` declares, and the rules that follow from their layers.
struct TargetGraph: Decodable, Sendable {
    /// The layers without clocks, sockets, files and random sources: the simulator runs them.
    static let deterministicLayers: Set<String> = ["Base", "Domain", "Protocol", "Consensus"]

    private static let written = Result { try Self.dump(with: ["BANDERA_DIRECT_DEPENDENCIES=1"]) }

    /// The graph that SwiftPM gets, with these variables.
    static func dump(with variables: [String] = []) throws -> TargetGraph {
        let scratch = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
        defer { try? FileManager.default.removeItem(at: scratch) }
        let (process, output) = (Process(), Pipe())
        process.executableURL = URL(filePath: "/usr/bin/env")
        process.arguments =
            ["-u", "BANDERA_TARGETS"] + variables + [
                "swift", "package", "--package-path", Repository.root,
                "--scratch-path", scratch.path, "dump-package",
            ]
        process.standardOutput = output
        try process.run()
        let json = output.fileHandleForReading.readDataToEndOfFile()
        return try JSONDecoder().decode(TargetGraph.self, from: json)
    }

    /// The graph of the written lists.
    static func load() throws -> TargetGraph { try self.written.get() }

    let targets: [Target]

    /// The targets in `Sources`.
    var sources: [Target] { self.targets.filter { $0.path.hasPrefix("Sources/") } }

    /// The layers, from the lowest.
    var layers: [String] {
        self.sources.map(\.layer).reduce(into: []) { if $0.last != $1 { $0.append($1) } }
    }

    /// The targets that applications link.
    var sdk: Set<String> {
        let products = self.sources.filter { $0.layer == "SDK" }
        return products.reduce([]) { $0.union(self.reach(of: $1.name)) }
    }

    func target(_ name: String) -> Target? { self.targets.first { $0.name == name } }

    /// A module and all that it depends on, directly or not.
    func reach(of name: String) -> Set<String> {
        var reached: Set<String> = []
        var next = [name]
        while let module = next.popLast() {
            guard reached.insert(module).inserted else { continue }
            next.append(contentsOf: self.target(module)?.imports ?? [])
        }
        return reached
    }

    /// The modules that a target's files may import: its dependencies, and some of the toolchain.
    ///
    /// Foundation brings 40 MB of ICU, so only the client for apps may import it.
    func permittedImports(of target: Target) -> Set<String> {
        let toolchain: Set<String> =
            switch target.name {
            case "BanderaApp": ["Foundation", "FoundationNetworking", "Observation", "SwiftUI"]
            case "BanderaPlatform": ["Darwin", "Glibc", "Musl"]
            // Only behind its protocol `FileSystem`.
            case "RaftStorage": ["Glibc"]
            case "Linearizability", "Simulation": []
            case _ where Self.deterministicLayers.contains(target.layer): []
            // The SDK also runs without Glibc. Services and doors get their effects from the node.
            case _ where self.sdk.contains(target.name) || target.layer == "Web":
                ["Synchronization"]
            case _ where target.layer == "Server" && target.imports.contains("Service"):
                ["Synchronization"]
            case "OpenID", "Service": ["Synchronization"]
            default: ["FoundationEssentials", "Glibc", "Synchronization"]
            }
        return target.imports.union(toolchain)
    }
}
