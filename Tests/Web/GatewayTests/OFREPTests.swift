import BanderaClientProtocol
import BanderaWire
import Flags
import Gateway
import Service
import Testing

@Suite struct OFREPTests {
    private static let caller = Authority(
        role: .serverSDK,
        organization: "acme",
        environment: "production"
    )

    private func read(
        _ target: String,
        _ body: String,
        by caller: Authority = Self.caller,
        headers: [(String, String)] = []
    ) throws -> OFREPRequest {
        try OFREPRouter.read(try request("POST", target, headers, body), by: caller)
    }

    private func single(
        _ evaluation: Evaluation,
        isFractional: Bool = false
    ) throws -> (Int, String) {
        let asked = try self.read("/ofrep/v1/evaluate/flags/a", "{}")
        let answer = EvaluateResponse(
            evaluation: evaluation,
            revision: Revision(7),
            node: 1,
            region: "MX",
            routed: false,
            isFractional: isFractional
        )
        let made = try request("POST", "/ofrep/v1/evaluate/flags/a")
        let response = OFREPDialect(made).response(
            to: asked.packer { _ in nil }.pack(answer),
            of: made
        )
        return (response.status, String(decoding: response.body, as: UTF8.self))
    }

    @Test func theContextIsAsOpenFeatureHasIt() throws {
        let asked = try self.read(
            "/ofrep/v1/evaluate/flags/a%2Fb",
            #"{"context": {"targetingKey": "u", "plan": "PREMIUM", "seats": 4}}"#
        )
        let context = EvaluationContext("u", ["plan": "PREMIUM", "seats": 4])
        #expect(
            asked.call
                == .evaluate(
                    EvaluateRequest(
                        environment: asked.environment,
                        key: FlagKey("a/b"),
                        context: context
                    )
                )
        )
        for body in ["", "{}", "\u{FEFF}{}", "{\0}\0", #"{"context": null}"#] {
            #expect(throws: Never.self) { try self.read("/ofrep/v1/evaluate/flags", body) }
        }
    }

    @Test(arguments: [
        ("[]", "PARSE_ERROR"), ("{", "PARSE_ERROR"), (#"{"context": 3}"#, "INVALID_CONTEXT"),
    ])
    func aBadBodyHasTheErrorOfTheProtocol(body: String, code: String) throws {
        let error = #expect(throws: Status.self) {
            try self.read("/ofrep/v1/evaluate/flags/a", body)
        }
        let made = try request("POST", "/ofrep/v1/evaluate/flags/a")
        let response = OFREPDialect(made).response(
            to: try #require(error),
            of: made,
            requestID: "r"
        )
        #expect(response.status == 400)
        let text = String(decoding: response.body, as: UTF8.self)
        #expect(text.hasPrefix(#"{"key":"a","errorCode":"\#(code)","errorDetails":""#))
    }

    @Test func aTokenForSeveralEnvironmentsNamesOne() throws {
        let admin = Authority(role: .viewer, organization: "acme")
        #expect(throws: Status.self) { try self.read("/ofrep/v1/evaluate/flags", "", by: admin) }
        let asked = try self.read(
            "/ofrep/v1/evaluate/flags",
            "",
            by: admin,
            headers: [("bandera-environment", "acme/staging")]
        )
        #expect(asked.environment.environment == "staging")
    }

    @Test func valuesAndErrorsAreThoseOfTheProtocol() throws {
        let on = Evaluation(value: .bool(true), variation: "on", reason: .targetingMatch)
        #expect(
            try self.single(on) == (
                200,
                #"{"key":"a","value":true,"reason":"TARGETING_MATCH","variant":"on","metadata":{"revision":7}}"#
            )
        )
        let missing = try self.single(Evaluation(error: .flagNotFound))
        #expect(missing.0 == 404 && missing.1.contains("\"FLAG_NOT_FOUND\""))
        let unkeyed = try self.single(Evaluation(error: .targetingKeyMissing))
        #expect(unkeyed.0 == 400 && unkeyed.1.contains("\"TARGETING_KEY_MISSING\""))
        // Its contract has no such reason.
        let off = Evaluation(value: .bool(false), variation: "off", reason: .default)
        #expect(try self.single(off).1.contains("\"reason\":\"UNKNOWN\""))
    }

    @Test func aWholeValueOfAFlagWithFractionsIsWrittenWithOne() throws {
        let one = Evaluation(value: .number(1), variation: "one", reason: .static)
        #expect(try self.single(one).1.contains("\"value\":1,"))
        #expect(try self.single(one, isFractional: true).1.contains("\"value\":1.0,"))
    }

    @Test func theTagOfAllValuesIgnoresTheRevision() throws {
        let packer = try self.read("/ofrep/v1/evaluate/flags", "").packer { _ in
            SealedTicket(text: "ticket", contents: [])
        }
        func tag(_ revision: UInt64, _ isOn: Bool) -> String {
            let value = WatchEvent.Values.FlagValue(
                flag: FlagKey("a"),
                evaluation: Evaluation(value: .bool(isOn), variation: "v", reason: .static)
            )
            return packer.pack(
                EvaluateAllResponse(revision: Revision(revision), values: [value])
            ).tag
        }
        #expect(tag(1, true) == tag(2, true))
        #expect(tag(1, true) != tag(1, false))
    }
}
