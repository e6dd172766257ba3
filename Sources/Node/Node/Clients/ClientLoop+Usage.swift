internal import BanderaClientProtocol
internal import Doors
internal import FlagStore
internal import Flags
internal import Service

/// Usage and observations that applications report.
extension ClientLoop {
    /// Counts a report, and answers with a receipt.
    func count(_ report: UsageReport, for call: any ServiceCall, _ caller: Caller) {
        let (usage, store, now) = (self.surroundings.usage, self.store, self.now)
        let count: @Sendable () -> UsageReceipt = {
            UsageReceipt(dropped: usage.report(report, from: caller, store, now: now))
        }
        // The evaluations of a batch would delay the other calls of this loop.
        if report.units.count > 1 {
            self.compute(call, for: report.environment.organization, count)
        } else {
            call.answer(count())
        }
    }

    /// Counts an application's evaluation of one flag as an exposure, if its door asks for that.
    func expose(_ request: EvaluateRequest, _ call: any ServiceCall, _ caller: Caller) {
        guard !caller.authority.role.isHuman,
            self.store.flag(request.environment, request.key)?.compiled.phase != nil,
            (call as? any ExposingCall)?.isExposure == true
        else { return }
        var report = UsageReport(environment: request.environment, start: self.now)
        let exposure = UnitEvent(exposureTo: request.key.rawValue)
        report.units = [UnitActivity(context: request.context, events: [exposure])]
        _ = self.surroundings.usage.report(report, from: caller, self.store, now: self.now)
    }
}
