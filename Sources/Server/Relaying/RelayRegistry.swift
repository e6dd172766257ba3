package import BanderaClientProtocol
internal import BanderaCrypto
internal import BanderaWire
package import FlagStore
package import Flags
package import Service
internal import Synchronization

/// The relays that announce themselves to this node or relay; all its loops share it.
///
/// A node replicates them as resources, so that every node can list them.
package final class RelayRegistry: Sendable {
    private struct Entry {
        var status: RelayStatus
        var heardAt: Timestamp
        var olderClients: [RelayClients] = []
    }

    /// By organization and `RelayStatus.key`.
    private let entries = Mutex<[String: [String: Entry]]>([:])
    /// The older clients of this process, with those of its relays.
    package let levels = ClientLevels()
    package let mailbox = RelayMailbox()

    package init() {}

    /// Takes an announcement.
    ///
    /// - Parameters:
    ///   - isCertified: whether the caller has a relay certificate; others cannot vouch for any relay.
    ///   - own: the ID of this node or relay.
    package func heard(
        _ request: RelaySyncRequest,
        isCertified: Bool,
        by own: UInt64,
        now: Timestamp
    ) {
        let environment = request.environment
        self.entries.withLock { all in
            var entries = all.removeValue(forKey: environment.organization) ?? [:]
            defer { all[environment.organization] = entries }
            for (index, var status) in request.relays.enumerated() where status.isWellFormed {
                status.environment = environment
                status.isCertified = status.isCertified && isCertified
                status.isSilent = false
                if index == 0 { status.upstream = own }
                let old = entries[status.key]
                guard old != nil || entries.count < RelayLimits.perOrganizationMax else { continue }
                let entry = Entry(
                    status: status,
                    heardAt: request.isLeaving ? Timestamp(milliseconds: 0) : now,
                    olderClients: index == 0 ? request.olderClients : []
                )
                if old?.olderClients ?? [] != entry.olderClients {
                    self.levels.replace(
                        old?.olderClients ?? [],
                        by: entry.olderClients,
                        in: environment
                    )
                }
                entries[status.key] = entry
            }
        }
    }

    /// Keeps an acknowledgement for the relay that has its stream; `false` unless this server feeds one that fetches it.
    package func post(_ acknowledgement: StreamAcknowledgement, now: Timestamp) -> Bool {
        let environment = acknowledgement.environment
        let relay = self.entries.withLock { entries in
            [true, false].compactMap {
                entries[environment.organization]?[
                    RelayStatus.key(acknowledgement.server, in: environment, isCertified: $0)
                ]
            }.first?.status
        }
        guard let relay, !relay.version.hasPrefix("0.3.") else { return false }
        return self.mailbox.post(acknowledgement, now: now)
    }

    /// The relays that serve an environment.
    package func relays(of environment: EnvironmentID) -> [RelayStatus] {
        self.entries.withLock { entries in
            (entries[environment.organization] ?? [:]).values.map(\.status)
                .filter { $0.environment == environment }
        }
    }

    /// The latest announcement of each relay that has a certificate, sorted by name.
    var certified: [RelayStatus] {
        let entries = self.entries.withLock {
            $0.values.flatMap { $0.values.filter(\.status.isCertified) }
        }
        let latest = Dictionary(entries.map { ($0.status.name, $0) }) {
            $0.heardAt < $1.heardAt ? $1 : $0
        }
        return latest.values.map(\.status).sorted { $0.name < $1.name }
    }

    /// Forgets and returns the relays that have left or fallen silent.
    @discardableResult
    package func expire(now: Timestamp) -> [RelayStatus] {
        self.mailbox.expire(now: now)
        return self.entries.withLock { all in
            let silent = all.values.flatMap(\.values).filter {
                now.milliseconds(since: $0.heardAt) > RelayLimits.silenceMilliseconds
            }
            for entry in silent {
                let environment = entry.status.environment
                all[environment.organization]?[entry.status.key] = nil
                if all[environment.organization]?.isEmpty == true {
                    all[environment.organization] = nil
                }
                self.levels.replace(entry.olderClients, by: [], in: environment)
            }
            return silent.map { entry in
                var status = entry.status
                (status.isSilent, status.seenAt) = (entry.heardAt.milliseconds != 0, entry.heardAt)
                return status
            }
        }
    }

    /// The writes by which `node` brings the replicated relays up to date, one for each organization.
    package func drain(_ store: FlagStore, node: UInt64, now: Timestamp) -> [WriteRequest] {
        var edits: [String: [ResourceEdit]] = [:]
        // Another node may have recorded the relay since.
        for gone in self.expire(now: now) where store.recorded(gone)?.node == node {
            edits[gone.environment.organization, default: []].append(
                gone.edit(isRemoval: !gone.isLost(at: now))
            )
        }
        for var status in self.entries.withLock({ $0.values.flatMap(\.values) })
            .filter({ now.milliseconds(since: $0.heardAt) <= RelayLimits.holdMilliseconds * 3 / 2 })
            .map(\.status)
        {
            status.node = node
            status.seenAt = now
            guard store.hasEnvironment(status.environment),
                store.recorded(status).map(status.supersedes) ?? true
            else { continue }
            edits[status.environment.organization, default: []].append(
                status.edit(isRemoval: false)
            )
        }
        guard store.cluster.format >= FormatLevel.events else { return [] }
        return edits.map { organization, edits in
            // Relays that ended together with their node have nobody else to remove them.
            let expired = store.recordedRelays(of: organization).filter {
                $0.isExpired(at: now) && !$0.isLost(at: now)
            }
            let all = expired.map { $0.edit(isRemoval: true) } + edits
            let change = ResourceChange(
                organization: organization,
                edits: Array(all.prefix(RelayLimits.editsMax))
            )
            return WriteRequest(change)
        }
    }
}

