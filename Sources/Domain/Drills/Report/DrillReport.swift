package import BanderaValues

/// What a drill found: read by programs, and shown on a terminal or as a page.
///
/// Times are milliseconds from the first fault unless said otherwise.
package struct DrillReport: Codable, Hashable, Sendable {
    /// How a drill ended.
    package enum Verdict: String, Codable, Sendable {
        /// Every objective was met.
        case passed
        case failed
        /// It was stopped early, by its conditions or by a person.
        case stopped
    }

    /// The form of this report; readers refuse a newer one.
    package static let newestForm = 1

    package var form = Self.newestForm
    package var drill: String
    package var title: LocalizedText
    package var hypothesis: LocalizedText
    package var cluster: String
    /// Who started the drill.
    package var actor: String
    package var startedAt: Timestamp
    /// When the first fault began.
    package var injectedAt: Timestamp
    package var endedAt: Timestamp
    package var verdict: Verdict
    /// Why it was stopped; empty otherwise.
    package var reason: String
    package var faults: [Fault]
    /// The round trips that the drill added between regions; `nil` for none.
    package var roundTrips: [RegionDistances.Pair]?
    /// `nil` without a greedy tenant.
    package var rollbacks: [RollbackWait]?
    package var objectives: [Objective]
    package var timeline: [Event]
    package var writes: Writes
    package var pushes: Pushes
    package var evaluations: Evaluations
    package var nodes: [Node]
    package var moves: [Move]
    package var series: [Interval]

    package init(
        drill: String,
        title: LocalizedText,
        hypothesis: LocalizedText,
        cluster: String,
        actor: String,
        startedAt: Timestamp,
        injectedAt: Timestamp,
        endedAt: Timestamp,
        verdict: Verdict,
        reason: String,
        faults: [Fault],
        objectives: [Objective],
        timeline: [Event],
        writes: Writes,
        pushes: Pushes,
        evaluations: Evaluations,
        nodes: [Node],
        moves: [Move],
        series: [Interval]
    ) {
        self.drill = drill
        self.title = title
        self.hypothesis = hypothesis
        self.cluster = cluster
        self.actor = actor
        self.startedAt = startedAt
        self.injectedAt = injectedAt
        self.endedAt = endedAt
        self.verdict = verdict
        self.reason = reason
        self.faults = faults
        self.objectives = objectives
        self.timeline = timeline
        self.writes = writes
        self.pushes = pushes
        self.evaluations = evaluations
        self.nodes = nodes
        self.moves = moves
        self.series = series
    }
}

extension DrillReport {
    /// What some nodes suffered.
    package struct Fault: Codable, Hashable, Sendable {
        package var fault: DrillFault
        package var direction: CutDirection
        /// By how much a disk or a round trip was slower or a clock ahead, in milliseconds.
        package var amount: Int64
        /// How many packets were lost; `nil` for other faults.
        package var percent: Int?
        package var nodes: [UInt64]
        /// The nodes at the other end of the links; `nil` for other faults.
        package var peers: [UInt64]?
        package var from: Double
        package var to: Double

        package init(
            _ fault: DrillFault,
            direction: CutDirection = .both,
            amount: Int64 = 0,
            percent: Int? = nil,
            nodes: [UInt64],
            peers: [UInt64]? = nil,
            from: Double,
            to: Double
        ) {
            self.fault = fault
            self.direction = direction
            self.amount = amount
            self.percent = percent
            self.nodes = nodes
            self.peers = peers
            self.from = from
            self.to = to
        }
    }

    /// A limit, and what was measured.
    package struct Objective: Codable, Hashable, Sendable {
        package var measure: DrillMeasure
        package var limit: Int64
        /// `nil` when it never came to that: clients did not return, nodes did not converge.
        package var value: Double?

        package var isMet: Bool { self.value.map { $0 <= Double(self.limit) } ?? false }

        package init(_ measure: DrillMeasure, limit: Int64, value: Double?) {
            self.measure = measure
            self.limit = limit
            self.value = value
        }
    }

