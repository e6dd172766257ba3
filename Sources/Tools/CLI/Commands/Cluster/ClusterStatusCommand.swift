internal import Administration
internal import ArgumentParser
internal import BanderaClient

/// The command `bandera cluster status`.
struct ClusterStatusCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "status",
        abstract:
            "Show the role, term, commit index, applied index, health and version of every node.",
        discussion:
            "JSON fields: cluster, leader, answered_by, time, replicated_time, nodes (id, name, "
            + "region, zone, role, term, commit, applied, health, condition, client_address, "
            + "peer_address, last_heard_ms, heard, clock_ahead_ms, snapshot_bytes, "
            + "snapshot_received_bytes, timing, version, format_level_max), "
            + "links (first, second, state, round_trip_us), "
            + "backups (configured, interval_ms, newest_at, age_ms, overdue, failing_nodes), drill, "
            + "findings (check, status, message), format_level, finalizes_at, certificates (node, "
            + "not_after, expires_soon), disks (node, log_bytes, records_bytes, free_bytes).\n\n"
            + "Below the table are broken links, round trips, the timing of each node and the format level. "
            + "Operators see the age of the newest backup, the disk use of each node, and "
            + "a warning for each certificate that expires within 30 days.\n\n"
            + "Health is healthy, lagging, unreachable or unknown. Condition is the cause if it is "
            + "known: 'disk full' or 'no leader'. Heard is false if the node that answered has "
            + "never received a message from that node; last_heard_ms is then "
            + "18446744073709551615."
    )

    @OptionGroup var watch: WatchOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        try await self.watch.show(
            self.connection,
            doing: Texts.cannot("show", "the cluster's status"),
            about: .node
        ) { session in
            await session.document(try await session.client.status())
        }
    }
}
