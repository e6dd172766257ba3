import Flags
import Testing

@testable import CLI
@testable import Declarative

@Suite struct DesiredFilesTests {
    private func files(_ texts: String...) throws -> DesiredFiles {
        try DesiredFiles(
            zip(["a.yaml", "b.yaml"], texts).map {
                .init(path: $0, state: try DeclarativeFileTests.desired($1))
            }
        )
    }

    @Test func eachFilePrunesOnlyWhatItLists() throws {
        let merged = try self.files(
            "environment: acme/one\nflags: [{key: a}]",
            "environment: acme/two\nsegments: []"
        ).merged
        #expect(merged.subject == "acme/one, acme/two")
        #expect(merged.flagPlaces == ["acme/one"] && merged.segmentPlaces == ["acme/two"])
    }

    @Test func anObjectInTwoFilesIsNamed() throws {
        let first = "environment: acme/one\nflags: [{key: a}]"
        let same = try self.files(first, first)
        #expect(
            same.merged.flags.count == 1
                && same.warnings == ["flag acme/one/a is in both a.yaml and b.yaml"]
        )
        let failure = #expect(throws: FileFailure.self) {
            try self.files(first, "environment: acme/one\nflags: [{key: a, enabled: true}]")
        }
        #expect(
            failure?.problems.map(\.message) == [
                "flag acme/one/a is also in a.yaml, with other values"
            ]
        )
    }
}