    /// The milliseconds until a subscriber had an emergency rollback, beside one greedy load and before it.
    package struct RollbackWait: Codable, Hashable, Sendable {
        package var load: GreedyLoad
        /// The greedy tenant's successful requests.
        package var requests: Int
        /// The rollbacks beside them.
        package var rollbacks: Int
        package var idleMedian: Double
        package var idleMax: Double
        package var median: Double
        package var max: Double
        package var medianRatio: Double
        package var maxRatio: Double
    }

    /// Something that happened.
    package struct Event: Codable, Hashable, Sendable {
        package enum Kind: String, Codable, Sendable {
            /// A fault began; `text` is its name.
            case injected
            /// A node noticed that the leader is gone.
            case noticed
            /// A node became leader.
            case elected
            /// The first write that was begun after the fault was acknowledged.
            case firstWrite = "first_write"
            /// The last client was connected again.
            case clientsBack = "clients_back"
            /// A fault ended.
            case healed
            /// A node has all revisions again.
            case caughtUp = "caught_up"
            /// All nodes have the same revision.
            case converged
            /// The last client was back in its region.
            case clientsHome = "clients_home"
            /// The drill was stopped; `text` says why.
            case stopped
            /// A node said something about the damage to it.
            case found
        }

        package var at: Double
        package var kind: Kind
        package var node: UInt64?
        package var text: String

        package init(_ kind: Kind, at: Double, node: UInt64? = nil, text: String = "") {
            self.at = at
            self.kind = kind
            self.node = node
            self.text = text
        }
    }

    package struct Writes: Codable, Hashable, Sendable {
        package var acknowledged = 0
        /// Of the acknowledged ones, those that every node has.
        package var found = 0
        /// Attempts that were repeated, on another node as a rule.
        package var retried = 0
        /// Those that were not acknowledged in time.
        package var failed = 0

        package init() {}
    }

    package struct Pushes: Codable, Hashable, Sendable {
        package var delivered = 0
        package var missed = 0
        package var repeated = 0

        package init() {}
    }

    package struct Evaluations: Codable, Hashable, Sendable {
        package var answered = 0
        /// Answered by a node that said that its flags may be old.
        package var stale = 0
        package var retried = 0
        package var failed = 0

        package init() {}
    }

    /// A node after the drill.
    package struct Node: Codable, Hashable, Sendable {
        package var id: UInt64
        package var name: String
        package var region: String
        package var wasLeader: Bool
        /// Acknowledged writes that it has.
        package var found: Int
        /// Of its records, in hexadecimal; empty when it gave none.
        package var digest: String
        /// Whether that is what most nodes have.
        package var isSame: Bool

        package init(_ node: DrillNode, found: Int, digest: String, isSame: Bool) {
            self.id = node.id
            self.name = node.name
            self.region = node.region
            self.wasLeader = node.isLeader
            self.found = found
            self.digest = digest
            self.isSame = isSame
        }
    }

    /// Clients that lost their node and went to another one together.
    package struct Move: Codable, Hashable, Sendable {
        /// The clients' region.
        package var region: String
        package var from: UInt64
        package var to: UInt64
        package var clients: Int
        /// The longest time that one of them had no connection.
        package var downtime: Double
        /// When the last of them was back at its first node; `nil` when it stays.
        package var returned: Double?

        package init(
            region: String,
            from: UInt64,
            to: UInt64,
            clients: Int,
            downtime: Double,
            returned: Double?
        ) {
            self.region = region
            self.from = from
            self.to = to
            self.clients = clients
            self.downtime = downtime
            self.returned = returned
        }
    }

    /// What happened within a short time.
    package struct Interval: Codable, Hashable, Sendable {
        /// When it begins.
        package var at: Double
        /// How long it is.
        package var length: Double
        package var acknowledged = 0
        package var retried = 0
        package var failed = 0
        /// Of the writes that were acknowledged; `nil` without any.
        package var medianLatency: Double?
        package var maxLatency: Double?
        package var evaluated = 0
        package var evaluationsFailed = 0
        package var pushed = 0

        package init(at: Double, length: Double) {
            self.at = at
            self.length = length
        }
    }
}