extension RelayStatus {
    /// Sidecars can be many, and the topology never reads them.
    static func kind(isCertified: Bool) -> String { isCertified ? "relay" : "sidecar" }

    fileprivate var key: String {
        Self.key(self.id, in: self.environment, isCertified: self.isCertified)
    }

    fileprivate static func key(
        _ id: UInt64,
        in environment: EnvironmentID,
        isCertified: Bool
    ) -> String {
        "\(environment.environment)/\(id)/\(isCertified)"
    }

    private var resourceName: String { "\(self.environment.environment)/\(self.id)" }

    fileprivate var isWellFormed: Bool {
        [self.name, self.region, self.clientAddress, self.webURL, self.version].allSatisfy {
            RelayLimits.isWellFormed($0)
        }
    }

    fileprivate func edit(isRemoval: Bool) -> ResourceEdit {
        let resource = Resource(
            kind: Self.kind(isCertified: self.isCertified),
            name: self.resourceName,
            unrecorded: isRemoval ? .null : .string(Base64Address.encode(self.encode()))
        )
        return ResourceEdit(resource: resource, isRemoval: isRemoval, isUnconditional: true)
    }

    /// Whether this is worth a write; the number of subscribers changes all the time.
    fileprivate func supersedes(_ recorded: RelayStatus) -> Bool {
        var same = recorded
        same.subscribers = self.subscribers
        same.seenAt = self.seenAt
        let age = self.seenAt.milliseconds(since: recorded.seenAt).magnitude
        // Just after a move, the node before still has the relay: the two must not write in turns.
        if recorded.node != self.node { return age >= RelayLimits.holdMilliseconds }
        return same != self || age >= RelayLimits.refreshMilliseconds
            || self.subscribers != recorded.subscribers && age >= RelayLimits.holdMilliseconds
    }

    func isExpired(at now: Timestamp) -> Bool {
        self.isSilent || now.milliseconds(since: self.seenAt) > 2 * RelayLimits.refreshMilliseconds
    }

    /// Whether health misses it; sidecars come and go with their applications.
    func isLost(at now: Timestamp) -> Bool {
        self.isCertified && self.isExpired(at: now)
            && now.milliseconds(since: self.seenAt) < RelayLimits.lostMilliseconds
    }

    fileprivate init?(_ resource: Resource) {
        guard case .string(let text) = resource.unrecorded, let bytes = Base64Address.decode(text),
            let status = try? RelayStatus.decode(bytes)
        else { return nil }
        self = status
    }

    fileprivate func resource(in store: FlagStore) -> Resource? {
        let kind = Self.kind(isCertified: self.isCertified)
        return store.resource(kind, self.resourceName, of: self.environment.organization)
    }
}

extension FlagStore {
    fileprivate func recorded(_ status: RelayStatus) -> RelayStatus? {
        status.resource(in: self).flatMap(RelayStatus.init)
    }

    /// The recorded relays of an organization, expired ones too.
    ///
    /// - Parameter environment: only those of this one, unless it is empty.
    func recordedRelays(
        of organization: String,
        environment: String = "",
        certified kinds: [Bool] = [true, false]
    ) -> [RelayStatus] {
        kinds.flatMap { self.resources(RelayStatus.kind(isCertified: $0), of: organization) }
            .filter { environment.isEmpty || $0.name.hasPrefix("\(environment)/") }
            .compactMap(RelayStatus.init)
    }
}
