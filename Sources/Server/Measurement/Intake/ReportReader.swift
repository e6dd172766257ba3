package import BanderaClientProtocol
internal import BanderaUsage
package import BanderaWire
package import Events
package import FlagStore
package import Flags

extension UsageReport {
    /// The report with its `json` parsed, as the Swift SDK would have sent the same activity, and its raw events.
    package func parsed(
        in store: FlagStore,
        now: Timestamp
    ) throws(Status) -> (report: UsageReport, rows: [EventRow]) {
        guard let json = self.json else { return (self, []) }
        do throws(FlagsError) {
            return try ReportReader.read(json, of: self.environment, store, now: now)
        } catch {
            throw Status(
                code: .invalidArgument,
                message: error.message,
                detail: ErrorDetail(reason: .invalid)
            )
        }
    }
}

/// Reads the reports that `Clients/Specification.md` describes.
///
/// An SDK adds up the activity of many users, so a row that cannot be used costs only its own events.
/// Unknown members are ignored: the SDK may be newer than the node.
private struct ReportReader {
    private struct Use: Hashable {
        let flag: FlagKey
        let variation: String
    }

    private var report: UsageReport
    private var phases: ReportedPhases
    private var users: [Use: HyperLogLog] = [:]
    private var keyCount = 0
    private var buffer = ObservationBuffer(capacity: .max)

    static func read(
        _ json: [UInt8],
        of environment: EnvironmentID,
        _ store: FlagStore,
        now: Timestamp
    ) throws(FlagsError) -> (UsageReport, [EventRow]) {
        var rows = ReportedEvents()
        let head = try DocumentReader(opening: try Self.parse(json, into: &rows), "the report")
        let id = try head.text("id", default: "")
        try Self.check(id.utf8.count, MeasurementLimits.reportIDBytesMax, of: "bytes of id")
        let usage = try head.values("usage")
        let users = try head.values("users")
        let observations = try head.values("observations")
        _ = try head.values("events")
        let rowCount = usage.count + users.count + observations.count + rows.count
        try Self.check(rowCount, MeasurementLimits.reportRowsMax, of: "rows")
        var reader = Self(
            report: UsageReport(
                environment: environment,
                start: (try? head.momentIfAny("start")) ?? now,
                dropped: try head.whole("dropped", default: 0),
                client: id.isEmpty ? 0 : HyperLogLog.hash(id) | 1,
                number: 1
            ),
            phases: ReportedPhases(environment: environment, store: store)
        )
        reader.report.waitsForCommit = try head.bool("wait_for_commit", default: false)
        reader.report.application = head.field("application")
        reader.report.failures = try head.values("failures").prefix(ListMax.failedEvaluations)
            .compactMap { value in
                guard let row = try? DocumentReader(opening: value, "a row"),
                    let count: UInt64 = try? row.whole("count")
                else { return nil }
                return FailedEvaluations(
                    flag: row.field("flag"),
                    code: row.field("code"),
                    count: count
                )
            }
        for row in usage { reader.add(usage: row) }
        for row in users { reader.add(users: row) }
        try Self.check(reader.keyCount, MeasurementLimits.reportKeysMax, of: "keys")
        for row in observations { reader.add(observation: row) }
        reader.report.eventsDropped = try head.whole("events_dropped", default: 0)
        let events = rows.take(startingAt: reader.report.start)
        reader.report.eventsDropped &+= UInt64(rows.count - events.count)
        return (reader.finish(), events)
    }

    private init(report: UsageReport, phases: ReportedPhases) {
        self.report = report
        self.phases = phases
    }

    private static func parse(
        _ json: [UInt8],
        into rows: inout ReportedEvents
    ) throws(FlagsError) -> Value {
        func parse(_ json: [UInt8]) throws(FlagsError) -> Value {
            rows = ReportedEvents()
            let bounds = JSONReader.Bounds(bytesMax: MeasurementLimits.reportBytesMax)
            return try JSONReader.context(json, within: bounds, rowsOf: "events", &rows)
        }
        if let parsed = try? parse(json) { return parsed }
        return try parse(json.withValidUnicode)
    }

    private static func check(_ count: Int, _ limit: Int, of name: String) throws(FlagsError) {
        guard count > limit else { return }
        throw FlagsError(.limitExceeded, "the report has \(count) \(name); the limit is \(limit)")
    }

    private mutating func finish() -> UsageReport {
        let environment = self.report.environment
        self.report.sketches = self.users.map {
            UsageSketch(
                environment: environment,
                flag: $0.flag,
                variation: $0.variation,
                registers: $1.sparse
            )
        }
        self.report.observations = self.buffer.drain()
        return self.report
    }

    private mutating func reject(_ count: UInt64) {
        self.report.malformed = self.report.malformed.addingCapped(count)
    }

    // MARK: Usage

    private mutating func add(usage value: Value) {
        guard let row = try? DocumentReader(opening: value, "a row"),
            let counts = try? UsageCounts(known: row.value("counts"))
        else { return self.reject(1) }
        guard let flag = try? row.text("flag") else { return self.reject(counts.total) }
        let key = UsageKey(
            flag: FlagKey(flag),
            variation: row.field("variant"),
            company: row.field("company"),
            plan: row.field("plan"),
            role: row.field("role"),
            region: row.field("region")
        )
        if counts.total > 0 { self.report.entries.append(UsageReport.Entry(key, counts)) }
    }

