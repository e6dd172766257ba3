import RepositoryTestKit
import Testing

@Suite("The layers of Package.swift")
struct ArchitectureTests {
    private let graph: TargetGraph

    init() throws { self.graph = try TargetGraph.load() }

    @Test("Every file imports only what its target may, and keeps the rules")
    func filesKeepTheRules() throws {
        var seen = 0
        for target in self.graph.sources {
            let permitted = self.graph.permittedImports(of: target)
            for file in try target.files() {
                seen += 1
                for violation in file.violations(in: target, permitted: permitted) {
                    Issue.record("\(violation)")
                }
            }
        }
        #expect(seen > 100, "the sources were not found")
    }

    @Test("No target depends on a module that it does not import")
    func dependenciesAreUsed() throws {
        for target in self.graph.sources where target.layer != "C" {
            let imported = Set(try target.files().flatMap(\.imports).map(\.module))
            #expect(target.imports.subtracting(imported) == [], "\(target.name)")
        }
    }

    @Test("SwiftPM compiles a target again if an indirect dependency changes")
    func indirectDependenciesAreDeclared() throws {
        for target in try TargetGraph.dump().targets where target.layer != "C" {
            let missing = self.graph.reach(of: target.name).subtracting(target.imports)
            #expect(missing.subtracting([target.name, "CWebAssets"]) == [], "\(target.name)")
        }
    }

    @Test("Every folder of Sources is a layer, and every folder with Swift in it a target")
    func foldersAreTheGraph() throws {
        let entries = self.graph.layers + ["Documentation", "README.md"]
        #expect(try Repository.entries("Sources") == entries.sorted())
        let folders = try Repository.files(in: "Sources", suffix: ".swift").map { path in
            path.split(separator: "/").prefix(3).joined(separator: "/")
        }
        #expect(Set(folders).subtracting(self.graph.sources.map(\.path)) == [])
    }

    @Test("A target imports only from its own layer and those before it")
    func importsPointDownward() {
        let layers = self.graph.layers
        for target in self.graph.sources {
            let above = layers.drop { $0 != target.layer }.dropFirst()
            for imported in target.imports.compactMap(self.graph.target) {
                #expect(!above.contains(imported.layer), "\(target.name) imports \(imported.name)")
            }
        }
    }

    @Test("The tests of a target are in the folder of its layer")
    func testsMirrorSources() {
        for target in self.graph.sources {
            guard let tests = self.graph.target(target.name + "Tests") else { continue }
            #expect(tests.layer == target.layer, "\(tests.name)")
        }
    }

    @Test("The deterministic layers use no package with effects")
    func lowerLayersAreDeterministic() {
        for target in self.graph.sources
        where TargetGraph.deterministicLayers.contains(target.layer) {
            let others = target.imports.filter { self.graph.target($0) == nil }
            #expect(others.isSubset(of: ["HashTreeCollections", "RealModule"]), "\(target.name)")
        }
    }

