import Flags
import Testing

@Suite struct FieldSetTests {
    @Test func itHasWhatWasPutIn() {
        var fields: FieldSet<Flag.Field> = [.weights, .name]
        #expect(fields.inOrder == [.name, .weights])
        fields.set(.name, false)
        #expect(fields.inOrder == [.weights])
        #expect(fields.isSubset(of: [.weights, .rules]) && fields.isDisjoint(with: [.rules]))
        #expect(FieldSet(Flag.Field.inOrder).inOrder == Flag.Field.inOrder)
    }

    @Test func aFieldThatIsTakenOutOfAPatchLeavesNothingBehind() {
        var patch = FlagPatch()
        patch.name = "New"
        patch.start = .at(Timestamp(milliseconds: 1))
        patch.start = Optional.none
        patch.name = nil
        #expect(patch == FlagPatch() && patch.isEmpty)
        patch.start = FlagPatch.Bound.none
        #expect(patch.start == FlagPatch.Bound.none && !patch.isEmpty)
    }

    /// What is declared for a flag is compared, shown and taken over field by field.
    @Test func everyFieldIsLookedAt() {
        let flag = Flag(
            creating: FlagDefinition(key: FlagKey("new"), targeting: Samples.targeting),
            time: Timestamp(milliseconds: 0),
            actor: "ana",
            revision: Revision(1)
        )
        #expect(flag.changes(since: flag).isEmpty)
        #expect(flag.document == (try? Flag(document: flag.document))?.document)
        #expect(FlagDefinition(flag) == flag.definition)
    }

    /// Records and history are written without a document in between, and hashed.
    @Test func aFieldIsWrittenAsItsDocumentSays() throws {
        let empty = Flag(
            creating: FlagDefinition(key: FlagKey("new")),
            time: Timestamp(milliseconds: .max),
            actor: "",
            revision: Revision(.max)
        )
        for flag in [Samples.flag, empty] {
            for field in Flag.Field.inOrder {
                let value = flag.value(of: field)
                for isSparse in [false, true] {
                    var written = JSONWriter()
                    written.members([field], of: flag, isSparse: isSparse)
                    let isNothing = [.null, .string(""), .array([])].contains(value)
                    let isLeftOut = isNothing && isSparse
                    let members = isLeftOut ? [] : [Value.Field(name: field.rawValue, value: value)]
                    #expect(try JSONReader.value(written.text) == .object(members), "\(field)")
                }
            }
        }
    }
}
