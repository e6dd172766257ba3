import ArgumentParser
import Flags
import Testing

@testable import CLI

@Suite struct PutTests {
    private static let company = Company(
        organization: "acme",
        id: "globex",
        name: "Globex",
        plan: "PRO",
        region: "MX",
        attributes: [Value.Field(name: "seats", value: .number(40))]
    )

    private func put(_ arguments: String...) throws -> Company {
        let words = ["company", "put", "globex"] + arguments
        let command = try #require(try Bandera.parseAsRoot(words) as? CompanyCommand.Put)
        return try command.fields.changes().applied(to: Self.company)
    }

    @Test("A company keeps what is not given, and an empty value removes a field")
    func companies() throws {
        #expect(try self.put() == Self.company)
        var expected = Self.company
        expected.plan = ""
        expected.attributes = []
        #expect(try self.put("--plan", "", "--remove-attribute", "seats") == expected)
        expected.plan = "PRO"
        expected.attributes = [
            Value.Field(name: "seats", value: .number(41)),
            Value.Field(name: "tier", value: .bool(true)),
        ]
        #expect(try self.put("--attribute", "seats=41", "--attribute", "tier=true") == expected)
    }

    @Test("A segment keeps what is not given, and an empty value removes a list")
    func segments() throws {
        let segment = SegmentDefinition(
            key: "beta",
            name: "Beta",
            attribute: "email",
            included: ["a"],
            excluded: ["b"],
            rules: [[]]
        )
        func put(_ arguments: String...) throws -> SegmentDefinition {
            let words = ["segment", "put", "beta"] + arguments
            let command = try #require(try Bandera.parseAsRoot(words) as? SegmentCommand.Put)
            return try command.fields.changes().applied(to: segment)
        }
        #expect(try put() == segment)
        var expected = segment
        expected.included = []
        expected.excluded = ["c", "d"]
        expected.rules = []
        #expect(try put("--include", "", "--exclude", "c, d", "--rule", "") == expected)
    }
}
