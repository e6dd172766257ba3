import RepositoryTestKit
import Testing
import bandera_sim

@Suite("The mutants")
struct MutantTableTests {
    /// The text of a target's file, whatever folder of the target it is in.
    private func source(_ file: String) throws -> String {
        let parts = file.split(separator: "/")
        let found = try Repository.files(
            in: Repository.folder(of: parts[0]),
            suffix: "/" + parts[1]
        )
        #expect(found.count == 1, "\(file)")
        return try Repository.text(#require(found.first))
    }

    @Test("Every patch still applies: its text occurs once, and no two overlap")
    func patchesApply() throws {
        let files = Set(MutantTable.all.flatMap { $0.patches.map(\.file) }).sorted()
        for file in files {
            let text = try self.source(file)
            let patched = try PatchedSource.apply(MutantTable.all, to: text, of: file)
            #expect(patched != text)
        }
    }

    @Test("The sources that ship contain no switch")
    func noSwitch() throws {
        for file in Set(MutantTable.all.flatMap { $0.patches.map(\.file) }) {
            #expect(!(try self.source(file)).contains("Mutation."), "\(file)")
        }
    }

    @Test("The table has at least 25 mutants, and their names are unique")
    func names() {
        #expect(MutantTable.all.count >= 25)
        #expect(Set(MutantTable.all.map(\.name)).count == MutantTable.all.count)
    }

    @Test("A patch whose text is gone, is there twice, or overlaps another is refused")
    func badPatches() throws {
        let one = Mutant("one", "", .init("f", "ab", "Mutation.is(.one)"))
        let two = Mutant("two", "", .init("f", "bc", "Mutation.is(.two)"))
        let deaf = Mutant("deaf", "", .init("f", "ab", "x"))
        #expect(try PatchedSource.apply([one], to: "xaby", of: "f") == "xMutation.is(.one)y")
        #expect(try PatchedSource.apply([one], to: "x a\n b y", of: "f") == "x Mutation.is(.one) y")
        #expect(try PatchedSource.apply([one], to: "xaby", of: "g") == "xaby")
        for (mutants, text) in [
            ([one], "b"), ([one], "ab ab"), ([one, two], "abc"), ([deaf], "ab"),
        ] {
            #expect(throws: PatchedSource.Failure.self) {
                try PatchedSource.apply(mutants, to: text, of: "f")
            }
        }
    }
}
