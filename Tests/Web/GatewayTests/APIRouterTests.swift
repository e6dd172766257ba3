import BanderaClientProtocol
import BanderaWire
import Flags
import Gateway
import Testing

@Suite struct APIRouterTests {
    private static let place = EnvironmentID(organization: "acme", environment: "production")
    private static let flags = "/api/v1/environments/acme/production/flags"

    private func change(
        _ verb: String,
        _ target: String,
        _ body: String = "",
        headers: [(String, String)] = []
    ) throws -> WriteRequest {
        let found = try APIRouter.read(try request(verb, target, headers, body))
        guard case .write(let write) = found.asked else { throw NoAddress() }
        return write
    }

    @Test func readsAreTheMethodsOfTheContract() throws {
        let found = try APIRouter.read(
            try request("GET", "\(Self.flags)?include_archived&after=b&at_least=7")
        )
        #expect(
            found.asked
                == .listFlags(
                    ListFlagsRequest(
                        environment: Self.place,
                        includeArchived: true,
                        atLeast: Revision(7),
                        after: "b"
                    )
                )
        )
        let platform = try APIRouter.read(try request("GET", "/api/v1/history"))
        #expect(platform.asked == .audit(AuditRequest(organization: "")))
    }

    @Test func aChangeSaysOnlyWhatItChanges() throws {
        let write = try self.change(
            "PATCH",
            "\(Self.flags)/a?reason=why+not&dry_run",
            #"{"rollout_percentage": 12.5, "start_date": null}"#,
            headers: [("if-match", "\"41\"")]
        )
        var patch = FlagPatch()
        patch.rollout = try RolloutPercentage(percent: 12.5)
        patch.start = FlagPatch.Bound.none
        #expect(write.command == .updateFlag(Self.place, FlagKey("a"), patch))
        #expect(write.reason == "why not" && write.isDryRun && write.basedOn == Revision(41))
    }

    @Test func whatTheAddressNamesNeedNotBeInTheBody() throws {
        let plan = Plan(organization: "acme", id: "GOLD", name: "Gold")
        let target = "/api/v1/organizations/acme/plans/GOLD"
        for body in [#"{"name": "Gold"}"#, #"{"id": "GOLD", "name": "Gold"}"#] {
            #expect(try self.change("PUT", target, body).command == .putPlan(plan))
        }
        #expect(throws: Status.self) { try self.change("PUT", target, #"{"id": "FREE"}"#) }
        let segment = try self.change(
            "PUT",
            "/api/v1/environments/acme/production/segments/pilots",
            #"{"included": ["u1"]}"#
        )
        #expect(
            segment.command
                == .putSegment(Self.place, SegmentDefinition(key: "pilots", included: ["u1"]))
        )
    }

    @Test(arguments: [
        ("PATCH", "/a", #"{"rollout": 5}"#, "unknown member"),
        ("PATCH", "/a", #"{"salt": "x"}"#, "salt cannot be changed"),
        ("PATCH", "/a", "[]", "must be a JSON object"),
        ("PATCH", "/a", "", "needs a body"),
        ("PATCH", "/a", "{", "JSON"),
        ("PATCH", "/a?colour=red", "{}", "colour"),
        ("PATCH", "/a?dry_run=perhaps", "{}", "true or false"),
        ("POST", "/a/restore", #"{"revision": -1}"#, "revision"),
    ])
    func aRefusalNamesTheCause(verb: String, rest: String, body: String, cause: String) throws {
        let error = #expect(throws: Status.self) { try self.change(verb, Self.flags + rest, body) }
        #expect(error?.httpStatus == 400)
        #expect(error?.message.contains(cause) == true, "\(error?.message ?? "")")
    }

    @Test func anAddressSaysWhichVerbsItTakes() throws {
        let error = #expect(throws: Status.self) {
            try APIRouter.read(try request("PUT", Self.flags))
        }
        #expect(error?.httpStatus == 405)
        let answer = ProblemDialect().response(
            to: try #require(error),
            of: try request("PUT", Self.flags),
            requestID: "r"
        )
        #expect(answer.headers.contains { $0.name == "allow" && $0.value == "GET, POST" })
        let missing = #expect(throws: Status.self) {
            try APIRouter.read(try request("GET", "/api/v1/nothing"))
        }
        #expect(missing?.httpStatus == 404)
    }

    @Test func aWatchGoesOnWhereTheLastEventWas() throws {
        let found = try APIRouter.read(
            try request(
                "GET",
                "/api/v1/environments/acme/production/events",
                [("last-event-id", "12-ff")]
            )
        )
        guard case .watch(let watch) = found.asked else { throw NoAddress() }
        #expect(watch.hasBasis && watch.from == Revision(12) && watch.epoch == 255)
    }

    @Test func aNewTokenHasASecretThatIsNotStored() throws {
        let write = try self.change(
            "POST",
            "/api/v1/organizations/acme/tokens",
            #"{"id": "web", "role": "client_sdk", "environment": "production"}"#
        )
        guard case .createToken(let token) = write.command else { throw NoAddress() }
        #expect(token.organization == "acme" && token.sha256.count == 64)
    }
}
