import BanderaClientProtocol
import Declarative
import Flags
import Testing

struct DifferenceBatchTests {
    private func change(_ kind: String, _ key: String, _ after: Value) -> ObjectChange {
        ObjectChange(
            action: "create",
            kind: kind,
            environment: "acme/production",
            subject: key,
            before: .null,
            after: after
        )
    }

    @Test func segmentsStayWithTheFlagsThatNameThem() {
        var user = FlagDefinition(key: "pay")
        let clause = Clause(attribute: "", .segment, [.string("blocked")])
        user.targeting.rules = [Rule(id: "stop", clauses: [clause], serve: .variation("off"))]
        let flags = (0..<40).map { FlagDefinition(key: FlagKey("f\($0)")) } + [user]
        let changes =
            [self.change("segment", "blocked", SegmentDefinition(key: "blocked").document)]
            + flags.map { self.change("flag", $0.key.rawValue, $0.document) }
        let batches = changes.batches(of: 200).map { $0.map(\.subject) }
        #expect(batches.count > 3 && batches[0].prefix(2) == ["blocked", "pay"])
        #expect(batches.joined().sorted() == changes.map(\.subject).sorted())
    }
}
