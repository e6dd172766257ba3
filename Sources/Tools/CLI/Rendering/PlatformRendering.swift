internal import BanderaClientProtocol
internal import BanderaReleases
internal import Flags

/// The uptime and the ranking of organizations, as tables.
enum PlatformRendering {
    /// The rows that `bandera overview` has for the cluster and for each region.
    static func rows(_ uptime: Uptime) -> [[String]] {
        let period =
            uptime.isPartial
            ? "since measuring began at \(uptime.cluster.since.rfc3339)" : "in 30 days"
        return [["CLUSTER UPTIME", "\(self.text(uptime.cluster)) \(period)"]]
            + uptime.regions.map { ["CURRENT IN \($0.region)", self.text($0.current)] }
    }

    static func document(_ response: RankOrganizationsResponse) -> Document {
        let used = { (count: UInt64, quota: UInt64) in
            quota == 0 ? "\(count)" : "\(count) / \(quota)"
        }
        let names = [
            "ORGANIZATION", "ROLLBACKS", "FAILED SCHEDULES", "OTHER ALERTS", "APPROVALS", "PAUSED",
            "FLAGS", "COMPANIES", "MEMORY", "DISK",
        ]
        let rows = response.organizations.map { row -> [String] in
            let open = row.open
            let counts = [
                open.rollbacks, open.failedSchedules, open.otherAlerts, open.approvals,
                open.pausedReleases,
            ]
            let sizes = [used(row.flags, row.flagQuota), used(row.companies, row.companyQuota)]
            let budgets = [row.budget?.memory.text ?? "", row.budget?.disk.text ?? ""]
            return [row.id] + counts.map { String($0) } + sizes + budgets
        }
        let summary =
            "Shown: \(rows.count) of \(response.matching). Needing attention: \(response.needingAttention)."
        let table = Table(names.map { .words($0) }, rows: rows)
        return Document(text: table.text + "\n\n" + summary, json: response)
    }

    private static func text(_ share: UptimeShare) -> String {
        guard share.downMilliseconds > 0 else { return "100 %" }
        let down =
            HoldText.text(milliseconds: share.downMilliseconds) ?? "\(share.downMilliseconds)ms"
        return "\(share.percent) % (\(down) down)"
    }
}
