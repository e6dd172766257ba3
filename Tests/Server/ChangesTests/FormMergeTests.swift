import Changes
import Flags
import Testing

struct FormMergeTests {
    private func plan(_ name: String, _ description: String = "") -> Plan {
        Plan(organization: "acme", id: "PRO", name: name, description: description)
    }

    /// The empty text is a field that the document leaves out.
    @Test(arguments: ["", "a", "b"], ["", "a", "b"])
    func eachFieldComesFromTheSideThatChangedIt(base: String, mine: String) throws {
        let merge = FormMerge(base: FormMerge.base(of: self.plan(base)), choices: [])
        for theirs in ["", "a", "b"] {
            let merged = try? merge.merge(
                self.plan(mine),
                with: self.plan(theirs, "theirs"),
                by: ""
            )
            let isConflict = Set([base, mine, theirs]).count == 3
            #expect(
                merged == (isConflict ? nil : self.plan(mine == base ? theirs : mine, "theirs"))
            )
        }
    }

    @Test(arguments: [true, false])
    func aChoiceHoldsUntilTheOtherSideChangesAgain(keepsMine: Bool) throws {
        let choice = FormMerge.choice(mine: keepsMine, "name", theirs: "theirs")
        let merge = FormMerge(
            base: FormMerge.base(of: self.plan("base")),
            choices: [choice]
        )
        #expect(
            try merge.merge(self.plan("mine"), with: self.plan("theirs"), by: "").name
                == (keepsMine ? "mine" : "theirs")
        )
        #expect(throws: MergeConflict.self) {
            try merge.merge(self.plan("mine"), with: self.plan("later"), by: "")
        }
    }

    private func flag(_ targets: [String: [String]], stopped roles: [String] = []) throws -> Flag {
        var flag = FlagDefinition(key: "pay")
        flag.targeting.targets = targets.sorted { $0.key < $1.key }.map {
            Target(variation: $0, attribute: "", values: $1)
        }
        flag.targeting.rules = roles.map {
            let clause = Clause(attribute: "role", .isIn, [.string($0)])
            return Rule(id: $0, clauses: [clause], serve: .variation("off"))
        }
        let time = Timestamp(milliseconds: 0)
        return Flag(
            creating: try flag.validatedInAnyStatus(),
            time: time,
            actor: "",
            revision: .zero
        )
    }

    private func merge(_ base: Flag, mine: Flag, theirs: Flag) throws -> FlagDefinition {
        try FormMerge(base: FormMerge.base(of: base.definition, editsLists: true), choices: [])
            .merge(mine.definition, with: theirs)
    }

    @Test func editsOfDifferentIDsBothStay() throws {
        let merged = try self.merge(
            self.flag(["on": ["a", "b"]]),
            mine: self.flag(["on": ["b", "c"]]),
            theirs: self.flag(["on": ["a", "b", "d"], "off": ["e"]])
        )
        let lists = merged.targeting.targets.flatMap { list in
            list.values.map { "\($0) \(list.variation)" }
        }
        #expect(lists.sorted() == ["b on", "c on", "d on", "e off"])
    }

    @Test func editsOfOneIDConflict() throws {
        let conflict = #expect(throws: MergeConflict.self) {
            try self.merge(
                self.flag([:]),
                mine: self.flag(["on": ["a"]]),
                theirs: self.flag(["off": ["a"]])
            )
        }
        #expect(conflict?.fields.map(\.name) == ["targets"])
    }

    @Test(arguments: [true, false]) func aChoiceDecidesOnlyTheContestedID(keepsMine: Bool) throws {
        let (base, theirs) = (
            try self.flag(["on": ["a"]]), try self.flag(["on": ["e"], "off": ["a", "c"]])
        )
        let choice = FormMerge.choice(
            mine: keepsMine,
            "targets",
            theirs: theirs.document["targets"]
        )
        let merged = try FormMerge(
            base: FormMerge.base(of: base.definition, editsLists: true),
            choices: [choice]
        )
        .merge(self.flag(["on": ["a", "c", "d"]]).definition, with: theirs)
        let on = merged.targeting.targets.filter { $0.variation == "on" }.flatMap(\.values)
        #expect(on.sorted() == (keepsMine ? ["c", "d", "e"] : ["d", "e"]))
    }

    @Test func aNewIDGoesBehindAnExceptionThatTheFormLacks() throws {
        let merged = try self.merge(
            self.flag([:]),
            mine: self.flag(["on": ["a"]]),
            theirs: self.flag([:], stopped: ["GUEST"])
        )
        #expect(merged.targeting.targets.isEmpty)
        #expect(merged.targeting.rules.map(\.serve) == [.variation("off"), .variation("on")])
    }
}
