internal import BanderaValues
internal import Drills

/// Reports such as real drills give.
enum DrillReportFixture {
    /// 14 December 2026, 03:00 UTC, a Monday.
    static let injectedAt = Timestamp(milliseconds: 1_797_217_200_000)

    /// A report in which nothing happened.
    static func empty() -> DrillReport {
        let start = Timestamp(milliseconds: 0)
        return DrillReport(
            drill: "nothing",
            title: LocalizedText(en: "", es: ""),
            hypothesis: LocalizedText(en: "", es: ""),
            cluster: "",
            actor: "",
            startedAt: start,
            injectedAt: start,
            endedAt: start,
            verdict: .passed,
            reason: "",
            faults: [],
            objectives: [],
            timeline: [],
            writes: DrillReport.Writes(),
            pushes: DrillReport.Pushes(),
            evaluations: DrillReport.Evaluations(),
            nodes: [],
            moves: [],
            series: []
        )
    }

    /// The leader of five nodes is killed, and everything holds.
    static func leaderKill() -> DrillReport {
        var report = Self.cluster("kill-leader", lasting: 98_000)
        report.title = LocalizedText(en: "Kill the leader", es: "Detener al líder")
        report.hypothesis = LocalizedText(
            en: "A new leader is elected within 3 seconds. No acknowledged write is lost.",
            es: "Se elige un nuevo líder en 3 segundos. No se pierde ninguna escritura confirmada."
        )
        report.verdict = .passed
        report.faults = [DrillReport.Fault(.kill, nodes: [2], from: 0, to: 5_000)]
        report.objectives = Self.objectives(gap: 432.6, converged: 1_204, clientsBack: 1_902)
        report.timeline = [
            DrillReport.Event(.injected, at: 0, node: 2, text: "kill"),
            DrillReport.Event(.noticed, at: 182.4, node: 3),
            DrillReport.Event(.elected, at: 410, node: 1),
            DrillReport.Event(.firstWrite, at: 432.6),
            DrillReport.Event(.clientsBack, at: 1_902),
            DrillReport.Event(.healed, at: 5_000, node: 2, text: "kill"),
            DrillReport.Event(.caughtUp, at: 6_100, node: 2),
            DrillReport.Event(.converged, at: 6_204),
            DrillReport.Event(.clientsHome, at: 96_000),
        ]
        report.moves = [
            Self.move("AR", to: 4, clients: 82, downtime: 1_902, returned: 96_000),
            Self.move("CO", to: 5, clients: 561, downtime: 320, returned: 62_000),
            Self.move("MX", to: 1, clients: 187, downtime: 880, returned: 80_000),
        ]
        Self.measure(&report, faultUntil: 500, failing: false)
        return report
    }

    /// A region is cut off, writes stop for too long, and a node has other records afterwards.
    static func regionLoss() -> DrillReport {
        var report = Self.cluster("lose-region", lasting: 130_000)
        report.title = LocalizedText(en: "Lose a region", es: "Perder una región")
        report.verdict = .failed
        report.faults = [DrillReport.Fault(.isolate, nodes: [2, 5], from: 0, to: 5_000)]
        report.objectives = Self.objectives(gap: 4_218, converged: nil, clientsBack: 125_000)
        report.objectives[0].value = 12
        report.objectives[1].value = 44
        report.objectives[8].value = 1
        report.timeline = [
            DrillReport.Event(.injected, at: 0, node: 2, text: "isolate"),
            DrillReport.Event(.injected, at: 0, node: 5, text: "isolate"),
            DrillReport.Event(.elected, at: 4_190, node: 3),
            DrillReport.Event(.firstWrite, at: 4_218),
            DrillReport.Event(.healed, at: 5_000, node: 2, text: "isolate"),
            DrillReport.Event(.found, at: 5_400, node: 2, text: "the log ends at revision 48,213"),
        ]
        report.nodes[1].digest = "07aa51c2"
        report.nodes[1].isSame = false
        report.moves = [Self.move("CO", to: 3, clients: 561, downtime: 125_000, returned: nil)]
        Self.measure(&report, faultUntil: 4_200, failing: true)
        report.writes.found -= 12
        report.nodes[1].found -= 12
        return report
    }

