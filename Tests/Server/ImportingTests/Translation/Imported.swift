import BanderaClientProtocol
import ClusterTestKit
import Flags
import Testing

@testable import Importing

/// A translated file, in which the flag `f` can be evaluated.
struct Imported {
    static let now = Timestamp(milliseconds: 0)

    let result: Import
    private let ruleset: Ruleset

    init(
        _ system: ImportSystem,
        _ file: JSON,
        configure: (inout ImportOptions) -> Void = { _ in }
    ) throws {
        var options = ImportOptions(system, to: Acme.environment)
        configure(&options)
        let text = FileText(name: "flags.json", content: Array(file.string.utf8))
        self.result = try Import([text], options, isOnNode: false)
        let objects = self.result.objects[0]
        self.ruleset = Ruleset(
            environment: objects.environment,
            flags: objects.flags.map {
                Flag(creating: $0, time: Self.now, actor: "", revision: .zero)
            },
            segments: objects.segments.map {
                Segment(
                    definition: $0,
                    createdAt: Self.now,
                    createdBy: "",
                    updatedAt: Self.now,
                    updatedBy: "",
                    revision: .zero
                )
            }
        )
    }

    /// The flag's line in the report.
    var report: String { self.result.entries.first { $0.key == "f" }?.sentence.english ?? "" }

    /// Evaluates the flag for a context in the source's format; `null` if the flag is missing.
    func value(_ context: JSON) throws -> JSON {
        let fields = context.members.map { Value.Field(name: $0, value: $1.value) }.sortedByName()
        let mapped = self.result.options.system.reader.context(fields).sortedByName()
        let context = try EvaluationContext(document: .object(mapped))
        return JSON(self.ruleset.evaluate(FlagKey("f"), context, now: Self.now).value ?? .null)
    }

    /// The numbers of the users from `u0` to `u23` that get a value.
    ///
    /// Tests compare them with lists that were computed outside Bandera, by the formula next to each list.
    func users(by attribute: String, with value: JSON = true) throws -> [Int] {
        try (0..<24).filter { try self.value([attribute: "u\($0)"]) == value }
    }

    /// Expects the flag to be true for some contexts, and false for others.
    func expect(
        on: [JSON] = [],
        off: [JSON] = [],
        at place: SourceLocation = #_sourceLocation
    ) throws {
        for context in on {
            #expect(
                try self.value(context) == true,
                "\(context): \(self.report)",
                sourceLocation: place
            )
        }
        for context in off {
            #expect(
                try self.value(context) == false,
                "\(context): \(self.report)",
                sourceLocation: place
            )
        }
    }

    /// Expects the flag to be left out, and the report to name the cause.
    func expectOmission(
        _ cause: String,
        isLoss: Bool = true,
        at place: SourceLocation = #_sourceLocation
    ) throws {
        #expect(self.report.hasPrefix("f is not imported: "), sourceLocation: place)
        #expect(self.report.contains(cause), sourceLocation: place)
        #expect(self.result.losses.map(\.key).contains("f") == isLoss, sourceLocation: place)
        #expect(try self.value([:]) == .null, sourceLocation: place)
    }
}

/// An operator and its operand, with attribute values that match and values that do not.
struct OperatorCase: CustomTestStringConvertible {
    let name: String
    let operand: JSON
    /// Contexts with the attribute `x`.
    let on: [JSON]
    let off: [JSON]

    /// `null` stands for a missing attribute.
    init(_ name: String, _ operand: JSON, on: [JSON], off: [JSON]) {
        func context(_ value: JSON) -> JSON {
            value == .null ? ["key": "u"] : ["key": "u", "x": value]
        }
        self.name = name
        self.operand = operand
        self.on = on.map(context)
        self.off = off.map(context)
    }

    var testDescription: String { "\(self.name) \(self.operand)" }
}
