internal import BanderaChecksum
internal import BanderaClientProtocol
internal import BanderaCrypto
package import FlagStore
package import Flags

/// The events of an environment since it began to keep them, and their settings.
///
/// Rows carry the random ID of their stream, so a later environment or cluster of the same name never reads them.
package struct KeptStream: Sendable {
    private static let hashPrefix = "hmac:"

    package let id: UInt64
    package let environment: EnvironmentID
    package var days: UInt32
    /// The least role that may list and export the events.
    package var readers = Role.viewer
    /// When the environment began to keep events.
    package let since: Timestamp
    /// The last change of the settings.
    package private(set) var revision = Revision.zero
    /// The key of the hashes of user IDs; empty if they are stored as they are.
    private let key: String

    /// Begins a stream.
    package init(in environment: EnvironmentID, days: UInt32, hashesUsers: Bool, now: Timestamp) {
        // JSON holds numbers of up to 53 bits exactly.
        self.id = UInt64.random(in: 1..<1 << 53)
        (self.environment, self.days, self.since) = (environment, days, now)
        self.key =
            hashesUsers
            ? (0..<4).map { _ in String(UInt64.random(in: 0...(.max)), radix: 36) }.joined() : ""
    }

    fileprivate init?(_ resource: Resource) {
        guard let content = try? DocumentReader(opening: resource.content, "settings"),
            let hidden = try? DocumentReader(opening: resource.unrecorded, "settings"),
            let days: UInt32 = try? content.whole("days"),
            let id: UInt64 = try? hidden.whole("stream"),
            let since: Int64 = try? hidden.whole("since"),
            let key = try? hidden.text("key", default: "")
        else { return nil }
        (self.id, self.days, self.key, self.revision) = (id, days, key, resource.revision)
        self.since = Timestamp(milliseconds: since)
        self.readers = (try? content.choice("readers")) ?? .viewer
        self.environment = EnvironmentID(
            organization: resource.organization,
            environment: resource.name
        )
    }

    package var hashesUsers: Bool { !self.key.isEmpty }

    /// The settings as the cluster replicates them.
    package var resource: Resource {
        Resource(
            kind: EventKind.settings,
            name: self.environment.environment,
            content: .document([
                "days": .number(Double(self.days)), "hash_users": .bool(self.hashesUsers),
                "readers": self.readers == .viewer ? .null : .string(self.readers.rawValue),
            ]),
            unrecorded: .document([
                "stream": .number(Double(self.id)),
                "since": .number(Double(self.since.milliseconds)),
                "key": .string(self.key),
            ]),
            revision: self.revision
        )
    }

    /// The time of the oldest events that are still kept.
    package func oldest(at now: Timestamp) -> Timestamp {
        now.advanced(by: -Int64(self.days) * EventLimits.day)
    }

    /// A targeting key as it is stored.
    package func stored(user: String) -> String {
        guard self.hashesUsers, !user.isEmpty else { return user }
        let code = SHA256.hmac(Array(user.utf8), key: Array(self.key.utf8))
        return Self.hashPrefix + code.prefix(16).hexadecimal
    }

    /// The stored form of a user that a person names: by the targeting key, or by a hash from a list.
    package func stored(named user: String) -> String {
        self.hashesUsers && user.hasPrefix(Self.hashPrefix)
            ? user.storable : self.stored(user: user.storable)
    }

    /// The number by which a stored user is grouped, sharded and erased.
    func hash(ofStored user: String) -> Int64 { Self.hash(ofStored: user, in: self.id) }

    static func hash(ofStored user: String, in stream: UInt64) -> Int64 {
        user.withBytes { Self.hash(ofStored: $0, in: stream) }
    }

    static func hash(ofStored user: Span<UInt8>, in stream: UInt64) -> Int64 {
        Int64(bitPattern: XXH64.hash(user, seed: stream))
    }

    /// The resource that erases the events that users and companies had until `now`; it has only hashes of the users.
    package func erasure(of users: [String], companies: [String] = [], now: Timestamp) -> Resource {
        let hashes = users.map {
            Value.string("\(self.hash(ofStored: self.stored(named: $0)))")
        }
        return Resource(
            kind: EventKind.erasure,
            name:
                "\(self.environment.environment)/\(String(UInt64.random(in: 0...(.max)), radix: 36))",
            unrecorded: .document([
                "stream": .number(Double(self.id)), "time": .number(Double(now.milliseconds)),
                "hashes": .array(hashes),
                "companies": companies.isEmpty
                    ? .null : .array(companies.map { .string($0.storable) }),
            ])
        )
    }
}

extension FlagStore {
    /// The streams of an organization's environments.
    package func keptStreams(of organization: String) -> [KeptStream] {
        self.resources(EventKind.settings, of: organization).compactMap(KeptStream.init)
    }

    /// The stream of an environment; `nil` if it keeps no events.
    package func keptStream(in environment: EnvironmentID) -> KeptStream? {
        self.resource(EventKind.settings, environment.environment, of: environment.organization)
            .flatMap(KeptStream.init)
    }
}
