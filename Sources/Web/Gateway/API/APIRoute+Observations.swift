internal import BanderaClientProtocol
package import Flags

extension APIRoute {
    /// The exposures and outcomes of many units, as a server reports them.
    static let reportObservations = APIRoute(
        .post,
        [.word("environments"), .pair("environment"), .word("observations")],
        body: .members,
        names: UsageReport.headNames + ["units"]
    ) { reader throws(FlagsError) in try .report(reader, UsageReport.init(ofUnits:)) }
}

extension UsageReport {
    fileprivate init(ofUnits reader: DocumentReader) throws(FlagsError) {
        try self.init(head: reader)
        try checkLimit(try reader.values("units").count, GatewayLimits.unitsMax, of: "units")
        for unit in try reader.parts("units", ["context", "exposures", "events"]) {
            var events: [UnitEvent] = []
            for exposure in try unit.parts("exposures", UnitEvent.details) {
                let event = UnitEvent(exposureTo: try exposure.text("flag"))
                events.append(try event.detailed(by: exposure))
            }
            events += try UnitEvent.outcomes(in: unit)
            self.units.append(
                UnitActivity(context: try unit.item("context"), start: self.start, events: events)
            )
        }
    }
}

extension APIRouter {
    /// The largest body that a token of this role may send to an address.
    package static func bodyBytesMax(at address: WebAddress, for role: Role) -> Int {
        if role.isHuman { return GatewayLimits.bodyBytesMax }
        let path = address.path.dropFirst(self.root.count)
        let isBatch =
            role == .serverSDK
            && [APIRoute.reportObservations, .report].contains { $0.match(Array(path)) != nil }
        return isBatch ? GatewayLimits.batchBytesMax : ClientProtocolLimits.contextBytesMax
    }
}

extension UnitEvent {
    /// The members that exposures and outcomes share.
    fileprivate static let details = ["flag", "variant", "time", "metadata"]

    fileprivate func detailed(by reader: DocumentReader) throws(FlagsError) -> UnitEvent {
        var event = self
        event.variant = try reader.text("variant", default: "")
        event.time = try reader.eventTime("time") ?? event.time
        if reader.has("metadata") { event.metadata = reader.value("metadata") }
        return event
    }

    /// Reads the member `events`.
    static func outcomes(in reader: DocumentReader) throws(FlagsError) -> [UnitEvent] {
        let count = try reader.values("events").count
        try reader.within("events") { () throws(FlagsError) in
            try checkLimit(count, UnitActivity.eventsMax, of: "events")
        }
        return try reader.parts("events", ["name", "value"] + Self.details).map {
            part throws(FlagsError) in try UnitEvent(outcome: part).detailed(by: part)
        }
    }

    private init(outcome part: DocumentReader) throws(FlagsError) {
        let (name, flag) = (try part.text("name"), try part.text("flag", default: ""))
        let value = try part.numberIfAny("value")
        guard let total = EventTotal(value: value ?? 0) else {
            try part.refuse("value", "a value must be within ±\(Int64(ExperimentLimits.valueMax))")
        }
        if name.isEmpty { try part.refuse("name", "an event needs a name") }
        if flag.isEmpty, try !part.text("variant", default: "").isEmpty {
            try part.refuse("variant", "a variant needs a flag")
        }
        switch BuiltInEvent(rawValue: name) {
        case .evaluation: try part.refuse("name", "report evaluations as exposures, not as events")
        case .some where flag.isEmpty: try part.refuse("name", "the event \(name) needs a flag")
        case .latency where value ?? -1 < 0:
            try part.refuse("value", "a latency needs a value of 0 or more milliseconds")
        case .feedback where !(0...5).contains(value ?? -1):
            try part.refuse("value", "feedback needs a value from 0 to 5")
        default: self.init(name, total, flag: flag)
        }
    }
}
