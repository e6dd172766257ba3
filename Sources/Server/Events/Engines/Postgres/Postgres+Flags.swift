package import BanderaClientProtocol
package import Flags

/// The copies of flags and their history, for joins with events.
///
/// They omit people and targeting, which only the cluster can erase.
extension Postgres {
    /// The ID of the last row of a stream's history; 0 if it has none.
    package func lastHistoryRow(of stream: KeptStream) throws(EventError) -> UInt64 {
        var last: UInt64 = 0
        try self.select(
            "SELECT coalesce(max(id), 0) FROM release_history WHERE stream = \(stream.id)"
        ) { last = UInt64($0[0]) ?? 0 }
        return last
    }

    /// Adds rows of the history, and replaces the flags by those of `revision`, unless it has later ones.
    package func copy(
        _ flags: [Flag],
        at revision: Revision,
        history: [AuditRow],
        of stream: KeptStream
    ) throws(EventError) {
        let head = [
            "\(stream.id)", stream.environment.organization, stream.environment.environment,
        ]
        let flagRows = flags.map {
            head + [
                $0.key.rawValue, $0.name, $0.status.rawValue, "\($0.enabled)", "\($0.isArchived)",
                "\($0.rollout.percent)", "\($0.revision)", $0.updatedAt.rfc3339,
            ]
        }
        let historyRows = history.map {
            head + [
                "\($0.id)", $0.subject, "\($0.revision)", $0.action, Self.state($0.before),
                Self.state($0.after), $0.time.rfc3339,
            ]
        }
        let values = "name, status, enabled, archived, rollout_percentage, revision, updated_at"
        try self.execute(
            Self.copy("*", of: "feature_flags") + Self.copy("*", of: "release_history") + """
                SELECT pg_advisory_xact_lock(\(stream.id));
                INSERT INTO release_history TABLE new_release_history ON CONFLICT DO NOTHING;
                INSERT INTO feature_flags TABLE new_feature_flags ON CONFLICT (stream, key) DO UPDATE
                    SET (\(values)) = (SELECT \(values) FROM (SELECT excluded.*) AS new)
                    WHERE feature_flags.revision < excluded.revision;
                DELETE FROM feature_flags AS old WHERE stream = \(stream.id) AND revision <= \(revision)
                    AND NOT EXISTS (SELECT FROM new_feature_flags WHERE key = old.key)
                """,
            inputs: [TabSeparatedText(flagRows).bytes, TabSeparatedText(historyRows).bytes]
        )
    }

    private static func state(_ json: String) -> String {
        let bounds = JSONReader.Bounds(bytesMax: json.utf8.count + 1)
        guard case .object(let fields)? = try? JSONReader.context(Array(json.utf8), within: bounds)
        else { return "null" }
        return Value.object(
            fields.filter {
                ["enabled", "status", "archived", "rollout_percentage"].contains($0.name)
            }
        ).json
    }
}
