import BanderaClient
import BanderaClientProtocol
import Flags
import Gateway
import Testing

/// The steps of a file in `Tests/SDK/Conformance/streams`.
///
/// The node's encoder writes the events, and the Swift SDK's receiver must meet the expectations.
struct StreamScript {
    static let environment = EnvironmentID(organization: "acme", environment: "production")
    static let now = Timestamp(milliseconds: 1_798_000_000_000)
    static let heartbeat = Self.text(StreamHeartbeat(time: Self.now, isStale: false).event)

    /// The epoch of the following events.
    var epoch: UInt64 = 0xA1
    private var steps: [Value] = []
    private var receiver = WatchReceiver(environment: Self.environment)

    /// The file, with a step on each line.
    func json(description: String) -> String {
        let steps = self.steps.map { "  " + $0.json }.joined(separator: ",\n")
        return "{\"description\": \(Value.string(description).json), \"steps\": [\n\(steps)\n]}\n"
    }

    /// The client connects, and the node greets it.
    mutating func connect(after id: String? = nil, as edit: (String) -> [String] = { [$0] }) {
        self.receiver.reopened()
        let request = self.receiver.request
        let place = EventPlace(revision: request.from, epoch: request.epoch)
        #expect(id == (request.hasBasis ? place.text : nil))
        self.steps.append(["connect": ["last_event_id": id.map(Value.string) ?? .null]])
        let hello = StreamHello(
            stream: "1-\(self.steps.count)",
            node: 1,
            region: "MX",
            heartbeat: StreamHeartbeat(time: Self.now, isStale: false),
            expiresAt: nil
        )
        for text in edit(Self.text(ServerSentEvent.greeting + hello.event)) {
            self.send(text: text)
        }
    }

    /// Sends an event, in the pieces that `edit` makes of its text.
    mutating func send(_ event: WatchEvent, as edit: (String) -> [String] = { [$0] }) {
        for text in edit(self.text(of: event)) { self.send(text: text) }
        let outcome = self.receiver.received(WatchMessage(event: event, epoch: self.epoch))
        if case .broken(let problem) = outcome { Issue.record("\(problem)") }
    }

    /// Sends a text that must not change the client's flags.
    mutating func send(text: String) { self.steps.append(["send": .string(text)]) }

    func text(of event: WatchEvent) -> String {
        let message = WatchMessage(event: event, epoch: self.epoch)
        return Self.text(message.events(in: .sdk, of: Self.environment))
    }

    mutating func close() { self.steps.append(["close": true]) }

    /// - Parameter failing: flags that an edit has made errors, which the receiver does not see.
    mutating func expect(_ revision: UInt64, _ values: [String: Value], failing: [String] = []) {
        let (rules, ana) = (self.receiver.ruleset, EvaluationContext(targetingKey: "ana"))
        #expect(rules.revision == Revision(revision))
        for (key, value) in values {
            #expect(rules.evaluate(FlagKey(key), ana, now: Self.now).value ?? .null == value)
        }
        let fields =
            values.map { Value.Field(name: $0, value: $1) }
            + failing.map { Value.Field(name: $0, value: .null) }
        let sorted = Value.object(fields.sorted { $0.name < $1.name })
        self.steps.append(["expect": ["revision": .whole(revision), "values": sorted]])
    }

    private static func text(_ bytes: [UInt8]) -> String { String(decoding: bytes, as: UTF8.self) }
}

extension WatchEvent {
    static func part(
        _ revision: UInt64,
        _ flags: [Flag],
        segments: [Segment] = [],
        first: Bool = true,
        last: Bool = true
    ) -> WatchEvent {
        .snapshot(
            Snapshot(
                revision: Revision(revision),
                flags: flags,
                segments: segments,
                isFirst: first,
                isLast: last
            )
        )
    }

    /// Changes with the revisions from `first` on.
    static func changes(from first: UInt64, _ items: Change.Item..., urgent: Bool = false) -> Self {
        let changes = zip(first..., items).map { revision, item in
            Change(
                revision: Revision(revision),
                environment: StreamScript.environment,
                item: item,
                isUrgent: urgent
            )
        }
        let last = Revision(first + UInt64(items.count) - 1)
        return .changes(Changes(revision: last, changes: changes))
    }
}

extension Flag {
    /// A flag that serves `value` to everybody, or only to a segment and `false` to the others.
    static func serving(
        _ value: Value,
        _ key: String,
        at revision: UInt64,
        to segment: String? = nil,
        isArchived: Bool = false
    ) -> Flag {
        var definition = FlagDefinition(
            key: FlagKey(key),
            enabled: true,
            status: .active,
            rollout: segment == nil ? .all : .none,
            variations: [
                Variation(name: "on", value: value), Variation(name: "off", value: false),
            ],
            onVariation: "on",
            offVariation: "off",
            salt: key,
            bucketBy: "targetingKey"
        )
        if case .string = value { definition.variations[1] = Variation(name: "off", value: "") }
        if let segment {
            let clause = Clause(attribute: "", .segment, [.string(segment)])
            definition.targeting.rules = [Rule(id: "r", clauses: [clause], serve: .variation("on"))]
        }
        return Flag(
            definition: definition,
            isArchived: isArchived,
            createdAt: StreamScript.now,
            createdBy: "",
            updatedAt: StreamScript.now,
            updatedBy: "",
            revision: Revision(revision),
            createdRevision: Revision(revision),
            recordedStart: nil,
            recordedEnd: nil,
            release: nil,
            phase: nil
        )
    }
}

extension Segment {
    static func of(_ user: String, _ key: String, at revision: UInt64) -> Segment {
        var definition = SegmentDefinition(key: key)
        definition.included = [user]
        return Segment(
            definition: definition,
            createdAt: StreamScript.now,
            createdBy: "",
            updatedAt: StreamScript.now,
            updatedBy: "",
            revision: Revision(revision)
        )
    }
}
