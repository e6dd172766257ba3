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
}
