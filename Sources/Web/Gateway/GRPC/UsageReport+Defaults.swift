internal import BanderaClientProtocol
internal import BanderaWire
internal import Flags

extension UsageReport {
    /// The report of a generated client, whose unset fields would otherwise make it count for nothing.
    func withDefaults() throws(Status) -> UsageReport {
        guard self.client == 0 || self.number > 0 else {
            throw Status(
                code: .invalidArgument,
                message: "a report with a client needs a number, from 1"
            )
        }
        var report = self
        if self.entries.isEmpty, self.observations.isEmpty { report.countsUnits = true }
        for index in report.units.indices {
            if report.units[index].counts.contains(where: { UnitEvent.isMetric($0.name) }) {
                let names = BuiltInEvent.allCases.map(\.rawValue).joined(separator: ", ")
                throw Status(
                    code: .invalidArgument,
                    message: "each name in units[\(index)].counts must be one of \(names)"
                )
            }
            for event in report.units[index].events.indices
            where report.units[index].events[event].count == 0 {
                report.units[index].events[event].count = 1
            }
        }
        return report
    }
}
