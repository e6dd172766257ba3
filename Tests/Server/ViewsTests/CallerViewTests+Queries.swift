import Accounts
import Advice
import BanderaClientProtocol
import BanderaReleases
import BanderaWire
import Changes
import FlagStore
import Flags
import Service
import Views

/// The table of all queries of a view.
extension CallerViewTests {
    typealias Query = (CallerView, EnvironmentID) -> Bool

    /// Whether each query finds something, by the permission that it requires.
    var queries: [(name: String, right: AccessAction, finds: Query)] {
        [
            ("environment", .readFlags, { $0.hasEnvironment($1) }),
            (
                "environments", .readFlags,
                { $0.environments(of: $1.organization).map(\.id).contains($1) }
            ),
            ("view", .readFlags, { $0.view(of: $1) != nil }),
            ("flag", .readFlags, { $0.flag($1, Self.key) != nil }),
            ("segment", .readFlags, { $0.segment($1, "beta") != nil }),
            ("segments", .readFlags, { !$0.segments(in: $1).isEmpty }),
            ("releases", .readReleases, { !$0.releases(in: $1).isEmpty }),
            ("release plans", .readReleases, { !$0.releasePlans(in: $1).isEmpty }),
            ("alerts", .readReleases, { !$0.alerts(in: $1, includeAcknowledged: true).isEmpty }),
            ("alert", .readReleases, { $0.alert(self.alerts[$1] ?? .zero) != nil }),
            ("change sets", .readReleases, { !$0.changeSets(in: $1).isEmpty }),
            (
                "sets of a flag", .readReleases,
                { !$0.changeSets(changing: Self.live, in: $1).isEmpty }
            ),
            ("change set", .readReleases, { $0.changeSet(self.sets[$1] ?? .zero, in: $1) != nil }),
            (
                "preview", .readReleases,
                {
                    $0.plan(ofSet: self.sets[$1] ?? .zero, in: $1, parts: 0..<9)?.previews(
                        seenFrom: $1
                    ).isEmpty == false
                }
            ),
            (
                "approvals needed", .readReleases,
                { self.proposal(in: $1).map($0.approvalsNeeded) == 2 }
            ),
            ("settings", .readReleases, { self.proposal(in: $1).map($0.settings)?.count == 1 }),
            (
                "approvers", .readReleases,
                { $0.approvers(in: [$1]) != nil && $0.hasEnvironment($1) }
            ),
            (
                "objects of a set", .readReleases,
                { !$0.objects(of: self.sets[$1] ?? .zero, in: $1).isEmpty }
            ),
            ("can approve", .release, { self.proposal(in: $1).map($0.canApprove) == true }),
            ("reach", .readFlags, self.estimatesReach),
            (
                "reach change", .readFlags,
                { $0.reachChange(of: Self.live, in: $1, until: $0) != nil }
            ),
            ("serving", .readFlags, { !$0.serving(of: [Self.live], in: $1).isEmpty }),
            ("reached flags", .readFlags, Self.reachesFlags),
            ("plans", .readTenancy, { !$0.plans(of: $1.organization).isEmpty }),
            ("company", .readTenancy, { $0.company("c1", of: $1.organization) != nil }),
            ("companies", .readTenancy, Self.visitsCompanies),
            (
                "flag names", .readFlags,
                { !$0.names(in: $1, language: .english).suggestions(.flag, for: "CHECK").isEmpty }
            ),
            (
                "company names", .readTenancy,
                { !$0.names(in: $1, language: .english).suggestions(.company, for: "c").isEmpty }
            ),
            ("size", .readTenancy, { $0.size(of: $1.organization).companies > 0 }),
            ("overview", .readTenancy, { $0.overview(of: $1.organization)?.companies == 1 }),
            ("quotas", .readTenancy, { $0.organization($1.organization)?.quotas.flags == 100 }),
            ("members", .readAccess, { !$0.members(of: $1.organization).isEmpty }),
            ("member", .readAccess, { $0.member("ana", of: $1.organization) != nil }),
            (
                "accounts", .readAccess,
                {
                    $0.accounts(
                        of: [TeamMember(organization: $1.organization, name: "ana", role: .viewer)]
                    ).count == 1
                }
            ),
            ("member count", .readAccess, { $0.size(of: $1.organization).members > 0 }),
            ("tokens", .readAccess, { !$0.tokens(of: $1.organization).isEmpty }),
        ]
    }

    private static func visitsCompanies(_ view: CallerView, _ id: EnvironmentID) -> Bool {
        var count = 0
        view.visitCompanies(of: id.organization) { _ in count += 1 }
        return count > 0
    }

    private static func reachesFlags(_ view: CallerView, _ id: EnvironmentID) -> Bool {
        let preview = WritePreview(
            kind: "flag",
            subject: Self.live.rawValue,
            before: .null,
            after: .null
        )
        return !view.flags(reachedBy: [preview], in: id).isEmpty
    }

    private func estimatesReach(_ view: CallerView, _ id: EnvironmentID) -> Bool {
        guard let flag = self.store.flag(id, Self.live)?.flag else { return false }
        return view.reach(of: flag, in: id).served.users > 0
    }

    func proposal(in id: EnvironmentID) -> Proposal? {
        self.store.proposals(in: id, includeFinished: false)?.first
    }

    /// Requires two approvals, and proposes to turn a flag off and to rename the environment.
}
