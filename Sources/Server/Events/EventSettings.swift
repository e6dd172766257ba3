package import Flags
internal import WebClient

/// The member `events` of a node's configuration.
package struct EventSettings: Sendable {
    /// Its members.
    package static let names = [
        "bytes_max", "organization_bytes_max", "organization_events_per_day", "engine", "user",
        "password_file",
        "ca", "allow_plaintext", "cluster", "servers",
    ]

    package private(set) var quotas = EventQuotas()
    /// `nil` keeps the events on the nodes.
    package var engine: (any EventEngine)?

    /// The defaults.
    package init() {}

    /// Reads the settings; the functions read a secret, and check a file of authorities.
    package init(
        _ reader: DocumentReader,
        secret: (String) throws(FlagsError) -> String,
        authority: (String) throws(FlagsError) -> String
    ) throws(FlagsError) {
        func limit(_ name: String, _ standard: Int64) throws(FlagsError) -> Int64 {
            let value = try reader.whole(name, default: standard)
            guard value > 0 else { throw Self.invalid("\(name) must be above 0") }
            return value
        }
        self.quotas.bytes = try limit("bytes_max", self.quotas.bytes)
        self.quotas.organizationBytes = try limit(
            "organization_bytes_max",
            max(1, self.quotas.bytes / 2)
        )
        self.quotas.organizationEventsPerDay = try limit(
            "organization_events_per_day",
            self.quotas.organizationEventsPerDay
        )
        let url = try reader.text("engine", default: "")
        let isPostgres = PostgresAddress.recognizes(url)
        let unused =
            url.isEmpty
            ? Array(Self.names.drop { $0 != "user" }) : isPostgres ? ["cluster", "servers"] : []
        if let name = unused.first(where: reader.has) {
            throw Self.invalid(
                "\(name) has no effect \(url.isEmpty ? "without engine" : "with PostgreSQL")"
            )
        }
        guard !url.isEmpty else { return }
        let access = Access(
            user: try reader.textIfAny("user"),
            password: try reader.textIfAny("password_file").map(secret),
            authorityPath: try reader.textIfAny("ca").map(authority),
            allowsPlaintext: try reader.bool("allow_plaintext", default: false)
        )
        self.engine =
            isPostgres
            ? Postgres(try PostgresAddress(url, access)) : try Self.clickHouse(url, access, reader)
    }

    /// The kind of the storage.
    package var storage: SQLDialect { self.engine?.dialect ?? .sqlite }

    struct Access {
        let user: String?
        let password: String?
        let authorityPath: String?
        let allowsPlaintext: Bool
    }

    static func invalid(_ problem: String) -> FlagsError {
        FlagsError(.invalidDocument, "events: \(problem)")
    }

    private static func clickHouse(
        _ url: String,
        _ access: Access,
        _ reader: DocumentReader
    ) throws(FlagsError) -> ClickHouse {
        func split(_ url: String) throws(FlagsError) -> (server: String, database: String) {
            let parts = url.split(separator: "/", maxSplits: 2)
            let server = parts.prefix(2).joined(separator: "//")
            guard RemoteURL(server, allowsPlaintext: true)?.isOrigin == true else {
                throw Self.invalid(
                    "engine and servers must look like https://host:8443/database for ClickHouse, with the user in user and password_file, or like postgresql://user@host/database"
                )
            }
            guard RemoteURL(server, allowsPlaintext: access.allowsPlaintext) != nil else {
                throw Self.invalid(
                    "\(server) would get events without TLS: use https, or set allow_plaintext"
                )
            }
            return (server, parts.count > 2 ? String(parts[2]) : "default")
        }
        let (entry, database) = try split(url)
        let cluster = try reader.textIfAny("cluster")
        let servers = try reader.texts("servers").map { url throws(FlagsError) in
            try split(url).server
        }
        guard (cluster == nil) == servers.isEmpty else {
            throw Self.invalid(
                "set both cluster and servers for several servers of ClickHouse, and neither for one"
            )
        }
        for name in [cluster, access.user].compactMap(\.self) {
            try TextRules.checkName(
                name,
                .verbatim("events: cluster or user"),
                .member,
                bytesMax: 128
            )
        }
        guard database.isSQLName else {
            throw Self.invalid("the database in engine must consist of letters, digits and _")
        }
        let headers = [
            ("X-ClickHouse-User", access.user ?? "default"), ("X-ClickHouse-Key", access.password),
        ]
        func server(_ url: String) -> ClickHouseServer {
            ClickHouseServer(
                url: url,
                headers: headers.compactMap { name, value in value.map { (name, $0) } },
                authorityPath: access.authorityPath
            )
        }
        return ClickHouse(
            entry: server(entry),
            listed: Set(servers).sorted().map(server),
            cluster: cluster,
            database: database
        )
    }
}
