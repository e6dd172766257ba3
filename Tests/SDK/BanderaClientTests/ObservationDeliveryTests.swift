import BanderaClient
import BanderaClientProtocol
import BanderaUsage
import BanderaWire
import Flags
import PropertyTestKit
import Testing

/// Observations on their way through the outbox, the wire and a node's queue into log entries.
@Suite struct ObservationDeliveryTests {
    private let now = Timestamp(milliseconds: 0)

    private func report(_ units: Range<UInt64>, in place: EnvironmentID = acme) -> Observations {
        let rows = units.map {
            Observations.Row(
                unit: $0,
                record: UnitRecord(arms: 1 << ($0 % 2), totals: [EventTotal(count: 1)])
            )
        }
        return Observations(environment: place, flag: "search", phase: Revision(7), rows: rows)
    }

    private func decoded(_ observations: Observations) throws -> [Observations] {
        var report = UsageReport(environment: acme, start: self.now)
        report.observations = [observations]
        return try UsageReport.decode(report.encode()).observations
    }

    @Test(arguments: [1, 2, 3] as [UInt64]) func everyEventArrivesOnce(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        var outbox = UsageOutbox(environment: acme, start: self.now)
        var (sent, arrived) = ([UInt64: UnitRecord](), [UInt64: UnitRecord]())
        for _ in 0..<2_000 {
            let unit = random.next() % 1_000
            var report = self.report(unit..<unit + 1)
            let total = EventTotal(count: random.next(), sum: Int64(bitPattern: random.next()))
            report.rows[0].record.add(
                total,
                to: .random(in: 0..<ExperimentLimits.eventsMax, using: &random)
            )
            let time = Timestamp(milliseconds: .random(in: 0..<1 << 48, using: &random))
            report.rows[0].record.timeline.expose(to: report.rows[0].record.arms, at: time)
            report.rows[0].record.timeline.add(total, kind: 1, at: time)
            sent[unit, default: UnitRecord()].merge(report.rows[0].record)
            outbox.add([report])
        }
        var queue = ObservationQueue()
        while let report = outbox.next(now: self.now) {
            outbox.failed()
            #expect(outbox.hasObservations)
            #expect(outbox.next(now: self.now) == report)
            for part in try UsageReport.decode(report.encode()).observations { queue.add(part) }
            outbox.delivered(UsageReceipt(dropped: 0))
        }
        while !queue.isEmpty {
            var batch = UsageBatch(node: 1)
            batch.observations = queue.drain(bytes: 10_000)
            let write = WriteRequest(command: .recordUsage(batch))
            #expect(write.encode().count < 11_000)
            #expect(try WriteRequest.decode(write.encode()) == write)
            for row in batch.observations.flatMap(\.rows) {
                arrived[row.unit, default: UnitRecord()].merge(row.record)
            }
        }
        #expect(arrived == sent)
    }

    @Test func aReportCannotNameAnotherEnvironment() throws {
        #expect(
            try self.decoded(self.report(0..<1, in: "globex/production")) == [self.report(0..<1)]
        )
    }

    @Test func armsAndEventsBeyondTheLimitsAreRejected() {
        var (arms, events) = (self.report(0..<1), self.report(0..<1))
        arms.rows[0].record.arms = 1 << ExperimentLimits.armsMax
        events.rows[0].record.add(EventTotal(count: 1), to: ExperimentLimits.eventsMax)
        var kinds = self.report(0..<1)
        kinds.rows[0].record.timeline.add(
            EventTotal(),
            kind: UnitTimeline.bypass(serving: nil) + 1,
            at: self.now
        )
        for report in [arms, events, kinds] {
            #expect(throws: WireError.self) { try self.decoded(report) }
        }
    }

    @Test func aFullBufferKeepsItsUnitsCompleteAndCountsTheRest() {
        var buffer = ObservationBuffer(capacity: 10)
        for _ in 0..<2 { #expect(buffer.add(self.report(0..<30)) == 20) }
        let reports = buffer.drain()
        #expect(reports.flatMap(\.rows).map(\.unit) == Array(0..<10))
        #expect(reports.map(\.eventCount) == [20] && reports.map(\.dropped) == [40])
        #expect(buffer.isEmpty && buffer.count == 0)
    }

    @Test func anOrganizationLeavesRoomAndTurnsForOthers() {
        var queue = ObservationQueue(capacity: 100)
        #expect(queue.add(self.report(0..<500)) == 450)
        #expect(queue.add(self.report(0..<25, in: "globex/production")) == 0)
        let turns = (0..<4).flatMap { _ in queue.drain(bytes: 1) }
        #expect(turns.map(\.environment.organization) == ["acme", "globex", "acme", "globex"])
    }
}
