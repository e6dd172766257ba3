package import BanderaSDKProtocol
internal import BanderaUsage
package import Flags

/// What was counted and is still to be reported: one report at a time, bounded, honest about drops.
///
/// Performs no I/O. A report that was not answered goes out again as it was, under its number, so
/// that the cluster counts it once. Before format level 3, only the same node recognizes it, which
/// `UsageStatistics.uncertain` tells.
package struct UsageOutbox: Sendable {
    private let environment: EnvironmentID
    /// By which nodes tell clients apart.
    private let client: UInt64
    private var number: UInt64 = 0
    private var counts: [UsageKey: UsageCounts] = [:]
    private var sketches = PendingSketches()
    private var observations = ObservationBuffer(capacity: ClientLimits.unitsPendingMax)
    private var activities: [UnitActivity] = []
    private var events: ArraySlice<RawEvent> = []
    private var eventsDropped: UInt64 = 0
    /// Whether raw events had to stay in the recorder.
    private var hasLeftEvents = false
    /// Whether the environment keeps raw events; `nil` until a receipt tells.
    private var keepsEvents: Bool?
    private var dropped: UInt64 = 0
    /// When the first of what waits may have happened.
    private var start: Timestamp
    private var inFlight: UsageReport?
    /// The report that was not answered.
    private var unanswered: UsageReport?
    /// Whether another node was connected to since that went out first.
    private var isElsewhere = false
    /// The name of the application.
    var application = ""
    /// The failed evaluations for the next report.
    var failures: [FailedEvaluations] = []
    /// The node that takes the reports.
    private var node = ""
    /// What became of what was reported.
    package private(set) var statistics = UsageStatistics()

    /// An outbox with nothing in it, for what happens from `start` on.
    ///
    /// - Parameter client: drawn at random, and not 0.
    package init(
        environment: EnvironmentID,
        start: Timestamp,
        client: UInt64 = .random(in: 1 ... .max)
    ) {
        self.environment = environment
        self.client = client
        self.start = start
    }

    /// Whether a report is under way.
    package var isReporting: Bool { self.inFlight != nil }

    /// Adds what a recorder has counted.
    package mutating func add(_ drained: UsageCounter.Drained) {
        for (key, counts) in drained.counts { self.add(key, counts) }
        for (use, registers) in drained.sketches {
            guard let sketch = HyperLogLog(registers: registers) else { continue }
            let hasRoom = self.sketches.add(
                UsageSketch(
                    environment: self.environment,
                    flag: use.flag,
                    variation: use.variation,
                    registers: sketch.sparse
                )
            )
            if !hasRoom { self.drop(1) }
        }
        self.drop(drained.dropped)
    }

    /// Adds exposures and outcomes.
    package mutating func add(_ reports: [Observations]) {
        for report in reports {
            self.statistics.dropped &+= report.dropped &+ self.observations.add(report)
        }
    }

    /// Takes the activity of a recorder.
    ///
    /// If too much waits here, it stays there and is merged.
    package mutating func addActivity(from recorder: ActivityRecorder) {
        guard self.activities.count < ClientLimits.activitiesPendingMax else { return }
        self.activities += recorder.drain()
    }

    /// Takes the raw events of a recorder, and tells it whether to go on.
    ///
    /// While earlier ones wait here, they stay there, where their number is bounded.
    package mutating func addEvents(from recorder: RawEventRecorder) {
        recorder.isOn = self.keepsEvents != false
        self.hasLeftEvents = !self.events.isEmpty
        guard !self.hasLeftEvents else { return }
        let (events, dropped) = recorder.drain()
        guard self.keepsEvents != false else { return }
        self.events = events[...]
        self.eventsDropped &+= dropped
    }

    /// After a receipt: takes the events that had to stay in the recorder, so that a flush includes them.
    package mutating func catchUp(with recorder: RawEventRecorder) {
        if self.hasLeftEvents || self.keepsEvents != recorder.isOn {
            self.addEvents(from: recorder)
        }
    }

    /// Whether raw events wait to be reported.
    package var hasEvents: Bool { self.keepsEvents == true && !self.events.isEmpty }

    /// Whether exposures or outcomes wait to be reported.
    package var hasObservations: Bool {
        !self.observations.isEmpty || self.unanswered?.observations.isEmpty == false
    }

    /// Takes out the next report; `nil` while one is under way, or when there is nothing to say.
    ///
    /// Tell what became of it: ``delivered(_:)``, ``refused()`` or ``failed()``.
    package mutating func next(now: Timestamp) -> UsageReport? {
        guard self.inFlight == nil else { return nil }
        if let unanswered {
            if self.isElsewhere { self.statistics.uncertain &+= unanswered.total }
            self.isElsewhere = false
            self.unanswered = nil
            self.inFlight = unanswered
            return unanswered
        }
        let keys = self.counts.keys.sorted().prefix(ClientLimits.usageEntriesPerReportMax)
        let entries = keys.map { key in
            UsageReport.Entry(key, self.counts.removeValue(forKey: key) ?? UsageCounts())
        }
        let sketches = self.sketches.drain(sketchesMax: ClientLimits.usageSketchesPerReportMax)
        guard
            !entries.isEmpty || !sketches.isEmpty || self.dropped > 0 || self.hasObservations
                || !self.activities.isEmpty || !self.events.isEmpty || !self.failures.isEmpty
        else {
            self.start = now
            return nil
        }
        self.number += 1
        var report = UsageReport(
            environment: self.environment,
            start: self.start,
            entries: entries,
            sketches: sketches,
            dropped: self.dropped,
            client: self.client,
            number: self.number
        )
        report.application = self.application
        report.failures = exchange(&self.failures, with: [])
        report.observations = self.observations.drain(bytes: UsageLimits.observationBytesMax)
        if !self.activities.isEmpty { report.units = [self.activities.removeFirst()] }
        var room = self.keepsEvents == true ? ClientLimits.rawEventBytesPerReportMax : 0
        if room > 0 { report.eventsDropped = exchange(&self.eventsDropped, with: 0) }
        while room > 0, let event = self.events.popFirst() {
            report.events.append(event)
            room -= event.reportedBytes
        }
        self.dropped = 0
        self.isElsewhere = false
        if self.counts.isEmpty { self.start = now }
        self.inFlight = report
        return report
    }

    /// The node has taken the report in.
    package mutating func delivered(_ receipt: UsageReceipt) {
        guard let report = self.inFlight else { return }
        self.inFlight = nil
        self.keepsEvents = receipt.keepsEvents
        if !receipt.keepsEvents { (self.events, self.eventsDropped) = ([], 0) }
        let sum = report.total
        self.statistics.reported &+= sum &- min(sum, receipt.dropped)
        self.statistics.dropped &+= receipt.dropped
    }

    /// The report did not arrive, as far as is known: the same goes out again.
    package mutating func failed() {
        self.unanswered = self.inFlight ?? self.unanswered
        self.inFlight = nil
    }

    /// No node will ever take the report: what it counted is lost.
    package mutating func refused() {
        guard let report = self.inFlight else { return }
        self.inFlight = nil
        self.drop(report.total)
        self.dropped &+= report.dropped
        self.eventsDropped = report.events.reduce(self.eventsDropped &+ report.eventsDropped) {
            $0 &+ $1.count
        }
        for lost in report.observations { self.observations.add(lost.asDropped) }
    }

    /// A node takes the reports, another one or the same: it is told of all users, since the last one may be lost with
    /// what it was told.
    package mutating func reconnected(to node: String) {
        if node != self.node { self.isElsewhere = true }
        self.node = node
        self.sketches.repeatAll()
    }

    /// Nothing is reported any more: what is left counts as dropped.
    package mutating func abandon() {
        for report in [self.inFlight, self.unanswered] { self.drop(report?.total ?? 0) }
        for counts in self.counts.values { self.drop(counts.total) }
        self.inFlight = nil
        self.unanswered = nil
        self.counts = [:]
        self.dropped = 0
    }

    private mutating func add(_ key: UsageKey, _ counts: UsageCounts) {
        if self.counts[key] != nil || self.counts.count < ClientLimits.usagePendingMax {
            self.counts[key, default: UsageCounts()].add(counts)
        } else if self.counts[key.withoutDimensions] != nil {
            self.counts[key.withoutDimensions]?.add(counts)
        } else {
            self.drop(counts.total)
        }
    }

    private mutating func drop(_ count: UInt64) {
        self.dropped &+= count
        self.statistics.dropped &+= count
    }
}

extension UsageReport {
    /// Evaluations and events that it counts.
    fileprivate var total: UInt64 { self.entries.reduce(0) { $0 &+ $1.counts.total } }
}
