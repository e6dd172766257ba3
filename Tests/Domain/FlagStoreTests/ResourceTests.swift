import FlagStore
import Flags
import Testing

@Suite struct ResourceTests {
    private static func plan(
        _ name: String,
        revision: Revision = .zero,
        member: String = ""
    ) -> Resource {
        Resource(
            kind: "release_plan",
            name: name,
            member: member,
            content: .string("steps"),
            unrecorded: .string("secret"),
            revision: revision
        )
    }

    private static func put(_ resources: Resource..., permission: String = "release") -> Command {
        let change = ResourceChange(
            organization: "acme",
            edits: resources.map { ResourceEdit(resource: $0) },
            permission: permission,
            isRecorded: true
        )
        return .tenancy(TenancyCommand(kind: .changeResources(change)))
    }

    @Test func editsAreMadeTogetherAndOnlyOnTheRevisionThatTheyName() {
        var log = Log.prepared(isCurrent: true)
        let first = log.apply(Self.put(Self.plan("a")))
        #expect(
            first.rows.map(\.kindName) == ["release_plan"]
                && first.rows.first?.after == .string("steps")
        )
        #expect(log.apply(Self.put(Self.plan("b"), Self.plan("a"))).refusal == .stale)
        #expect(log.store.resources("release_plan", of: "acme").map(\.name) == ["a"])
        #expect(
            log.apply(Self.put(Self.plan("b"), Self.plan("a", revision: first.answer))).refusal
                == nil
        )
        #expect(FlagStore(restoring: log.store.contents()).stateHash() == log.store.stateHash())
    }

    @Test func theAuthorNeedsThePermissionInTheOrganization() {
        var log = Log.prepared(isCurrent: true)
        for (role, organization) in [(Role.developer, "acme"), (.organizationAdmin, "globex")] {
            let authority = Authority(role: role, organization: organization)
            #expect(log.apply(Self.put(Self.plan("a")), as: authority).refusal == .permissionDenied)
        }
        let admin = Authority(role: .organizationAdmin, organization: "acme")
        #expect(
            log.apply(Self.put(Self.plan("a"), permission: ""), as: admin).refusal
                == .permissionDenied
        )
        #expect(log.apply(Self.put(Self.plan("a")), as: admin).refusal == nil)
    }

    @Test func aResourceGoesWithItsMemberOrItsOrganization() {
        var log = Log.prepared(isCurrent: true)
        #expect(log.apply(Self.put(Self.plan("own", member: "eva"))).refusal == .notFound)
        log.apply(.putMember(TeamMember(organization: "acme", name: "eva", role: .viewer)))
        let made = log.apply(Self.put(Self.plan("own", member: "eva"), Self.plan("shared")))
        #expect(made.rows.map(\.subject) == ["eva", "shared"])
        log.apply(.removeMember("acme", "eva"))
        #expect(log.store.resources("release_plan", of: "acme").map(\.name) == ["shared"])
        log.apply(.tenancy(TenancyCommand(kind: .removeOrganization("acme"))))
        #expect(log.store.organizations(withResources: "release_plan").isEmpty)
    }

    @Test(arguments: ["ñ", String(repeating: "x", count: FlagStoreLimits.resourceBytesMax)])
    func aNameBeyondTheLimitsIsRefused(name: String) {
        var log = Log.prepared(isCurrent: true)
        #expect(log.apply(Self.put(Self.plan(name))).refusal != nil)
    }
}
