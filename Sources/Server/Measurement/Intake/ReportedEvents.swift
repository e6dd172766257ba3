internal import BanderaClientProtocol
internal import Events
internal import Flags

/// Collects the raw events of an SDK's report while it is parsed; a report has thousands.
struct ReportedEvents: JSONRowVisitor {
    private enum Member {
        case text(EventRow.Text)
        case time, count, sum, revision, phase, metadata, unknown
    }

    private static let members: [(name: UInt64, member: Member)] = [
        ("name", Member.text(.name)), ("flag", .text(.flag)), ("variant", .text(.variation)),
        ("user", .text(.user)),
        ("company", .text(.company)), ("plan", .text(.plan)), ("role", .text(.role)),
        ("region", .text(.region)),
        ("time", .time), ("count", .count), ("sum", .sum), ("revision", .revision),
        ("phase", .phase), ("metadata", .metadata),
    ].map { (name: String, member) in (name.withBytes(ReportedEvents.key), member) }

    private var builder = EventRow.Builder()
    private var member = Member.unknown
    private var isUsable = true
    private var hasTime = false
    /// The positions of the kept rows without a time.
    private var undated: [Int] = []
    private var kept = 0
    /// The rows, with the unusable ones.
    private(set) var count = 0

    /// The events; those without a time get the start of the report.
    mutating func take(startingAt start: Timestamp) -> [EventRow] {
        var rows = exchange(&self.builder, with: EventRow.Builder()).finish()
        for index in self.undated { rows[index].time = start }
        return rows
    }

    /// A name of up to eight bytes as a number; 0 for others.
    private static func key(_ name: Span<UInt8>) -> UInt64 {
        guard name.count <= 8, name.isEmpty || name[0] != 0 else { return 0 }
        var key: UInt64 = 0
        for index in name.indices { key = key &<< 8 | UInt64(name[index]) }
        return key
    }

    mutating func begin(member name: Span<UInt8>) {
        let key = Self.key(name)
        self.member = Self.members.first { $0.name == key }?.member ?? .unknown
    }

    mutating func take(plain text: Span<UInt8>) {
        switch self.member {
        case .text(let column): self.builder.set(column, plain: text)
        default: self.take(.string(""))
        }
    }

    mutating func take(_ value: Value) {
        switch (self.member, value) {
        case (.unknown, _): break
        case (.metadata, _): self.builder.setMetadata(value)
        case (.text(let column), .string(let text)): self.builder.set(column, to: text)
        case (_, .string), (.text(.user), .number): self.isUsable = false
        case (.sum, .number(let sum)):
            self.builder.row.total.sum = EventTotal(value: sum / Double(EventTotal.scale))?.sum ?? 0
        case (.text, _): break
        case (let member, .number(let number)):
            guard let whole = UInt64(exactly: number) else {
                self.isUsable = false
                return
            }
            self.set(member, to: whole)
        default: break
        }
    }

    private mutating func set(_ member: Member, to number: UInt64) {
        switch member {
        case .time:
            self.builder.row.time = Timestamp(milliseconds: Int64(clamping: number))
            self.hasTime = true
        case .count: self.builder.row.total.count = number
        case .revision: self.builder.row.revision = Revision(number)
        case .phase: self.builder.row.phase = Revision(number)
        case .text, .sum, .metadata, .unknown: break
        }
    }

    mutating func endRow() {
        self.count += 1
        let isKept =
            self.isUsable && self.builder.isNamed && self.count <= MeasurementLimits.reportRowsMax
        self.builder.endRow(isKept: isKept)
        if isKept {
            if !self.hasTime { self.undated.append(self.kept) }
            self.kept += 1
        }
        (self.isUsable, self.hasTime) = (true, false)
    }
}
