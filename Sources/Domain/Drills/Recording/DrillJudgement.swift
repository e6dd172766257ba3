/// What is known after a drill, beside the recording.
package struct DrillFindings: Sendable {
    /// From the end of the last fault until all nodes had the same; `nil` when they never did.
    package var converged: Double?
    /// The longest time that a client had no connection.
    package var clientsBack: Double?
    package var recordsDiffer: Int?
    package var damageUnnoticed = 0
    package var snapshotsMissing = 0
    package var rollbacksMisreported: Int?
    package var withoutWrites: Double = 0

    package init() {}
}

extension DrillObjectives {
    /// Compares the limits with what happened; in the order of the measures.
    package func judge(
        _ recording: DrillRecording,
        _ findings: DrillFindings
    ) -> [DrillReport.Objective] {
        DrillMeasure.allCases.compactMap { measure in
            guard let limit = self.limits[measure] else { return nil }
            let value: Double? =
                switch measure {
                case .writesLost: Double(recording.writes.acknowledged - recording.writes.found)
                case .writesFailed: Double(recording.writes.failed)
                case .writesAccepted: Double(recording.acceptedDuringFaults)
                case .withoutWrites: findings.withoutWrites
                case .withoutLeader: DrillRecording.milliseconds(recording.longestWithoutLeader)
                case .leaderChanges:
                    Double(recording.timeline.count { $0.kind == .elected && $0.at >= 0 })
                case .pushesMissed: Double(recording.pushes.missed)
                case .pushesRepeated: Double(recording.pushes.repeated)
                case .pushDelay: DrillRecording.milliseconds(recording.longestPushDelay)
                case .evaluationsFailed: Double(recording.evaluations.failed)
                case .clientsBack: findings.clientsBack
                case .converged: findings.converged
                case .recordsDiffer: findings.recordsDiffer.map { Double($0) }
                case .damageUnnoticed: Double(findings.damageUnnoticed)
                case .snapshotsMissing: Double(findings.snapshotsMissing)
                case .rollbackDelay: recording.rollbackDelay
                case .rollbacksMisreported: findings.rollbacksMisreported.map { Double($0) }
                }
            return DrillReport.Objective(measure, limit: limit, value: value)
        }
    }

    /// The first limit that is exceeded already while the drill runs.
    package func exceeded(_ recording: DrillRecording, now: UInt64) -> DrillMeasure? {
        let gap = Int64(recording.longestGap(until: now) / 1_000_000)
        return DrillMeasure.allCases.first { measure in
            guard let limit = self.limits[measure] else { return false }
            return switch measure {
            case .withoutWrites: gap > limit
            case .writesFailed: Int64(recording.writes.failed) > limit
            case .evaluationsFailed: Int64(recording.evaluations.failed) > limit
            default: false
            }
        }
    }
}
