internal import BanderaClientProtocol
package import Flags
internal import Service

extension APIRoute {
    /// The exposures and outcomes of many units, as a server reports them.
    static let reportObservations = APIRoute(
        .post,
        [.word("environments"), .pair("environment"), .word("observations")],
        body: .members,
        names: UsageReport.headNames + ["units"]
    ) { reader throws(FlagsError) in
        var report = try UsageReport(head: reader)
        try checkLimit(try reader.values("units").count, GatewayLimits.unitsMax, of: "units")
        for unit in try reader.parts("units", ["context", "exposures", "events"]) {
            var events: [UnitEvent] = []
            for exposure in try unit.parts("exposures", ["flag", "variant"] + UnitEvent.details) {
                let variant = try exposure.text("variant", default: "")
                let event = UnitEvent(exposureTo: try exposure.text("flag"), variant: variant)
                events.append(try event.detailed(by: exposure))
            }
            events += try UnitEvent.outcomes(in: unit)
            report.units.append(
                UnitActivity(context: try unit.item("context"), start: report.start, events: events)
            )
        }
        return .read(report, MethodCall.reportUsage)
    }
}

extension APIRouter {
    /// The largest body that a token of this role may send to an address.
    package static func bodyBytesMax(at address: WebAddress, for role: Role) -> Int {
        if role.isHuman { return GatewayLimits.bodyBytesMax }
        let path = address.path.dropFirst(self.root.count)
        let isBatch = role == .serverSDK && APIRoute.reportObservations.match(path) != nil
        return isBatch ? GatewayLimits.batchBytesMax : GatewayLimits.contextBytesMax
    }
}

extension UnitEvent {
    /// The members that exposures and outcomes share.
    fileprivate static let details = ["time", "metadata"]

    fileprivate func detailed(by reader: DocumentReader) throws(FlagsError) -> UnitEvent {
        var event = self
        event.time = try reader.momentIfAny("time") ?? event.time
        if reader.has("metadata") { event.metadata = reader.value("metadata") }
        return event
    }

    /// Reads the member `events`.
    static func outcomes(in reader: DocumentReader) throws(FlagsError) -> [UnitEvent] {
        try checkLimit(try reader.values("events").count, UnitActivity.eventsMax, of: "events")
        return try reader.parts("events", ["name", "flag", "value"] + Self.details).map {
            part throws(FlagsError) in
            let (name, flag) = (try part.text("name"), try part.text("flag", default: ""))
            let value = try part.numberIfAny("value")
            return try part.within("name") { () throws(FlagsError) in
                try UnitEvent(outcome: name, flag: flag, value: value)
            }.detailed(by: part)
        }
    }

    private init(outcome name: String, flag: String, value: Double?) throws(FlagsError) {
        func invalid(_ problem: String) -> FlagsError { FlagsError(.invalidDocument, problem) }
        guard let total = EventTotal(value: value ?? 0) else {
            throw invalid("a value must be within ±\(Int64(ExperimentLimits.valueMax))")
        }
        switch BuiltInEvent(rawValue: name) {
        case .evaluation: throw invalid("report evaluations as exposures, not as events")
        case .some where flag.isEmpty: throw invalid("the event \(name) needs a flag")
        case .latency where value ?? -1 < 0:
            throw invalid("a latency needs a value of 0 or more milliseconds")
        case .feedback where !(0...5).contains(value ?? -1):
            throw invalid("feedback needs a value from 0 to 5")
        default: self.init(name, total, flag: flag)
        }
    }
}
