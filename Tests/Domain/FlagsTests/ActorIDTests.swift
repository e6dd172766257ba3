import Flags
import Testing

struct ActorIDTests {
    @Test(arguments: [
        (
            "member/acme/ana@example.com",
            ActorID.member(organization: "acme", name: "ana@example.com")
        ),
        ("token//ci", .token(organization: "", id: "ci")),
        ("sdk/acme/production", .sdk(organization: "acme", environment: "production")),
        ("operator/ana", .operator("ana")), ("node/2", .node(2)), ("relay/edge", .relay("edge")),
        ("system", .system),
    ])
    func namesKeepTheirStoredForm(name: String, actor: ActorID) {
        #expect(ActorID(name) == actor && actor.name == name)
    }

    @Test(arguments: [
        "", "ana", "member/acme", "member/a/b/c", "operator/a/b", "node/x", "system/",
    ])
    func otherNamesAreUnknown(name: String) {
        #expect(ActorID(name) == .unknown(name) && ActorID(name).name == name)
    }
}
