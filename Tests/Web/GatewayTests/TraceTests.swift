import BanderaClientProtocol
import BanderaCompression
import BanderaWire
import Flags
import Gateway
import Testing

@Suite("OpenTelemetry traces as usage reports")
struct TraceTests {
    /// The export of opentelemetry-sdk 1.46 for Python: a request that fails after 250 ms, and its child
    /// span with the event of OpenFeature's tracing hook.
    private static let captured = """
        0a8c040a200a1e0a1662616e646572612e636f6e746578742e726567696f6e12040a024d5812e7030a060a04
        73686f7012d6020a10798cb2d34c488d483a3b8ba9baf1c9051208f9070fcc56971fc82208ad2c72129d773b
        672a0570726963653001393840ccd8bf38f618418feecfd8bf38f6185a8a02097692cfd8bf38f61812176665
        61747572655f666c61672e6576616c756174696f6e1a1e0a10666561747572655f666c61672e6b6579120a0a
        08636865636b6f75741a230a19666561747572655f666c61672e726573756c742e76616c756512060a047472
        75651a260a1a666561747572655f666c61672e726573756c742e726561736f6e12080a067374617469631a23
        0a1b666561747572655f666c61672e726573756c742e76617269616e7412040a026f6e1a200a176665617475
        72655f666c61672e636f6e746578742e696412050a03616e611a320a1a666561747572655f666c61672e7072
        6f76696465722e6e616d6512140a12496e2d4d656d6f72792050726f76696465727a00850100010000128301
        0a10798cb2d34c488d483a3b8ba9baf1c9051208ad2c72129d773b672a05474554202f300239a7d5c7d8bf38
        f618412788aee7bf38f6184a230a1762616e646572612e636f6e746578742e636f6d70616e7912080a06676c
        6f6265784a1b0a1562616e646572612e636f6e746578742e7365617473120218287a021802850100010000
        """.matches(of: /\w\w/).compactMap { UInt8($0.output, radix: 16) }

    private let joiner = TraceJoiner()

    private func join(
        _ body: [UInt8],
        as encoding: OTLPEncoding,
        in organization: String = "acme",
        at time: Int64 = 0
    ) throws(Status) -> TraceReport {
        self.joiner.join(
            try TraceBatch(body, as: encoding),
            in: EnvironmentID(organization: organization, environment: "production"),
            now: Timestamp(milliseconds: time)
        )
    }

    private func join(
        _ spans: [String],
        in organization: String = "acme",
        at time: Int64 = 0
    ) throws(Status) -> TraceReport {
        let list = spans.joined(separator: ",")
        let json = #"{"resourceSpans": [{"scopeSpans": [{"spans": [\#(list)]}]}]}"#
        return try self.join(Array(json.utf8), as: .json, in: organization, at: time)
    }

