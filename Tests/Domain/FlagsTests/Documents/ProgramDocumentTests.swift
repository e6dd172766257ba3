import Flags
import Testing

@Suite("Programs in documents")
struct ProgramDocumentTests {
    private func flag(_ patterns: [Value]) -> Flag {
        let clauses = [Clause(attribute: "a", .exists), Clause(attribute: "a", .matches, patterns)]
        return Fixture.flag {
            $0.targeting.rules = [Rule(id: "r", clauses: clauses, serve: .variation("on"))]
        }
    }

    @Test("Only SDKs receive programs, and readers ignore them")
    func programs() throws {
        let flag = self.flag(["^[a-z]+", "a(?=b)"])
        var (plain, compiled) = (JSONWriter(), JSONWriter())
        plain.flag(flag)
        compiled.flag(flag, withPrograms: true)
        let programs =
            #""programs":[{"classes":[[97,122]],"code":[["assert","text_start"],["class",0],"#
            + #"["split",1,3],["match"]]},null],"#
        #expect(
            compiled.text != plain.text && compiled.text.replacing(programs, with: "") == plain.text
        )
        #expect(try Flag(document: try JSONReader.value(compiled.text)) == flag)
    }

    @Test("The programs of a flag are bounded, and its writer learns which are missing")
    func bound() {
        let flag = self.flag(Array(repeating: "a{2000}", count: FlagsLimits.patternsMax))
        let bytes = flag.document.withPrograms.json.utf8.count
        #expect(bytes < flag.definition.programBytes && flag.definition.programBytes < 2 << 20)
        let warnings = Command.createFlag(Fixture.environment, flag.definition).patternWarnings
        #expect(warnings.count == FlagsLimits.patternsMax - 33)
    }

    @Test("A write is warned of each pattern that is not portable")
    func warnings() {
        let flag = self.flag(["^a", "a(?=b)"])
        var patch = FlagPatch()
        patch.rules = flag.targeting.rules
        let segment = SegmentDefinition(key: "s", rules: flag.targeting.rules.map(\.clauses))
        let place = Fixture.environment
        let warning =
            #"the Node, Python, Go and Java SDKs return an error for the regular expression "a(?=b)": "#
            + "it has the look-around (?="
        let commands: [(Command, String)] = [
            (.createFlag(place, flag.definition), #"rule "r""#),
            (.updateFlag(place, flag.key, patch), #"rule "r""#),
            (.putSegment(place, segment), "rule 1"),
        ]
        for (command, rule) in commands {
            #expect(command.patternWarnings.map(\.english) == ["\(rule): \(warning)"])
        }
    }
}
