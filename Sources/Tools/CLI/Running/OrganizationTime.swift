internal import Administration
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags
internal import Node
internal import TimeZones

/// The time zones in which dates are read and shown.
enum OrganizationTime {
    private static let folder = TimeZoneRules.systemFolder

    /// The time zone of the organization that a command is about.
    ///
    /// The cluster is asked only if one of `texts` is a date without an offset.
    static func zone(
        for texts: [String?],
        of organization: OrganizationOption? = nil,
        _ connection: ConnectionOptions
    ) async throws -> TimeZoneRules {
        let dates = texts.compactMap { $0 }.filter {
            (try? WrittenTime(parsing: $0))?.needsZone == true
        }
        guard !dates.isEmpty else { return .utc }
        var zone = TimeZoneRules.utc
        try await ClusterSession.run(connection, doing: "cannot read the time zone") { session in
            let owner = organization?.organization ?? session.settings.environment?.organization
            if let owner { zone = try await Self.zone(of: owner, in: session) }
            for date in dates {
                let moment = try WrittenTime(parsing: date).moment(in: zone)
                StandardStreams.error("\(date) means \(zone.rfc3339(moment)) (\(zone.name))\n")
            }
        }
        return zone
    }

    /// The time zone of an organization; UTC if it has none, or the caller cannot learn it.
    static func zone(
        of organization: String,
        in session: ClusterSession
    ) async throws -> TimeZoneRules {
        try await Self.knownZone(of: organization, in: session) ?? .utc
    }

    /// The time zone of an organization; `nil` if the caller cannot learn it.
    static func knownZone(
        of organization: String,
        in session: ClusterSession
    ) async throws -> TimeZoneRules? {
        let caller = try await session.client.whoAmI()
        var name = caller.timeZone
        if name.isEmpty || caller.authority.organization != organization {
            guard caller.authority.permits(.readTenancy, organization: organization) else {
                return nil
            }
            let found = try await session.client.tenancy(organization: organization).organizations
            name = found.first { $0.id == organization }?.timeZone ?? ""
        }
        return name.isEmpty || name == "UTC" ? .utc : try Self.named(name)
    }

    /// The time zone with this name, in any letter case.
    static func named(_ name: String) throws(CommandFailure) -> TimeZoneRules {
        guard Files.exist("\(Self.folder)/UTC") else {
            throw CommandFailure(
                .failed,
                "this machine has no time zones: \(Self.folder) is empty",
                next: "install the package tzdata, or write dates with an offset, such as "
                    + "2026-12-24T00:00:00-06:00"
            )
        }
        let known = try Self.names()
        let spelled = known.first { $0.lowercased() == name.lowercased() } ?? name
        if let rules = SystemTimeZones.named(spelled) { return rules }
        let word = name.lowercased().split(separator: "/").last.map(String.init) ?? ""
        let similar = known.filter { !word.isEmpty && $0.lowercased().contains(word) }.prefix(5)
        throw .usage(
            "unknown time zone '\(name)'",
            next: similar.isEmpty
                ? "use a name such as America/Mexico_City, from \(Self.folder)/tzdata.zi"
                : "similar names: \(similar.joined(separator: ", "))"
        )
    }

    /// The places of the database: the third column of its table.
    private static func names() throws(CommandFailure) -> [String] {
        let table = try Files.read("\(Self.folder)/zone.tab") ?? []
        return String(decoding: table, as: UTF8.self).split(separator: "\n")
            .filter { !$0.hasPrefix("#") }
            .compactMap { line in
                let columns = line.split(separator: "\t")
                return columns.count > 2 ? String(columns[2]) : nil
            }
    }
}