    @Test(arguments: [false, true])
    func theExportOfThePythonSDK(isCompressed: Bool) throws {
        let body = try #require(
            isCompressed ? Gzip.compress(Self.captured, level: 6) : Self.captured
        )
        let report = try self.join(body, as: .protobuf)
        #expect(
            report.events == [
                "ana checkout on evaluation 0", "ana checkout on latency 250000",
                "ana checkout on error 0",
            ]
        )
        let unit = try #require(report.usage.units.first)
        let context = EvaluationContext("ana", ["company": "globex", "region": "MX", "seats": 40])
        #expect(unit.context == context)
        let times: [Int64] = [1_798_687_497_808, 1_798_687_498_057, 1_798_687_498_057]
        #expect(unit.events.map(\.time.milliseconds) == times)
        #expect(report.usage.countsUnits && report.warning.isEmpty)
    }

    @Test func olderNamesAndUsersOfTheSpan() throws {
        let old = event(
            ["feature_flag.key": "a", "feature_flag.variant": "on"],
            name: "feature_flag"
        )
        let report = try self.join([
            span(1, ["user.id": "ana", "enduser.id": "other"], [old]),
            span(2, ["enduser.id": "ben"], [old]),
            span(3, ["user.id": "other"], [read("a", by: "eva")]),
        ])
        #expect(report.usage.units.map(\.context.targetingKey) == ["ana", "ben", "eva"])
        #expect(report.events.prefix(2) == ["ana a on evaluation 0", "ana a on latency 1000"])
    }

    @Test func readsCountOncePerRequestAndOnlyItsOwnFailure() throws {
        let report = try self.join([
            span(3, [:], [read("a")], #""parentSpanId": "2", "status": {"code": 2},"#),
            span(2, [:], [read("a")], #""parentSpanId": "1","#),
            span(1, [:], [read("a")]),
        ])
        #expect(report.events == ["ana a on evaluation 0", "ana a on latency 1000"])
    }

    @Test(arguments: [#""kind": 2,"#, #""kind": 5,"#, #""flags": 768,"#])
    func aRequestCanHaveAParentInAnotherService(mark: String) throws {
        let report = try self.join([span(2, [:], [read("a")], #""parentSpanId": "F","# + mark)])
        #expect(report.events.count == 2)
    }

    @Test func exposuresOfABanderaSDKAndFailedEvaluationsAreLeftOut() throws {
        let events = [
            read("a", ["feature_flag.provider.name": "Bandera"]),
            read("b", ["error.type": "flag_not_found"]),
            event(["feature_flag.key": "c"], name: "exception"),
        ]
        #expect(try self.join([span(1, [:], events)]).events == ["ana a on latency 1000"])
    }

    @Test(arguments: ["Bandera", "OpenFeature Remote Evaluation Protocol Provider", "ofrep"])
    func readsThatTheirProviderCountsDoNotDiluteAFailure(provider: String) throws {
        let reads = Array(repeating: read("a", ["feature_flag.provider.name": provider]), count: 3)
        let report = try self.join([span(1, [:], reads, #""status": {"code": 2},"#)])
        #expect(report.events == ["ana a on latency 1000", "ana a on error 0"])
        #expect(report.usage.units.flatMap(\.events).map(\.total.count) == [1, 3])
    }

    @Test func evaluationsWaitForTheirRequestAlsoThroughRetries() throws {
        let child = span(3, [:], [read("a")], #""parentSpanId": "2","#)
        for batch in [child, child, span(2, [:], [], #""parentSpanId": "1","#)] {
            let report = try self.join([batch])
            #expect(report.events.isEmpty && report.warning.isEmpty)
            self.joiner.accepted(report)
        }
        let request = span(1, ["bandera.context.plan": "GOLD"], [])
        #expect(try self.join([request], in: "globex").events.isEmpty)
        let (refused, retried) = (try self.join([request]), try self.join([request]))
        #expect(retried.usage == refused.usage)
        #expect(retried.events == ["ana a on evaluation 0", "ana a on latency 1000"])
        #expect(retried.usage.units.first?.context.plan == "GOLD")
        self.joiner.accepted(retried)
        let later = try self.join([request], at: OTLPLimits.waitMilliseconds + 1)
        #expect(later.events.isEmpty && later.warning.isEmpty)
        #expect(later.usage.client == retried.usage.client)
        #expect(try self.join([child]).usage.client != retried.usage.client)
    }

    @Test func waitingEndsWithAWarning() throws {
        _ = try self.join([span(2, [:], [read("a")], #""parentSpanId": "1","#)])
        let report = try self.join([span(1, [:], [])], at: OTLPLimits.waitMilliseconds + 1)
        #expect(report.events.isEmpty && report.rejectedSpans == 0)
        #expect(report.warning.contains("1 earlier requests"))
    }

    @Test func waitingEvaluationsHaveALimitForEachOrganization() throws {
        let large = String(repeating: "x", count: 250)
        let attributes = Dictionary(
            uniqueKeysWithValues: (0..<16).map { ("bandera.context.a\($0)", large) }
        )
        let children = (2..<19).map { id in
            span(id, attributes, (0..<100).map { read("f\(id)-\($0)") }, #""parentSpanId": "1","#)
        }
        let report = try self.join(children)
        #expect(report.rejectedSpans > 0 && report.warning.contains("too many evaluations wait"))
        #expect(try self.join([children[0]], in: "globex").rejectedSpans == 0)
    }

    @Test func impossibleSpansAreRejectedAlone() throws {
        let report = try self.join([
            span(0, [:], [read("a")]),
            span(1, [:], [read("a")], #""parentSpanId": "1","#),
            span(2, [:], [read("a")], end: 1),
            span(3, [:], (0..<501).map { read("f\($0)") }),
            span(4, [:], [read("b")]),
        ])
        #expect(report.rejectedSpans == 4)
        #expect(report.events == ["ana b on evaluation 0", "ana b on latency 1000"])
    }

    @Test func bodiesThatCannotBeRead() throws {
        func status(_ body: [UInt8], as encoding: OTLPEncoding = .protobuf) -> Int {
            do {
                _ = try TraceBatch(body, as: encoding)
                return 200
            } catch {
                return error.httpStatus
            }
        }
        #expect(status([]) == 200 && status(Array("{}".utf8), as: .json) == 200)
        #expect(
            Self.captured.indices.dropFirst().allSatisfy {
                status(Array(Self.captured[..<$0])) == 400
            }
        )
        #expect(status([0x0A] + Array(repeating: 0xFF, count: 9) + [1]) == 400)
        #expect(status([0x1F, 0x8B, 0]) == 400)
        for text in ["[]", "{", #"{"resourceSpans": [1]}"#] {
            #expect(status(Array(text.utf8), as: .json) == 400)
        }
        let zeros = [UInt8](repeating: 0, count: OTLPLimits.batchBytesMax + 1)
        #expect(status(try #require(Gzip.compress(zeros, level: 1))) == 413)
        let oneSpan: [UInt8] = [0x0A, 4, 0x12, 2, 0x12, 0]
        #expect(
            status(Array(repeatElement(oneSpan, count: OTLPLimits.spansMax + 1).joined())) == 413
        )
    }

    @Test func responses() {
        #expect(OTLPEncoding.protobuf.success(rejectedSpans: 0, warning: "").isEmpty)
        #expect(OTLPEncoding.json.success(rejectedSpans: 0, warning: "") == Array("{}".utf8))
        // As the package opentelemetry-proto encodes it.
        let partial: [UInt8] = [0x0A, 0x07, 0x08, 0xAC, 0x02, 0x12, 0x02, 0x6E, 0x6F]
        #expect(OTLPEncoding.protobuf.success(rejectedSpans: 300, warning: "no") == partial)
    }
}

/// A span that takes a millisecond; `more` has further members.
private func span(
    _ id: Int,
    _ attributes: [String: String],
    _ events: [String],
    _ more: String = "",
    end: Int = 2_000_000
) -> String {
    """
    {"traceId": "5B8EFFF798038103D269B633813FC60C", "spanId": "\(String(id, radix: 16))", \(more)
    "startTimeUnixNano": "1000000", "endTimeUnixNano": \(end), "attributes": \(list(attributes)),
    "events": [\(events.joined(separator: ","))]}
    """
}

private func read(_ flag: String, by user: String = "ana", _ more: [String: String] = [:]) -> String
{
    let attributes = [
        "feature_flag.key": flag, "feature_flag.result.variant": "on",
        "feature_flag.context.id": user,
    ]
    return event(attributes.merging(more) { $1 })
}

private func event(
    _ attributes: [String: String],
    name: String = "feature_flag.evaluation"
) -> String {
    #"{"name": "\#(name)", "timeUnixNano": "1500000", "attributes": \#(list(attributes))}"#
}

private func list(_ attributes: [String: String]) -> String {
    let pairs = attributes.map { #"{"key": "\#($0)", "value": {"stringValue": "\#($1)"}}"# }
    return "[\(pairs.joined(separator: ","))]"
}

extension TraceReport {
    fileprivate var events: [String] {
        self.usage.units.flatMap { unit in
            unit.events.map {
                "\(unit.context.targetingKey) \($0.flag) \($0.variant) \($0.name) \($0.thousandths)"
            }
        }
    }

    fileprivate var warning: String { self.warning(given: UsageReceipt(dropped: 0)) }
}