    private mutating func add(users value: Value) {
        guard let row = try? DocumentReader(opening: value, "a row"),
            let flag = try? row.text("flag"), let keys = try? row.values("keys")
        else { return self.reject(1) }
        self.keyCount += keys.count
        let use = Use(flag: FlagKey(flag), variation: row.field("variant"))
        for case .string(let key) in keys where key.isUnit {
            _ = self.users[use, default: HyperLogLog()].insert(key)
        }
    }

    // MARK: Observations

    private mutating func add(observation value: Value) {
        guard let row = try? DocumentReader(opening: value, "a row") else { return self.reject(1) }
        let count: UInt32? = try? row.whole("count", default: 1)
        let lost = UInt64(count ?? 1)
        guard let flag = try? row.text("flag"), let id = try? row.revision("phase"),
            let phase = self.phases.phase(id, of: FlagKey(flag))
        else { return self.reject(lost) }
        let environment = self.report.environment
        if let dropped: UInt32 = try? row.wholeIfAny("dropped") {
            self.buffer.drop(UInt64(dropped), of: phase, in: environment)
        } else if let count, let observation = try? self.observation(row, count, in: phase) {
            self.buffer.add(observation, in: environment)
        } else {
            self.reject(lost)
            self.buffer.drop(lost, of: phase, in: environment)
        }
    }

    private func observation(
        _ row: DocumentReader,
        _ count: UInt32,
        in phase: CompiledPhase
    ) throws(FlagsError) -> Observation? {
        let unit = try row.text("unit")
        let time = try row.momentIfAny("time") ?? self.report.start
        guard unit.isUnit else { return nil }
        if let variation = try row.textIfAny("bypass") {
            return Observation(bypassServing: variation, at: time, ofUnit: unit, in: phase)
        }
        guard count > 0 else { return nil }
        guard let arm: Int = try row.wholeIfAny("arm") else {
            let total = EventTotal(count: UInt64(count), sum: try row.whole("sum", default: 0))
            return Observation(try row.text("event"), total, at: time, ofUnit: unit, in: phase)
        }
        guard (0..<ExperimentLimits.armsMax).contains(arm) else { return nil }
        let name = BuiltInEvent.evaluation.rawValue
        let total = EventTotal(count: UInt64(count))
        var exposure = Observation(name, total, at: time, ofUnit: unit, in: phase)
        var context = EvaluationContext(targetingKey: "")
        (context.company, context.plan, context.region) = (
            row.label("company"), row.label("plan"), row.label("region")
        )
        exposure?.expose(to: arm, variation: row.label("variant"), context)
        return exposure
    }
}

extension DocumentReader {
    /// A member that usage is counted by; `UsageRow.others` if it is no short string.
    fileprivate func field(_ name: String) -> String {
        guard let text = try? self.text(name, default: ""),
            text.utf8.count <= MeasurementLimits.reportStringBytesMax
        else { return UsageRow.others }
        return text
    }

    /// A member that names a slice of a guardrail; empty if it names none.
    fileprivate func label(_ name: String) -> String {
        let text = self.field(name)
        return text == UsageRow.others ? "" : text
    }
}

extension String {
    fileprivate var isUnit: Bool {
        (1...MeasurementLimits.reportStringBytesMax).contains(self.utf8.count)
    }
}

extension UsageCounts {
    private static let knownNames = Set(
        BuiltInEvent.allCases.flatMap { event -> [String] in
            let document = UsageCounts(event, EventTotal(count: 1, sum: 1)).document
            return if case .object(let fields) = document { fields.map(\.name) } else { [] }
        }
    )

    /// Reads the counts that this node knows.
    fileprivate init(known document: Value) throws(FlagsError) {
        guard case .object(let fields) = document else {
            throw FlagsError(.invalidDocument, "counts must be an object")
        }
        try self.init(document: .object(fields.filter { Self.knownNames.contains($0.name) }))
    }
}

extension [UInt8] {
    /// The JSON text with U+FFFD in place of invalid UTF-8, and of escapes of half a surrogate pair.
    fileprivate var withValidUnicode: [UInt8] {
        var bytes = Array(String(decoding: self, as: UTF8.self).utf8)
        func codeUnit(at index: Int) -> UInt16? {
            guard index + 6 <= bytes.count, bytes[index...].starts(with: #"\u"#.utf8) else {
                return nil
            }
            return UInt16(String(decoding: bytes[index + 2..<index + 6], as: UTF8.self), radix: 16)
        }
        var next = 0
        while next < bytes.count, let index = bytes[next...].firstIndex(of: UInt8(ascii: "\\")) {
            next = index + 2
            guard let unit = codeUnit(at: index), UTF16.isSurrogate(unit) else { continue }
            if UTF16.isLeadSurrogate(unit), UTF16.isTrailSurrogate(codeUnit(at: index + 6) ?? 0) {
                next = index + 12
            } else {
                bytes.replaceSubrange(index + 2..<index + 6, with: "fffd".utf8)
            }
        }
        return bytes
    }
}