    @Test("Only their wrappers import C libraries")
    func onlyTheWrappersSeeC() {
        func importers(_ module: String) -> [String] {
            self.graph.sources.filter { $0.layer != "C" && $0.imports.contains(module) }.map(\.name)
        }
        #expect(importers("CBanderaOpenSSL") == ["BanderaCrypto", "BanderaTLS", "Certificates"])
        #expect(
            importers("CBanderaMessages") == [
                "BanderaWire", "BanderaSDKProtocol",
            ]
        )
        #expect(importers("CServiceMessages") == ["BanderaClientProtocol", "PeerProtocol"])
        #expect(importers("CLibZip") + importers("CExpat") == ["Workbooks", "Workbooks"])
        #expect(importers("CNGHTTP2") == ["HTTP2"])
        #expect(importers("CGRPCMessages") == ["GRPCProtocol"])
        #expect(importers("CBanderaProtobufC") == [])
        #expect(importers("CMallocCount") == ["bandera-bench"])
    }

    @Test("The SDK links no consensus, storage or libcurl, and its names cannot collide")
    func theSDKIsAGuest() {
        let sdk = self.graph.sdk
        #expect(sdk.contains("BanderaWire"))
        #expect(sdk.isDisjoint(with: ["BanderaClientProtocol", "BanderaReleases", "Certificates"]))
        for target in self.graph.sources where sdk.contains(target.name) {
            let isPrefixed = target.name.hasPrefix("Bandera") || target.name.hasPrefix("CBandera")
            #expect(isPrefixed || target.name == "Flags", "\(target.name) may collide")
            #expect(target.layer != "Consensus", "\(target.name)")
        }
    }

    @Test("The client for apps needs no other target, and no target needs it")
    func theAppClientStandsAlone() throws {
        let client = try #require(self.graph.target("BanderaApp"))
        let importers = self.graph.targets.filter { $0.imports.contains(client.name) }
        #expect(client.imports.isEmpty)
        #expect(importers.isEmpty)
    }

    @Test("The state machine compares format levels only in Legacy, and where it sets the level")
    func formatRulesAreInOnePlace() throws {
        let files = try #require(self.graph.target("FlagStore")).files()
            .filter { !$0.path.contains("/Legacy/") && $0.text.contains("FormatLevel.") }
        let names = files.compactMap { $0.path.split(separator: "/").last }
        #expect(
            names.sorted() == [
                "ClusterState.swift", "FlagStore+Cluster.swift", "FlagStore+Recovery.swift",
            ]
        )
    }

    @Test("Consensus does not depend on advice, which may differ between releases")
    func adviceIsNotReplicated() {
        for target in ["Replica", "Ledger"] {
            #expect(!self.graph.reach(of: target).contains("Advice"))
        }
    }

    @Test("The client loop names no door")
    func theClientLoopNamesNoDoor() throws {
        let doors = self.graph.sources.filter { $0.layer == "Web" && $0.name != "Doors" }.map(
            \.name
        )
        let files = try #require(self.graph.target("Node")).files()
            .filter { $0.path.contains("/ClientLoop") }
        #expect(files.count > 1, "the sources were not found")
        for file in files {
            #expect(Set(file.imports.map(\.module)).isDisjoint(with: doors), "\(file.path)")
            for name in ["BinaryDoor", "ServerCall", "ServerConnection", "TransportService"] {
                #expect(!file.text.contains(name), "\(file.path) names \(name)")
            }
        }
    }

    @Test("A public type of Flags is part of the SDK, or deprecated for applications")
    func nothingIsPublicByAccident() throws {
        let sdk = """
            Audience Clause ClauseOperator ContextValue Documented EnvironmentID Evaluation
            EvaluationContext EvaluationErrorCode EvaluationReason ExperimentPhase FieldSet Fielded
            Flag FlagDefinition FlagKey FlagLabels FlagStatus FlagsError Hashing ObjectField
            Override OverrideLevel Prerequisite Resolution Revision RolloutPercentage Rule
            SegmentDefinition Serve Split Target Targeting Timestamp Value Variation WeightedVariation
            """
        var found: [Substring] = []
        for target in ["BanderaValues", "Flags"].compactMap(self.graph.target) {
            for lines in try target.files().map(\.lines) {
                for (before, line) in zip([""] + lines, lines)
                where line.hasPrefix("public ") && before != "#endif" {
                    let type = /(?:struct|enum|class|protocol|typealias) (\w+)/
                    if let name = line.firstMatch(of: type)?.output.1 { found.append(name) }
                }
            }
        }
        #expect(found.sorted() == sdk.split(whereSeparator: \.isWhitespace).sorted())
    }

    @Test("No test is left out of the release build, in which CI runs them")
    func testsAreUnconditional() throws {
        for target in self.graph.targets where target.path.hasPrefix("Tests/") {
            for path in try Repository.files(in: target.path, suffix: ".swift") {
                let text = try Repository.text(path)
                guard text.mentions("#if DEBUG") else { continue }
                let file = SourceFile(path: path, text: text)
                #expect(!file.lines.contains { $0.hasPrefix("#if DEBUG") }, "\(file.path)")
            }
        }
    }

    @Test("The top level holds nothing else")
    func topLevelIsShort() throws {
        // Package.resolved is written by the build and ignored by git.
        let allowed: Set<String> = [
            "LICENSE", "Package.resolved", "Package.swift", "README.md", "Sources", "Tests",
            "cluster", "proto",
        ]
        #expect(Set(try Repository.entries(".")).subtracting(allowed) == [])
    }
}
