internal import BanderaWire
internal import CServiceMessages
internal import Raft

extension Vitals {
    /// Sets the fields of the C form.
    func build(in arena: Arena) -> UnsafeMutablePointer<Bandera__Peer__V1__Vitals> {
        arena.message(bandera__peer__v1__vitals__init) { message in
            message.role = self.role.number
            message.term = self.term.rawValue
            message.leader = self.leader?.rawValue ?? 0
            message.commit = self.commit.rawValue
            message.applied = self.applied.rawValue
            message.time_ms = self.time
            message.condition = self.condition.rawValue
            message.durable = self.durable.rawValue
            message.snapshot_bytes = self.snapshot?.bytes ?? 0
            message.snapshot_received_bytes = self.snapshot?.receivedBytes ?? 0
            message.web_url = arena.bytes(self.webURL)
            message.backup_interval_ms = self.backups?.intervalMilliseconds ?? 0
            message.backup_newest_ms = self.backups?.newest ?? 0
            message.is_backup_failing = self.backups?.isFailing == true ? 1 : 0
            if let activity = self.activity {
                message.has_activity = 1
                message.outage_start_ms = activity.outageStart
                message.watches = activity.watches
                message.slowest_push_us = activity.slowestPushMicroseconds
                message.certificate_end_ms = activity.certificateEnd
                message.version = arena.bytes(activity.version)
                message.is_memory_low = activity.isMemoryLow ? 1 : 0
                message.event_storage = arena.bytes(activity.events?.storage ?? "")
                message.is_event_file_failing = activity.events?.isFileFailing == true ? 1 : 0
                message.is_event_engine_failing = activity.events?.isEngineFailing == true ? 1 : 0
                message.event_engine_warning = arena.bytes(activity.events?.engineWarning ?? "")
            }
            if let clients = self.olderClients {
                message.has_older_clients = 1
                message.n_older_clients = clients.count
                message.older_clients = arena.messages(
                    clients,
                    bandera__peer__v1__older_clients__init
                ) {
                    $1.environment = arena.bytes($0.environment)
                    $1.level = $0.level
                    $1.count = $0.count
                    $1.sdk = arena.bytes($0.sdk)
                }
            }
            guard let network = self.network else { return }
            message.heartbeat_ms = network.heartbeatMilliseconds
            message.election_ms = network.electionMilliseconds
            message.is_timing_fixed = network.isTimingFixed ? 1 : 0
            message.n_links = network.links.count
            message.links = arena.messages(network.links, bandera__peer__v1__link_report__init) {
                $1.peer = $0.peer.rawValue
                $1.is_up = $0.isUp ? 1 : 0
                $1.round_trip_us = $0.roundTripMicroseconds
            }
        }
    }

    /// Reads the C form.
    init(_ message: Bandera__Peer__V1__Vitals) throws(WireError) {
        guard let role = Role(number: message.role) else {
            throw WireError(code: .outOfRange, message: "the role \(message.role) is not known")
        }
        self.init(
            role: role,
            term: try Term(received: message.term),
            leader: message.leader == 0 ? nil : NodeID(message.leader),
            commit: try LogIndex(received: message.commit),
            applied: try LogIndex(received: message.applied),
            time: message.time_ms,
            // What a later version says and this one does not know is no reason to rely on it.
            condition: Condition(rawValue: message.condition) ?? .behind,
            durable: try LogIndex(received: message.durable),
            snapshot: SnapshotProgress(
                bytes: message.snapshot_bytes,
                receivedBytes: message.snapshot_received_bytes
            ),
            network: message.heartbeat_ms == 0 ? nil : try Network(message),
            webURL: try message.web_url.string(
                byteCountMax: PeerProtocolLimits.webURLBytesMax,
                "web_url"
            ),
            backups: Backups(
                intervalMilliseconds: message.backup_interval_ms,
                newest: message.backup_newest_ms,
                isFailing: message.is_backup_failing != 0
            )
        )
        if message.has_activity != 0 {
            self.activity = Activity(
                outageStart: message.outage_start_ms,
                watches: message.watches,
                slowestPushMicroseconds: message.slowest_push_us
            )
            self.activity?.certificateEnd = message.certificate_end_ms
            self.activity?.isMemoryLow = message.is_memory_low != 0
            self.activity?.events = try Events(message)
            self.activity?.version = try message.version.string(
                byteCountMax: PeerProtocolLimits.nameBytesMax,
                "version"
            )
        }
        guard message.has_older_clients != 0 else { return }
        self.olderClients = try readMessages(
            message.n_older_clients,
            message.older_clients,
            max: PeerProtocolLimits.olderClientsMax,
            "older_clients"
        ) { (clients) throws(WireError) -> OlderClients in try OlderClients(clients.pointee) }
    }
}

extension Vitals.OlderClients {
    fileprivate init(_ message: Bandera__Peer__V1__OlderClients) throws(WireError) {
        let bytesMax = PeerProtocolLimits.nameBytesMax
        self.init(
            environment: try message.environment.string(byteCountMax: bytesMax, "environment"),
            level: message.level,
            count: message.count,
            sdk: try message.sdk.string(byteCountMax: bytesMax, "sdk")
        )
    }
}

extension Vitals.Events {
    fileprivate init?(_ message: Bandera__Peer__V1__Vitals) throws(WireError) {
        let storage = try message.event_storage.string(
            byteCountMax: PeerProtocolLimits.nameBytesMax,
            "event_storage"
        )
        guard !storage.isEmpty else { return nil }
        self.init(
            storage: storage,
            isFileFailing: message.is_event_file_failing != 0,
            isEngineFailing: message.is_event_engine_failing != 0,
            engineWarning: try message.event_engine_warning.string(
                byteCountMax: PeerProtocolLimits.nameBytesMax,
                "event_engine_warning"
            )
        )
    }
}

extension Vitals.Network {
    fileprivate init(_ message: Bandera__Peer__V1__Vitals) throws(WireError) {
        self.init(
            heartbeatMilliseconds: min(
                message.heartbeat_ms,
                PeerProtocolLimits.timingMillisecondsMax
            ),
            electionMilliseconds: min(
                message.election_ms,
                PeerProtocolLimits.timingMillisecondsMax
            ),
            isTimingFixed: message.is_timing_fixed != 0,
            links: try readMessages(
                message.n_links,
                message.links,
                max: PeerProtocolLimits.membersMax,
                "links"
            ) { (link) throws(WireError) -> Vitals.Link in
                Vitals.Link(
                    peer: NodeID(link.pointee.peer),
                    isUp: link.pointee.is_up != 0,
                    roundTripMicroseconds: link.pointee.round_trip_us
                )
            }
        )
    }
}

extension Role {
    fileprivate var number: UInt32 {
        switch self {
        case .follower: 1
        case .preCandidate: 2
        case .candidate: 3
        case .leader: 4
        case .learner: 5
        }
    }

    fileprivate init?(number: UInt32) {
        switch number {
        case 1: self = .follower
        case 2: self = .preCandidate
        case 3: self = .candidate
        case 4: self = .leader
        case 5: self = .learner
        default: return nil
        }
    }
}
