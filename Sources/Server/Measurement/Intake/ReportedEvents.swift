internal import BanderaClientProtocol
internal import Flags

/// Collects the raw events of an SDK's report while it is parsed; a report has thousands.
final class ReportedEvents {
    private enum Member: String {
        case name, flag, variant, user, company, plan, role, region
        case time, count, sum, revision, phase, metadata
    }

    private static let noTime = Timestamp(milliseconds: -1)
    private static let blank = RawEvent(
        "",
        EventTotal(count: 1),
        at: noTime,
        of: EvaluationContext(targetingKey: "")
    )

    /// The rows, with the unusable ones.
    private(set) var count = 0
    private(set) var events: [RawEvent] = []
    /// The members of the previous row, which most rows repeat.
    private var layout: [(name: String, member: Member?)] = []

    func add(_ fields: [Value.Field]?) {
        self.count += 1
        guard self.count <= MeasurementLimits.reportRowsMax, let fields,
            let event = Self.event(fields, &self.layout)
        else { return }
        self.events.append(event)
    }

    /// The events; those without a time get the start of the report.
    func take(startingAt start: Timestamp) -> [RawEvent] {
        var events = exchange(&self.events, with: [])
        for index in events.indices where events[index].time == Self.noTime {
            events[index].time = start
        }
        return events
    }

    private static func event(
        _ fields: [Value.Field],
        _ layout: inout [(name: String, member: Member?)]
    ) -> RawEvent? {
        var event = Self.blank
        for (index, field) in fields.enumerated() {
            if index == layout.count { layout.append(("", nil)) }
            if layout[index].name != field.name {
                layout[index] = (field.name, Member(rawValue: field.name))
            }
            guard let member = layout[index].member else { continue }
            switch (member, field.value) {
            case (_, .null): continue
            case (.metadata, let metadata): event.metadata = metadata
            case (.name, .string(let text)): event.name = text
            case (.flag, .string(let text)): event.flag = text
            case (.variant, .string(let text)): event.variation = text
            case (.user, .string(let text)): event.user = text
            case (.company, .string(let text)): event.company = text
            case (.plan, .string(let text)): event.plan = text
            case (.role, .string(let text)): event.role = text
            case (.region, .string(let text)): event.region = text
            case (_, .string), (.user, .number): return nil
            case (_, .number(let number)):
                switch (member, UInt64(exactly: number)) {
                case (.sum, _): event.value = number / Double(EventTotal.scale)
                case (.time, let whole?):
                    event.time = Timestamp(milliseconds: Int64(clamping: whole))
                case (.count, let whole?): event.count = whole
                case (.revision, let whole?): event.revision = Revision(whole)
                case (.phase, let whole?): event.phase = Revision(whole)
                case (.time, _), (.count, _), (.revision, _), (.phase, _): return nil
                default: continue
                }
            default: continue
            }
        }
        return event.name.isEmpty ? nil : event
    }
}