    /// A drill that a person has stopped before its end.
    static func stopped() -> DrillReport {
        var report = Self.leaderKill()
        report.verdict = .stopped
        report.reason = "Valeria pressed Ctrl-C"
        report.objectives = []
        return report
    }

    // MARK: - Parts

    private static func cluster(_ drill: String, lasting: Int64) -> DrillReport {
        var report = Self.empty()
        report.drill = drill
        report.cluster = "production"
        report.actor = "valeria@acme.example"
        report.startedAt = Self.injectedAt.advanced(by: -3_000)
        report.injectedAt = Self.injectedAt
        report.endedAt = Self.injectedAt.advanced(by: lasting)
        report.nodes = ["MX", "CO", "AR", "MX", "CO"].enumerated().map { index, region in
            let node = DrillNode(
                id: UInt64(index + 1),
                name: "node-\(index + 1)",
                region: region,
                isLeader: index == 1
            )
            return DrillReport.Node(node, found: 0, digest: "9e41b2d07f3ac07", isSame: true)
        }
        return report
    }

    private static func objectives(
        gap: Double,
        converged: Double?,
        clientsBack: Double
    ) -> [DrillReport.Objective] {
        [
            DrillReport.Objective(.writesLost, limit: 0, value: 0),
            DrillReport.Objective(.writesFailed, limit: 50, value: 0),
            DrillReport.Objective(.withoutWrites, limit: 3_000, value: gap),
            DrillReport.Objective(.pushesMissed, limit: 0, value: 0),
            DrillReport.Objective(.pushesRepeated, limit: 0, value: 0),
            DrillReport.Objective(.evaluationsFailed, limit: 0, value: 0),
            DrillReport.Objective(.clientsBack, limit: 15_000, value: clientsBack),
            DrillReport.Objective(.converged, limit: 30_000, value: converged),
            DrillReport.Objective(.recordsDiffer, limit: 0, value: 0),
        ]
    }

    private static func move(
        _ region: String,
        to node: UInt64,
        clients: Int,
        downtime: Double,
        returned: Double?
    ) -> DrillReport.Move {
        DrillReport.Move(
            region: region,
            from: 2,
            to: node,
            clients: clients,
            downtime: downtime,
            returned: returned
        )
    }

    /// Fills in the series, and the sums of it.
    private static func measure(
        _ report: inout DrillReport,
        faultUntil end: Double,
        failing: Bool
    ) {
        report.series = Self.series(faultUntil: end, failing: failing)
        for interval in report.series {
            report.writes.acknowledged += interval.acknowledged
            report.writes.retried += interval.retried
            report.writes.failed += interval.failed
            report.evaluations.answered += interval.evaluated
        }
        report.writes.found = report.writes.acknowledged
        report.pushes.delivered = report.writes.acknowledged * 9
        for index in report.nodes.indices { report.nodes[index].found = report.writes.acknowledged }
    }

    /// From 3 seconds before the first fault until 9 seconds after it, in tenths of a second.
    private static func series(faultUntil end: Double, failing: Bool) -> [DrillReport.Interval] {
        (-30..<90).map { index in
            var interval = DrillReport.Interval(at: Double(index) * 100, length: 100)
            let isDown = interval.at >= 0 && interval.at < end
            let isFirst = interval.at >= end && interval.at < end + 300
            interval.acknowledged = isDown ? 0 : (isFirst ? 160 : 99) + index.magnitude.hashed % 4
            interval.retried = isDown ? 150 + index.magnitude.hashed % 17 : 0
            interval.failed = isDown && failing && index > 20 ? 2 : 0
            interval.medianLatency = isDown ? nil : 2.1 + Double(index.magnitude.hashed % 9) / 10
            interval.maxLatency =
                isDown ? nil : isFirst ? end : 9 + Double(index.magnitude.hashed % 12)
            interval.evaluated = (isDown ? 38 : 75) + index.magnitude.hashed % 3
            return interval
        }
    }
}

extension UInt {
    /// Numbers without order that are the same in every run.
    fileprivate var hashed: Int { Int(truncatingIfNeeded: (self &* 2_654_435_761) >> 7 & 0xFFFF) }
}
