import BanderaClientProtocol
import BanderaWire
import Flags
import Gateway
import Testing

@Suite struct UsageRouteTests {
    private func report(
        _ counts: String,
        rows: Int = 1,
        context: String = "{}"
    ) throws -> UsageReport {
        let row = #"{"key": "menu", "variant": "on", "counts": {\#(counts)}}"#
        let flags = Array(repeating: row, count: rows).joined(separator: ",")
        let body = #"{"id": 7, "context": \#(context), "flags": [\#(flags)]}"#
        let path = "/api/v1/environments/acme/production/usage"
        let found = try APIRouter.read(try request("POST", path, [], body))
        guard case .reportUsage(let report) = found.asked else { throw NoAddress() }
        return report
    }

    @Test func theContextProvidesDimensionsAndUser() throws {
        let context = #"{"targetingKey": "ana", "plan": "PREMIUM"}"#
        let report = try self.report(#""views": 2"#, context: context)
        #expect(report.units.map(\.context.plan) == ["PREMIUM"])
        let views = UnitEvent("view", EventTotal(count: 2), flag: "menu", variant: "on")
        #expect(report.units.map(\.counts) == [[views]])
        #expect(report.client == 7 && report.countsUnits)
        #expect(try self.report("", context: context).units.map(\.counts) == [[]])
    }

    @Test func anAnonymousReportHasItsSignatureChecked() throws {
        #expect(try self.report(#""views": 1"#).units.count == 1)
    }

    @Test(arguments: [
        #""views": -1"#, #""views": 0.5"#, #""views": 1e300"#, #""views": 1000001"#,
        #""latencies": "18446744073709551615""#, #""latency_microseconds": 1"#,
        #""feedbacks": 1, "feedback_thousandths": 5001"#, #""likes": 1"#,
    ])
    func impossibleCountsAreRejected(counts: String) {
        #expect(throws: Status.self) { try self.report(counts) }
    }

    private func read(
        _ address: String,
        _ body: String,
        headers: [(String, String)] = []
    ) throws(Status) -> MethodCall? {
        let path = "/api/v1/environments/acme/production/\(address)"
        guard let request = try? request("POST", path, headers, body) else { return nil }
        return try APIRouter.read(request).asked
    }

    @Test func anEventHasAVariantAndTheHeaderASignature() throws {
        let body = #"{"events": [{"name": "error", "flag": "menu", "variant": "on"}]}"#
        let call = try self.read("usage", body, headers: [("bandera-context-signature", "ab")])
        guard case .reportUsage(let report) = call else { throw NoAddress() }
        #expect(report.units[0].signature == "ab" && report.units[0].events[0].variant == "on")
    }

    @Test(arguments: [
        (#""name": "feedback", "flag": "a", "value": 9"#, "value: feedback needs a value from 0"),
        (#""name": """#, "name: an event needs a name"),
        (#""name": 1"#, "name must be a string"),
        (#""name": "order", "variant": "on""#, "variant: a variant needs a flag"),
        (#""name": "order", "time": 1798286634"#, "time: write a time as whole milliseconds"),
        (#""name": "order", "time": 1798286634.04"#, "time: write a time as whole milliseconds"),
    ])
    func aRefusalNamesTheUnitAndTheEvent(event: String, problem: String) {
        let body = #"{"units": [{"context": {}}, {"context": {}, "events": [{\#(event)}]}]}"#
        let status = #expect(throws: Status.self) { try self.read("observations", body) }
        #expect(status?.message.hasPrefix("units[1]: events[0]: \(problem)") == true)
    }

    @Test(arguments: [
        (#""errors": -1"#, "errors must be a whole number, 0 or more"),
        (#""latency_microseconds": 1"#, "the sum latency_microseconds needs its count, latencies"),
        (#""feedback_thousandths": 1"#, "the sum feedback_thousandths needs its count, feedbacks"),
    ])
    func aRefusalNamesTheRowAndTheCount(counts: String, problem: String) {
        let status = #expect(throws: Status.self) { try self.report(counts) }
        #expect(status?.message == "flags[0]: counts: \(problem)")
    }

    @Test func rowsAreLimited() throws {
        #expect(try self.report(#""views": 1000000"#, rows: 500).units[0].counts.count == 500)
        #expect(throws: Status.self) { try self.report(#""views": 1"#, rows: 501) }
    }
}
