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

    @Test func rowsAreLimited() throws {
        #expect(try self.report(#""views": 1000000"#, rows: 500).units[0].counts.count == 500)
        #expect(throws: Status.self) { try self.report(#""views": 1"#, rows: 501) }
    }
}
