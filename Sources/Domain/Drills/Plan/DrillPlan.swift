package import BanderaValues

/// A drill as a file describes it: which nodes fail how, under which load, and what must hold.
package struct DrillPlan: Sendable {
    /// The longest that one fault may last; nodes refuse more.
    package static let faultMillisecondsMax: Int64 = 600_000
    /// The longest that a fault may wait for its turn.
    static let delayMillisecondsMax: Int64 = 3_600_000
    /// The longest that the synchronization of a file may be delayed; nodes refuse more.
    static let diskDelayMillisecondsMax: Int64 = 10_000
    /// The longest that a round trip may be delayed; nodes refuse more.
    static let linkDelayMillisecondsMax: Int64 = 1_000
    /// The most packets that a link may lose; nodes refuse more.
    static let lossPercentMax = 30
    package static let stepsMax = 32
    static let nodesMax = 64
    static let textBytesMax = 2_000

    package var name: String
    package var title: LocalizedText
    /// What is expected to happen.
    package var hypothesis: LocalizedText
    /// How many voters the cluster must have at least.
    package var nodes = 3
    /// How long the load runs before the first fault, in milliseconds.
    package var quiet: Int64 = 3_000
    /// How long it runs after all nodes are well again, in milliseconds.
    package var settle: Int64 = 2_000
    /// The round trips that are added between regions during the whole drill.
    package var distances: RegionDistances?
    package var steps: [DrillStep]
    package var load = DrillLoad()
    package var objectives = DrillObjectives.standard
    /// What ends the drill early: it does more harm than it was meant to.
    package var stopWhen = DrillObjectives([.withoutWrites: 60_000])

    private static let names = [
        "drill", "title", "hypothesis", "nodes", "quiet", "settle", "faults", "load", "objectives",
        "stop_when", "round_trips",
    ]

    /// Reads the description of a drill.
    ///
    /// - Parameter standard: the objectives where the drill has none of its own.
    package init(
        document: Value,
        standard: DrillObjectives = .standard
    ) throws(FlagsError) {
        let reader = try DocumentReader(document, "a drill", Self.names)
        self.name = try reader.text("drill")
        let isName = self.name.utf8.allSatisfy { character in
            (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(character)
                || (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(character)
                || character == UInt8(ascii: "-")
        }
        guard isName, (1...64).contains(self.name.utf8.count) else {
            throw FlagsError(
                .invalidDocument,
                "\"drill\" must be a name of 1 to 64 of a-z, 0-9 and '-'"
            )
        }
        self.title = try LocalizedText("title", of: reader)
        self.hypothesis = try LocalizedText("hypothesis", of: reader)
        if self.title.en.isEmpty { self.title = LocalizedText(en: self.name, es: self.name) }
        self.nodes = try reader.whole("nodes", default: self.nodes)
        guard (1...Self.nodesMax).contains(self.nodes) else {
            throw FlagsError(
                .invalidDocument,
                "nodes must be from 1 to \(Self.nodesMax)",
                member: "nodes"
            )
        }
        for (name, text) in [("title", self.title), ("hypothesis", self.hypothesis)]
        where max(text.en.utf8.count, text.es.utf8.count) > Self.textBytesMax {
            throw FlagsError(
                .invalidDocument,
                "\(name) has more than \(Self.textBytesMax) bytes",
                member: name
            )
        }
        self.quiet = try reader.durationIfAny("quiet") ?? self.quiet
        self.settle = try reader.durationIfAny("settle") ?? self.settle
        self.steps = try reader.items("faults")
        guard (1...Self.stepsMax).contains(self.steps.count) else {
            throw FlagsError(
                .invalidDocument,
                "a drill has from 1 to \(Self.stepsMax) faults",
                member: "faults"
            )
        }
        guard max(self.quiet, self.settle) <= Self.faultMillisecondsMax else {
            throw FlagsError(.invalidDocument, "'quiet' and 'settle' last at most 10m")
        }
        self.distances = try RegionDistances("round_trips", of: reader)
        self.load = try DrillLoad("load", of: reader)
        guard self.load.relays > 0 || !self.steps.contains(where: { $0.fault == .killRelay }) else {
            throw FlagsError(
                .invalidDocument,
                "'kill_relay' needs relays: set 'relays' in 'load'",
                member: "faults"
            )
        }
        self.objectives = standard
        try self.objectives.change(by: "objectives", of: reader)
        try self.stopWhen.change(by: "stop_when", of: reader, measures: DrillMeasure.live)
    }

    /// Whether nodes must allow drills.
    package var needsPermission: Bool {
        self.distances != nil || self.steps.contains { $0.fault.needsPermission }
    }
}
