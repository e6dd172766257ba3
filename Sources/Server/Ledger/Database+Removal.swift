internal import FlagStore
internal import Flags
internal import SQLite

extension LastRemoval: StoredObject {
    static let table = "last_removals"
    static let columns = ["organization", "environment"]
    static let keyCount = 2

    var values: [DatabaseValue] {
        [self.environment.organization.databaseValue, self.environment.environment.databaseValue]
    }
}

/// What goes with an environment or an organization.
extension Database {
    private static let inEnvironments = [
        "feature_flags", "segments", "releases", "alerts", "proposals", "usage_totals",
        "code_scans",
    ]
    private static let inOrganizations = [
        "environments", "plans", "companies", "members", "tokens", "write_windows",
        "release_history", "history_heads", "erased_rows", "history_cuts", "pruned_flags",
    ]

    /// Removes an environment with everything in it, but for its history.
    func removeAll(in id: EnvironmentID) throws {
        for table in Self.inEnvironments {
            try self.execute(
                sql: "DELETE FROM \(table) WHERE organization = ? AND environment = ?",
                arguments: [id.organization, id.environment]
            )
        }
        try self.removeUsage(
            where: "organization = ? AND environment = ?",
            [id.organization, id.environment]
        )
        try self.removeExperiments(
            where: "organization = ? AND environment = ?",
            [id.organization, id.environment]
        )
        if try LedgerSchema.has(FormatLevel.events, self) {
            try self.remove(UncountedEvents.self, [id.organization, id.environment])
            try self.remove(LastRemoval.self, [id.organization, id.environment])
            try self.removeChangeSets(
                where: "organization = ? AND home = ?",
                [id.organization, id.environment]
            )
        }
        try self.remove(Flags.Environment.self, [id.organization, id.environment])
    }

    /// Removes an organization with everything that it has.
    ///
    /// Not the counted calls: they are the platform's records, and end by themselves.
    func removeAll(of id: String) throws {
        let hasEvents = try LedgerSchema.has(FormatLevel.events, self)
        let ofEvents = hasEvents ? ["event_batches", "uncounted_events", "last_removals"] : []
        if hasEvents { try self.removeChangeSets(where: "organization = ?", [id]) }
        for table in Self.inEnvironments + Self.inOrganizations + ofEvents {
            try self.execute(sql: "DELETE FROM \(table) WHERE organization = ?", arguments: [id])
        }
        try self.removeUsage(where: "organization = ?", [id])
        try self.removeExperiments(where: "organization = ?", [id])
        try self.remove(Organization.self, [id])
    }
}
