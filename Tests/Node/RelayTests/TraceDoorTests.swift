import ClusterTestKit
import Flags
import Testing
import VirtualCluster

@Suite("OpenTelemetry traces at nodes and relays")
struct TraceDoorTests {
    @Test(arguments: [false, true])
    func aRequestCountsOnce(atRelay: Bool) throws {
        let shop = try Shop()
        let app = try atRelay ? shop.app.via(shop.sidecar()) : shop.app
        let request = app.span("1", ["kind": 2, "status": ["code": 2]])
        let child = app.span("2", ["parentSpanId": "1", "events": [.read("shop")]])
        try app.evaluate().success()
        for span in [child, child, request, request] {
            #expect(try app.export(span).success() == [:])
        }
        let whole = app.span("3", ["events": [.read("shop")]])
        for _ in 0..<2 { try app.export(whole).success() }
        shop.cluster.advance(by: .seconds(30))
        let metrics = try shop.admin.get("\(Acme.production)/metrics?flag=shop")["metrics"].array
        #expect(metrics.map { $0["usage_count"] } == [2])
        #expect(metrics.map { $0["error_rate"] } == [0.5])
    }

    @Test func aPartialSuccessSaysWhatDidNotCount() throws {
        let app = try Shop().app
        let unknown = try app.export(app.span("1", ["events": [.read("other")]])).success()
        let warning: JSON = [
            "rejectedSpans": "0", "errorMessage": "events were not counted: 2 unknown_flag",
        ]
        #expect(unknown["partialSuccess"] == warning)
        let invalid = try app.export(app.span("", ["events": [.read("shop")]])).success()
        #expect(invalid["partialSuccess"]["rejectedSpans"] == "1")
    }

    @Test func refusals() throws {
        let shop = try Shop()
        var nobody = shop.app
        nobody.token = "wrong"
        #expect(try nobody.export([:]).json(status: 401)["code"] == 16)
        #expect(try shop.admin.limited(to: "client_sdk").export([:]).status == 403)
        let foreign = ["bandera-environment": "acme/production"]
        #expect(
            try shop.stranger().request("POST", "/v1/traces", [:], headers: foreign).status == 403
        )
        #expect(try shop.app.request("GET", "/v1/traces").status == 405)
        let zstd = ["content-encoding": "zstd"]
        #expect(try shop.app.request("POST", "/v1/traces", [:], headers: zstd).status == 415)
        for (type, status) in [("text/plain", 415), ("application/x-protobuf", 400)] {
            let pending = try shop.app.begin("POST", "/v1/traces", text: "{", contentType: type)
            let response = try pending.response()
            #expect(response.status == status)
            #expect((response.headers("content-type") == [type]) == (status == 400))
        }
    }
}

extension User {
    /// A span of the user ana that has just ended.
    fileprivate func span(_ id: String, _ fields: JSON) -> JSON {
        let end = self.cluster.now.milliseconds * 1_000_000
        return fields.merging([
            "traceId": "a", "spanId": "\(id)", "startTimeUnixNano": "\(end - 1_000_000)",
            "endTimeUnixNano": "\(end)",
            "attributes": [["key": "user.id", "value": ["stringValue": "ana"]]],
        ])
    }

    fileprivate func export(_ span: JSON) throws -> VirtualResponse {
        try self.request(
            "POST",
            "/v1/traces",
            ["resourceSpans": [["scopeSpans": [["spans": [span]]]]]]
        )
    }
}

extension JSON {
    fileprivate static func read(_ flag: JSON) -> JSON {
        [
            "name": "feature_flag.evaluation",
            "attributes": [["key": "feature_flag.key", "value": ["stringValue": flag]]],
        ]
    }
}
