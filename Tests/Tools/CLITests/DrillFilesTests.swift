import BanderaValues
import Declarative
import Drills
import FoundationEssentials
import RepositoryTestKit
import Testing

@testable import CLI

struct DrillFilesTests {
    private static let folder = Repository.root + "/cluster/drills"

    @Test func theProgramHasEveryDrillOfTheFolder() throws {
        let files = try FileManager.default.contentsOfDirectory(atPath: Self.folder).sorted()
        let plans = try DrillFiles.all()
        #expect(plans.map { "\($0.name).yaml" }.sorted() == files)
        for plan in plans {
            #expect(!plan.hypothesis.en.isEmpty && plan.hypothesis.es != plan.hypothesis.en)
            #expect(plan.title.es != plan.title.en, "\(plan.name)")
        }
    }

    @Test(arguments: [(BuildKind.development, 2_000), (.optimized, 10_000)])
    func theLoadFitsTheBuild(build: BuildKind, watchers: Int) throws {
        #expect(try DrillFiles.all(build: build).map(\.load.watchers).max() == watchers)
        let file = try DrillFiles.named(["\(Self.folder)/reconnect-storm.yaml"], .standard)
        #expect(file.map(\.load.watchers) == [10_000])
    }

    @Test func drillsAreNamedOrInFiles() throws {
        let all = try DrillFiles.named(["all"], .standard)
        #expect(all.count == DrillFiles.builtIn.count)
        let file = "\(Self.folder)/isolate.yaml"
        let two = try DrillFiles.named(["leader-kill", file], .standard)
        #expect(two.map(\.name) == ["leader-kill", "isolate"])
        let failure = #expect(throws: CommandFailure.self) {
            try DrillFiles.named(["leader-kil"], .standard)
        }
        #expect(failure?.what == "there is no drill 'leader-kil'")
    }

    @Test func objectivesOfAFileReplaceTheStandardOnes() throws {
        let path = "/tmp/bandera-objectives-\(UInt64.random(in: 0 ... .max)).yaml"
        defer { try? FileManager.default.removeItem(atPath: path) }
        try Data("without_writes: 200ms\nclients_back: none\n".utf8).write(to: URL(filePath: path))
        let objectives = try DrillFiles.objectives(path)
        #expect(objectives.limits[.withoutWrites] == 200)
        #expect(objectives.limits[.clientsBack] == nil)
        // What a drill says itself counts more.
        let plans = try DrillFiles.named(["leader-kill", "majority-loss"], objectives)
        #expect(plans.map { $0.objectives.limits[.withoutWrites] } == [200, nil])
        try Data("without_writs: 200ms\n".utf8).write(to: URL(filePath: path))
        let failure = #expect(throws: CommandFailure.self) { try DrillFiles.objectives(path) }
        #expect(failure?.problems.first?.line == 1)
    }
}
