package import Raft

/// How a node is, in its own words: what the others show of it in the cluster's status.
package struct Vitals: Hashable, Sendable {
    /// Why a node cannot be relied on although it answers.
    package enum Condition: UInt32, Hashable, Sendable, CaseIterable {
        case well = 0
        /// It acknowledges nothing until there is room.
        case diskFull = 1
        case noLeader = 2
        /// It lacks what the others have had for some time.
        case behind = 3
    }

    /// How far a node is with a snapshot that it receives.
    package struct SnapshotProgress: Hashable, Sendable {
        package let bytes: UInt64
        /// At most `bytes`.
        package let receivedBytes: UInt64

        /// `nil` for a snapshot without bytes, which is how the wire says that there is none.
        package init?(bytes: UInt64, receivedBytes: UInt64) {
            guard bytes > 0 else { return nil }
            self.bytes = bytes
            self.receivedBytes = min(receivedBytes, bytes)
        }
    }

    /// A node's link to another member.
    package struct Link: Hashable, Sendable {
        package let peer: NodeID
        /// Whether it is connected, and has heard the peer recently.
        package let isUp: Bool
        /// The median of the latest round trips; 0 before the first.
        package let roundTripMicroseconds: UInt64

        package init(peer: NodeID, isUp: Bool, roundTripMicroseconds: UInt64) {
            self.peer = peer
            self.isUp = isUp
            self.roundTripMicroseconds = roundTripMicroseconds
        }
    }

    /// A node's timing and links.
    package struct Network: Hashable, Sendable {
        package let heartbeatMilliseconds: UInt64
        /// The shortest election timeout.
        package let electionMilliseconds: UInt64
        /// Whether they are configured, instead of following the network.
        package let isTimingFixed: Bool
        package let links: [Link]

        package init(
            heartbeatMilliseconds: UInt64,
            electionMilliseconds: UInt64,
            isTimingFixed: Bool,
            links: [Link]
        ) {
            self.heartbeatMilliseconds = heartbeatMilliseconds
            self.electionMilliseconds = electionMilliseconds
            self.isTimingFixed = isTimingFixed
            self.links = links
        }
    }

    /// A node's schedule of backups.
    package struct Backups: Hashable, Sendable {
        package let intervalMilliseconds: Int64
        /// The start of the newest backup that it has seen, in milliseconds since 1970; 0 for none.
        package let newest: Int64
        /// Whether the last attempt failed.
        package let isFailing: Bool

        /// `nil` without an interval, which is how the wire says that there is no schedule.
        package init?(intervalMilliseconds: Int64, newest: Int64, isFailing: Bool) {
            guard intervalMilliseconds > 0 else { return nil }
            self.intervalMilliseconds = intervalMilliseconds
            self.newest = max(0, newest)
            self.isFailing = isFailing
        }
    }

    /// The clients of a node that evaluate one environment at the same level, which is not the newest.
    package struct OlderClients: Hashable, Sendable {
        /// As `organization/environment`.
        package let environment: String
        package let level: UInt32
        package let count: UInt32
        /// The name and version of one of their SDKs; empty if none has said it.
        package let sdk: String

        package init(environment: String, level: UInt32, count: UInt32, sdk: String) {
            self.environment = environment
            self.level = level
            self.count = count
            self.sdk = sdk
        }
    }

    /// A node's contribution to the uptime, to the figures of pushes and to the health checks.
    package struct Activity: Hashable, Sendable {
        /// The start of the latest time in which it knew of no working leader; 0 if that is unknown.
        package let outageStart: Int64
        package let watches: UInt64
        /// Of the last second; 0 without a push.
        package let slowestPushMicroseconds: UInt64
        /// The end of its certificate, in milliseconds since 1970; 0 if that is unknown.
        package var certificateEnd: Int64 = 0
        package var events: Events?
        /// The version of its program; empty before 0.4.
        package var version = ""
        /// Whether it is near its limit of memory.
        package var isMemoryLow = false

        package init(outageStart: Int64, watches: UInt64, slowestPushMicroseconds: UInt64) {
            self.outageStart = outageStart
            self.watches = watches
            self.slowestPushMicroseconds = slowestPushMicroseconds
        }
    }

    /// The state of a node's raw events.
    package struct Events: Hashable, Sendable {
        package let storage: String
        package let isFileFailing: Bool
        package let isEngineFailing: Bool
        package let engineWarning: String

        package init(
            storage: String,
            isFileFailing: Bool,
            isEngineFailing: Bool,
            engineWarning: String = ""
        ) {
            self.storage = storage
            self.isFileFailing = isFileFailing
            self.isEngineFailing = isEngineFailing
            self.engineWarning = engineWarning
        }
    }

    /// Its part in consensus.
    package var role: Role
    /// Its current term.
    package var term: Term
    /// Whom it follows, `nil` when it knows of no leader.
    package var leader: NodeID?
    /// The last index that it knows to be committed.
    package var commit: LogIndex
    /// The last index that it applied.
    package var applied: LogIndex
    /// Its wall clock, in milliseconds since 1970; 0 when it does not say.
    package var time: Int64
    package var condition: Condition
    /// The last index that is committed and on its disk; it never goes back.
    package var durable: LogIndex
    package var snapshot: SnapshotProgress?
    /// `nil` from an earlier release.
    package var network: Network?
    /// Where HTTP clients reach it; empty if nowhere, or from an earlier release.
    package var webURL: String
    /// `nil` without a schedule, and from an earlier release.
    package var backups: Backups?
    /// `nil` if this message does not say.
    package var olderClients: [OlderClients]?
    /// `nil` from an earlier release.
    package var activity: Activity?

    package init(
        role: Role,
        term: Term,
        leader: NodeID?,
        commit: LogIndex,
        applied: LogIndex,
        time: Int64 = 0,
        condition: Condition = .well,
        durable: LogIndex = .zero,
        snapshot: SnapshotProgress? = nil,
        network: Network? = nil,
        webURL: String = "",
        backups: Backups? = nil,
        activity: Activity? = nil
    ) {
        self.role = role
        self.term = term
        self.leader = leader
        self.commit = commit
        self.applied = applied
        self.time = time
        self.condition = condition
        self.durable = durable
        self.snapshot = snapshot
        self.network = network
        self.webURL = webURL
        self.backups = backups
        self.activity = activity
    }
}
