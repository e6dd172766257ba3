internal import Advice
package import BanderaClientProtocol
internal import BanderaReleases
package import BanderaWire
internal import FlagStore
internal import Flags
package import Service

/// The organizations, ranked by the work that waits in them.
extension RankOrganizationsRequest: ServedRequest {
    package static let rowsMax: UInt32 = 1_000
    private static let usualRows = 50

    package func answer(
        in context: ServiceContext
    ) async throws(Status) -> RankOrganizationsResponse {
        guard self.limit <= Self.rowsMax else {
            throw Status(code: .invalidArgument, message: .rankingTooLong(Self.rowsMax))
        }
        let store = context.store
        let admission = context.node.admission
        return try await context.compute(for: "") { self.ranking(in: store, admission) }
    }

    private func ranking(
        in store: FlagStore,
        _ admission: GrowthAdmission
    ) -> RankOrganizationsResponse {
        let search = TextSearch(self.search)
        let environments = Dictionary(grouping: store.environments().map(\.id), by: \.organization)
        let rows = store.organizations.filter {
            search.matches([$0.id, $0.name, $0.branding.host])
        }
        .map {
            RankedOrganization(
                $0,
                environments[$0.id] ?? [],
                admission.budget(of: $0.id, in: store),
                in: store
            )
        }
        // Most organizations need nothing, and are in the order of their ids already.
        let urgent = rows.filter(\.open.needsAttention).sorted {
            $0.open.isMoreUrgent(than: $1.open)
        }
        let ranked = urgent + rows.filter { !$0.open.needsAttention }
        let count = self.limit == 0 ? Self.usualRows : Int(self.limit)
        return RankOrganizationsResponse(
            revision: store.applied,
            matching: UInt64(rows.count),
            needingAttention: UInt64(urgent.count),
            total: urgent.reduce(into: OpenWork.empty) { $0.add($1.open) },
            organizations: Array(ranked.dropFirst(Int(self.offset)).prefix(count))
        )
    }
}

extension RankedOrganization {
    fileprivate init(
        _ organization: Organization,
        _ environments: [EnvironmentID],
        _ budget: BudgetResponse,
        in store: FlagStore
    ) {
        let alerts = Dictionary(
            grouping: store.alerts(of: organization.id, includeAcknowledged: false),
            by: \.environment
        )
        var open = OpenWork.empty
        var flags = 0
        var worst = (work: OpenWork.empty, name: "")
        // A proposal can be about several environments.
        var proposals: Set<Revision> = []
        for id in environments {
            var work = OpenWork(
                alerts: alerts[id] ?? [],
                releases: store.releases(in: id, includeFinished: false) ?? []
            )
            for proposal in store.proposals(in: id, includeFinished: false) ?? []
            where proposals.insert(proposal.id).inserted {
                work.approvals += 1
            }
            if work.isMoreUrgent(than: worst.work) { worst = (work, id.environment) }
            open.add(work)
            flags += store.view(of: id)?.unarchivedCount ?? 0
        }
        self.init(
            id: organization.id,
            name: organization.name,
            open: open,
            environment: worst.name,
            flags: UInt64(flags),
            flagQuota: UInt64(organization.quotas.flags),
            companies: UInt64(store.size(of: organization.id).companies),
            companyQuota: UInt64(organization.quotas.companies),
            budget: budget
        )
        let quotas = [(self.flags, self.flagQuota), (self.companies, self.companyQuota)]
        let tight = quotas.count { OpenWork.isTight($0.0, of: $0.1) }
        self.open.tightQuotas = UInt64(
            tight + [budget.memory, budget.disk].count(where: \.isTight)
        )
    }
}

extension OpenWork {
    fileprivate static let empty = OpenWork(
        rollbacks: 0,
        failedSchedules: 0,
        otherAlerts: 0,
        tightQuotas: 0,
        approvals: 0,
        pausedReleases: 0
    )

    /// Counts unacknowledged alerts and unfinished releases.
    fileprivate init(alerts: [Alert], releases: [Release]) {
        self = .empty
        for alert in alerts {
            if alert.isAboutSchedule {
                self.failedSchedules += 1
            } else if alert.kind.isRollback {
                self.rollbacks += 1
            } else {
                self.otherAlerts += 1
            }
        }
        for release in releases {
            if release.state == .paused {
                self.pausedReleases += 1
            } else if release.gate(evaluations: 0).approvalsMissing > 0 {
                self.approvals += 1
            }
        }
    }

    /// Whether 90 % of a quota are used; 0 is no quota.
    package static func isTight(_ used: UInt64, of quota: UInt64) -> Bool {
        quota > 0 && used * 10 >= quota * 9
    }

    fileprivate var needsAttention: Bool { self != OpenWork.empty }

    /// The most urgent kind first.
    private var counts: [UInt64] {
        [
            self.rollbacks, self.failedSchedules, self.otherAlerts, self.tightQuotas,
            self.approvals,
            self.pausedReleases,
        ]
    }

    fileprivate func isMoreUrgent(than other: OpenWork) -> Bool {
        other.counts.lexicographicallyPrecedes(self.counts)
    }

    fileprivate mutating func add(_ other: OpenWork) {
        self.rollbacks += other.rollbacks
        self.failedSchedules += other.failedSchedules
        self.otherAlerts += other.otherAlerts
        self.tightQuotas += other.tightQuotas
        self.approvals += other.approvals
        self.pausedReleases += other.pausedReleases
    }
}
