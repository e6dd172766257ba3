import BanderaReleases
import FlagStore
import Flags
import Testing

/// A person can be taken out of an organization's records.
@Suite struct ErasureTests {
    @Test func aFormerMembersNameIsNowhere() throws {
        let (name, actor) = ("ana@acme.example", "member/acme/ana@acme.example")
        var log = Log.prepared(isCurrent: true)
        let erase = Command.tenancy(TenancyCommand(kind: .erasePerson("acme", name)))
        log.apply(.putMember(TeamMember(organization: "acme", name: name, role: .releaseManager)))
        let key = FlagKey("checkout")
        let definition = FlagDefinition(
            key: key,
            enabled: true,
            status: .active,
            labels: FlagLabels(owner: name)
        )
        log.apply(.createFlag(Log.production, definition), actor: actor)
        log.apply(.putSegment(Log.production, SegmentDefinition(key: "beta")), actor: actor)
        let steps = [ReleaseStep(rollout: .all, approvals: 1)]
        log.apply(.startRelease(Log.production, key, ReleasePlan(steps: steps)), actor: actor)
        log.apply(.emergencyRollback(Log.production, key), actor: actor, reason: "ask \(name)")
        let hash = String(repeating: "ef", count: 32)
        let token = AccessToken(
            id: "t",
            organization: "acme",
            role: .viewer,
            member: name,
            sha256: hash
        )
        log.apply(.createToken(token), actor: actor)
        #expect(log.apply(erase).refusal == .illegalTransition)
        log.apply(.removeMember("acme", name))
        let revision = log.flag("checkout")?.revision
        let erased = log.apply(erase)
        #expect(erased.refusal == nil && erased.changes.isEmpty)
        #expect(!"\(erased.rows)".contains(name))
        var contents = log.store.contents()
        contents.sessions = []
        #expect(!"\(contents)".contains(name))
        #expect(log.flag("checkout")?.revision == revision)
        #expect(log.flag("checkout")?.updatedBy == "member/acme/erased-\(log.store.applied)")
    }
}
