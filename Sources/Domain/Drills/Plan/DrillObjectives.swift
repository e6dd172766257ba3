package import BanderaValues

/// What a drill measures and can be judged by; a drill passes when no limit is exceeded.
package enum DrillMeasure: String, CaseIterable, Codable, Sendable {
    /// Acknowledged writes that some node does not have afterwards.
    case writesLost = "writes_lost"
    /// Writes that were not acknowledged within their time.
    case writesFailed = "writes_failed"
    /// Writes that were begun and acknowledged while the nodes failed.
    case writesAccepted = "writes_accepted"
    /// The longest time between two acknowledged writes.
    case withoutWrites = "without_writes"
    /// The longest time that a node answered and had no leader.
    case withoutLeader = "without_leader"
    /// Elections since the first fault, handovers included.
    case leaderChanges = "leader_changes"
    /// Changes that some client does not have afterwards.
    case pushesMissed = "pushes_missed"
    /// Changes that a client was told twice.
    case pushesRepeated = "pushes_repeated"
    /// The longest time from the acknowledgement of a write until a client had the change.
    case pushDelay = "push_delay"
    /// Evaluations that no node answered within their time.
    case evaluationsFailed = "evaluations_failed"
    /// The longest time until a client that lost its node was connected again.
    case clientsBack = "clients_back"
    /// From the end of the last fault until all nodes have the same revision.
    case converged
    /// Nodes whose records differ from those of the others afterwards.
    case recordsDiffer = "records_differ"
    /// Nodes that started with a damaged log and did not notice.
    case damageUnnoticed = "damage_unnoticed"
    /// Nodes that should have received a snapshot and did not.
    case snapshotsMissing = "snapshots_missing"
    /// The slowest emergency rollback beside a greedy tenant, minus the slowest one before.
    case rollbackDelay = "rollback_delay"
    /// Rollbacks that the cluster confirmed while an unnamed application lacked them, or never confirmed.
    case rollbacksMisreported = "rollbacks_misreported"

    /// Those that are known while a drill runs, and can stop it.
    static let live: [DrillMeasure] = [.withoutWrites, .writesFailed, .evaluationsFailed]

    /// Whether it is a time, in milliseconds; otherwise a number.
    package var isDuration: Bool {
        switch self {
        case .withoutWrites, .withoutLeader, .pushDelay, .clientsBack, .converged, .rollbackDelay:
            true
        default: false
        }
    }
}

/// The limits that a drill must keep.
package struct DrillObjectives: Hashable, Sendable {
    /// By measure; what has none is not judged.
    package var limits: [DrillMeasure: Int64]

    /// What users of a cluster can expect of any failure that leaves a majority.
    package static let standard = DrillObjectives([
        .writesLost: 0, .writesFailed: 0, .withoutWrites: 3_000, .pushesMissed: 0,
        .pushesRepeated: 0, .pushDelay: 15_000, .evaluationsFailed: 0, .clientsBack: 15_000,
        .converged: 30_000,
        .recordsDiffer: 0,
    ])

    package init(_ limits: [DrillMeasure: Int64]) { self.limits = limits }

    /// Reads a document with the member `objectives`.
    package init(
        changing standard: DrillObjectives,
        by document: Value
    ) throws(FlagsError) {
        self = standard
        try self.change(
            by: "objectives",
            of: DocumentReader(document, "the objectives", ["objectives"])
        )
    }

    /// Takes limits over from a member of a document: `none` takes one away.
    package mutating func change(
        by name: String,
        of reader: DocumentReader,
        measures: [DrillMeasure] = DrillMeasure.allCases
    ) throws(FlagsError) {
        let names = measures.map(\.rawValue)
        guard let part = try reader.partIfAny(name, names) else { return }
        for measure in DrillMeasure.allCases where part.has(measure.rawValue) {
            if part.value(measure.rawValue) == .string("none") {
                self.limits[measure] = nil
            } else if measure.isDuration {
                self.limits[measure] = try part.durationIfAny(measure.rawValue)
            } else {
                self.limits[measure] = try part.wholeIfAny(measure.rawValue, as: UInt32.self).map {
                    Int64($0)
                }
            }
        }
    }
}
