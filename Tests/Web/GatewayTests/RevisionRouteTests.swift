import BanderaClientProtocol
import BanderaWire
import Flags
import Gateway
import Testing

/// `PUT` of a flag and `PATCH` of an environment, which depend on the present object.
@Suite struct RevisionRouteTests {
    private static let place = EnvironmentID(organization: "acme", environment: "production")
    private static let environment = "/api/v1/environments/acme/production"

    private func write(
        _ verb: String,
        _ path: String,
        _ body: String,
        present: Value?
    ) throws -> WriteRequest {
        let found = try APIRouter.read(try request(verb, Self.environment + path, [], body)) {
            present
        }
        guard case .write(let write) = found.asked else { throw NoAddress() }
        return write
    }

    private func flag() throws -> Value {
        var definition = FlagDefinition(key: FlagKey("a"), name: "Old", description: "Same")
        (definition.salt, definition.clientSide) = ("pepper", false)
        return Flag(
            creating: try definition.validatedInAnyStatus(),
            time: Timestamp(milliseconds: 1_800_000_000_000),
            actor: "ana",
            revision: Revision(7)
        ).document
    }

    @Test func aMissingFlagIsCreated() throws {
        let write = try self.write("PUT", "/flags/a", #"{"name": "A"}"#, present: nil)
        #expect(
            write.command == .createFlag(Self.place, FlagDefinition(key: FlagKey("a"), name: "A"))
        )
    }

    @Test func aReplacementHasOnlyTheDifferencesAndTheirBasis() throws {
        let body = #"{"description": "Same"}"#
        let write = try self.write("PUT", "/flags/a", body, present: try self.flag())
        var patch = FlagPatch()
        patch.name = ""
        #expect(write.command == .updateFlag(Self.place, FlagKey("a"), patch))
        #expect(write.basedOn == Revision(7))
    }

    @Test(arguments: [
        (#"{"salt": "other"}"#, "salt"), (#"{"key": "b"}"#, "in the address"),
        (#"{"archived": true}"#, "archived"), (#"{"colour": 1}"#, "unknown member"),
        (#"{"overrides": [{"level": "user", "subject": "u", "variation": "on"}]}"#, "overrides"),
    ])
    func aRefusalNamesTheCause(body: String, cause: String) throws {
        let present = try self.flag()
        let error = #expect(throws: Status.self) {
            try self.write("PUT", "/flags/a", body, present: present)
        }
        #expect(error?.httpStatus == 400)
        #expect(error?.message.contains(cause) == true, "\(error?.message ?? "")")
    }

    @Test func aPatchKeepsTheNameAndTakesAListOfOrigins() throws {
        let present: Value = ["id": "acme/production", "name": "Live", "revision": 3]
        let body = #"{"web_origins": ["https://a.example", "https://b.example"]}"#
        let write = try self.write("PATCH", "", body, present: present)
        guard case .putEnvironment(let environment) = write.command else { throw NoAddress() }
        #expect(environment.name == "Live" && write.basedOn == Revision(3))
        #expect(environment.webOrigins == "https://a.example https://b.example")
    }
}
