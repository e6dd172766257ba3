import Flags
import PeerProtocol
import Raft
import Service
import Testing

@testable import Node

@Suite struct MonitoringTests {
    @Test("Buckets are cumulative and include their bound")
    func buckets() {
        var histogram = DurationHistogram()
        for duration in [0, 250_000, 250_001, UInt64.max] {
            histogram.record(nanoseconds: duration)
        }
        var text = PrometheusText()
        text.add("a", "A.", histograms: [histogram, histogram])
        let lines = text.text.split(separator: "\n")
        #expect(lines[2] == #"a_bucket{le="0.00025"} 4"#)
        #expect(lines.contains(#"a_bucket{le="10"} 6"#))
        #expect(lines.contains(#"a_bucket{le="+Inf"} 8"#))
        #expect(lines.last == "a_count 8")
    }

    @Test("Label values are escaped, and unknown values are left out")
    func labels() {
        var text = PrometheusText()
        text.add("a_total", "A.", by: "b", [("\"\\\n", 0.5), ("c", nil)])
        let lines = text.text.split(separator: "\n")
        #expect(
            lines == ["# HELP a_total A.", "# TYPE a_total counter", #"a_total{b="\"\\\n"} 0.5"#]
        )
    }

    @Test("A node is ready once it has caught up, and stays ready during an election")
    func readiness() {
        var readiness = Readiness()
        let steps: [(Vitals.Condition, LogIndex?, Readiness.State)] = [
            (.well, nil, .starting), (.well, LogIndex(9), .starting), (.well, LogIndex(5), .ready),
            (.well, nil, .ready), (.noLeader, nil, .noLeader), (.behind, LogIndex(9), .behind),
            (.diskFull, LogIndex(5), .diskFull),
        ]
        for (condition, commit, expected) in steps {
            let state = readiness.observe(condition, applied: LogIndex(5), leaderCommit: commit)
            #expect(state == expected)
        }
    }

    @Test("An acknowledgement measures the oldest change that it covers, once")
    func pushes() {
        let environment = EnvironmentID(organization: "acme", environment: "production")
        var times = CommitTimes()
        var cursor = times.open(environment, after: Revision(1))
        for number: UInt64 in [1, 3, 4, 7] {
            let change = Change(
                revision: Revision(number),
                environment: environment,
                item: .segmentRemoved("a")
            )
            times.record([change], at: number * 10)
        }
        let acknowledged: [UInt64] = [2, 4, 2, 4, 8, 9]
        let measured = acknowledged.map { cursor.advance(to: Revision($0)) }
        #expect(measured == [nil, 30, nil, nil, 70, nil])
    }
}
