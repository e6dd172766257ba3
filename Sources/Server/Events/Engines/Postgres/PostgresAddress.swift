internal import Flags
internal import WebClient

/// A connection string as providers print it, with the TLS that the settings demand.
package struct PostgresAddress: Sendable {
    /// Parameters of other clients, such as Prisma's pool, which mean nothing to the server.
    private static let ignored: Set<Substring> = [
        "pgbouncer", "supa", "connection_limit", "pool_timeout", "pool_mode", "prepareThreshold",
        "uselibpqcompat",
    ]
    private static let systemAuthorities = "/etc/ssl/certs/ca-certificates.crt"

    /// Those of libpq.
    package private(set) var parameters: [String: String]
    /// The schema that the string names.
    package private(set) var schema: String?
    /// The `sslmode` of the string, if a stricter one applies.
    private var overruled: String?
    /// Whether the string turns TLS off for another machine, without `allow_plaintext`.
    package private(set) var isUnprotected = false

    /// Whether a text is meant for PostgreSQL.
    static func recognizes(_ text: String) -> Bool {
        ["postgres://", "postgresql://", "jdbc:postgresql://"].contains(where: text.hasPrefix)
            || text.split(separator: " ").contains { $0.hasPrefix("host=") }
    }

    init(_ text: String, _ access: EventSettings.Access) throws(FlagsError) {
        var (text, schema) = (String(text.trimmingPrefix("jdbc:")), String?.none)
        // libpq takes a question mark in a password as it is.
        let user = text.drop { $0 != "/" }.dropFirst(2).prefix { $0 != "/" }.firstIndex(of: "@")
        if text.hasPrefix("postgres"),
            let mark = text[(user ?? text.startIndex)...].firstIndex(of: "?")
        {
            var known: [Substring] = []
            for pair in text[mark...].dropFirst().split(separator: "&") {
                let name = pair.prefix { $0 != "=" }
                if name == "schema" {
                    schema = String(pair.dropFirst(name.count + 1))
                } else if PostgresConnection.parameters(in: "postgres://?\(pair)") != nil {
                    known.append(pair)
                } else if !Self.ignored.contains(name) {
                    throw EventSettings.invalid(
                        "engine has the parameter \(TextRules.quoted(String(name))), which PostgreSQL's client cannot read: remove it"
                    )
                }
            }
            text = text[...mark] + known.joined(separator: "&")
        }
        guard let given = PostgresConnection.parameters(in: text) else {
            throw EventSettings.invalid(
                "engine is not a URL of PostgreSQL, such as postgresql://user@host/database"
            )
        }
        guard schema?.isSQLName != false else {
            throw EventSettings.invalid(
                "the schema in engine must consist of letters, digits and _"
            )
        }
        let defaults = [
            "connect_timeout": "10", "tcp_user_timeout": "\(EventLimits.statementSeconds * 1_000)",
            "keepalives_idle": "30", "application_name": "bandera",
        ]
        let fixed = ["client_encoding": "UTF8", "user": access.user, "password": access.password]
        self.schema = schema?.lowercased()
        self.parameters = defaults.merging(given) { $1 }.merging(fixed.compactMapValues(\.self)) {
            $1
        }
        self.secure(access)
    }

    /// Any mode but `verify-full` would send the password and personal data to any server that answers.
    private mutating func secure(_ access: EventSettings.Access) {
        let hosts = (self.parameters["hostaddr"] ?? self.parameters["host"] ?? "").split(
            separator: ",",
            omittingEmptySubsequences: false
        )
        let isNear = hosts.allSatisfy {
            $0.hasPrefix("/") || $0 == "::1" || RemoteURL("http://\($0)") != nil
        }
        let given = self.parameters["sslmode"]
        let hasAuthority = access.authorityPath != nil
        if access.allowsPlaintext || isNear && !hasAuthority {
            self.parameters["sslmode"] = given ?? (hasAuthority ? "verify-full" : "prefer")
        } else if given == "disable", !hasAuthority {
            // Nobody takes that for protection, and earlier releases have obeyed it.
            self.isUnprotected = true
        } else if given != "verify-ca"
            || !hasAuthority && [nil, "system"].contains(self.parameters["sslrootcert"])
        {
            // Some providers give each server its own authority instead of a name, so `verify-ca` with one stays.
            self.parameters["sslmode"] = "verify-full"
            if given != "verify-full" { self.overruled = given }
        }
        if let path = access.authorityPath {
            self.parameters["sslrootcert"] = path
        } else if self.parameters["sslmode"]?.hasPrefix("verify") == true,
            [nil, "system"].contains(self.parameters["sslrootcert"])
        {
            self.parameters["sslrootcert"] = Self.systemAuthorities
        }
    }

    func connect() throws(EventError) -> PostgresConnection {
        do { return try PostgresConnection(self.parameters.map { ($0, $1) }) } catch {
            guard let mode = self.overruled,
                ["SSL", "certificate"].contains(where: { error.message.contains($0) })
            else { throw error }
            throw EventError(
                "\(error.message); the certificate is verified despite sslmode=\(mode): set events.ca, or allow_plaintext"
            )
        }
    }
}

extension String {
    /// Whether SQL takes it without quotes.
    var isSQLName: Bool {
        self.first?.isNumber == false
            && self.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "_") }
    }
}
