import BanderaClientProtocol
import Flags
import Testing

@testable import CLI
@testable import Declarative

@Suite struct LaterChangesTests {
    private func row(_ before: String, _ after: String) -> AuditRow {
        AuditRow(
            id: 0,
            revision: Revision(57),
            organization: "acme",
            environment: "production",
            kind: "flag",
            subject: "a",
            time: Timestamp(milliseconds: 0),
            actor: "ana",
            action: "update",
            reason: "",
            before: before,
            after: after,
            previousHash: "",
            hash: ""
        )
    }

    private func difference(_ before: String, _ after: String) throws -> Difference {
        Difference(
            kind: "flag",
            subject: "a",
            before: before.isEmpty ? .null : try JSONReader.value(before),
            after: after.isEmpty ? .null : try JSONReader.value(after)
        )
    }

    @Test("A change is undone only in the fields that it changed")
    func fields() throws {
        let update = try self.difference(#"{"name":"A","rules":[1]}"#, #"{"name":"B","rules":[2]}"#)
        #expect(update.touches(self.row(#"{"name":"C"}"#, #"{"name":"A"}"#)))
        #expect(update.touches(self.row("{}", #"{"rules":[1]}"#)))
        #expect(!update.touches(self.row(#"{"owner":"C"}"#, #"{"owner":"A"}"#)))
        #expect(update.touches(self.row("", #"{"owner":"A"}"#)), "it was created since")
        #expect(update.touches(self.row("no JSON", "")))
        let removal = try self.difference(#"{"name":"A"}"#, "")
        #expect(removal.touches(self.row(#"{"owner":"C"}"#, #"{"owner":"A"}"#)))
    }

    @Test("The end of an experiment decides the rollout, even if its number stays the same")
    func winners() throws {
        let stop = self.row(#"{"salt":"experiment-7"}"#, #"{"salt":"a"}"#)
        let undo = try self.difference(#"{"rollout_percentage":100}"#, #"{"rollout_percentage":0}"#)
        #expect(undo.touches(stop))
        #expect(try !self.difference(#"{"name":"A"}"#, #"{"name":"B"}"#).touches(stop))
    }

    @Test("An export says where it comes from, and reads back the same")
    func origins() throws {
        let origin = ExportOrigin(cluster: "demo", revision: Revision(42))
        var state = CurrentState()
        state.flags[DeclarativeFileTests.environment] = [makeFlag().key: makeFlag()]
        let place = DeclarativeFileTests.environment
        let text = YAMLText.text(ExportDocument.value(state, environment: place, from: origin))
        #expect(text.hasPrefix("exported:\n  cluster: demo\n  revision: 42\n"), "\(text)")
        #expect(try DeclarativeFileTests.desired(text).exported == origin)
        let before = YAMLText.text(ExportDocument.value(state, environment: place))
        #expect(try DeclarativeFileTests.desired(before).exported == nil)
    }

    @Test("The error lists the changes and says how to go on")
    func errors() {
        let origin = ExportOrigin(cluster: "demo", revision: Revision(42))
        let item = LaterChanges.Item(
            name: "flag acme/production/a",
            rows: [self.row(#"{"name":"C"}"#, #"{"name":"A"}"#)]
        )
        let failure = LaterChanges(items: [item]).failure(
            "flags.yaml",
            origin
        )
        #expect(failure?.what.contains("\nflag acme/production/a\n  revision 57, ") == true)
        #expect(failure?.next.hasSuffix("in the file to 57") == true)
        #expect(
            LaterChanges(items: []).failure("flags.yaml", origin) == nil
        )
        let many = [LaterChanges.Item](repeating: item, count: 25)
        let text =
            LaterChanges(items: many).failure("flags.yaml", origin)?.what
            ?? ""
        #expect(text.contains("25 objects") && text.hasSuffix("\nand 5 more"))
    }
}
