import Flags
import FoundationEssentials
import RepositoryTestKit
import Testing

/// Writes the programs and results into the files that every SDK runs, or checks that they are current.
@Suite struct ConformanceTests {
    private static let folder = "Tests/SDK/Conformance/evaluation"

    @Test("The cases have the results of this evaluator", arguments: try Repository.entries(folder))
    func fileIsCurrent(_ name: String) throws {
        let path = "\(Self.folder)/\(name)"
        let lines = try Repository.text(path).utf8
            .split(separator: UInt8(ascii: "\n")).map { String(decoding: $0, as: UTF8.self) }
        var file = ConformanceFile(keepsErrors: name == "unsupported.json")
        let completed = try lines.map { try file.complete($0) }
        if ProcessInfo.processInfo.environment["BANDERA_UPDATE_MANUAL"] != nil {
            let text = completed.joined(separator: "\n") + "\n"
            try Data(text.utf8).write(to: URL(filePath: "\(Repository.root)/\(path)"))
        } else {
            let outdated = zip(lines, completed).first { !$0.isSame(as: $1) }?.1
            #expect(outdated == nil, "if this is intended, run ./cluster/test --update-manual")
        }
    }
}

/// Completes a file line by line: each flag, segment and case has a line of its own.
private struct ConformanceFile {
    /// The members that a stored flag has, and the specification does not require.
    private static let stored: [(name: String, value: Value)] = [
        ("archived", false), ("created_at", "2026-01-01"), ("updated_at", "2026-01-01"),
        ("revision", 0), ("created_revision", 0),
    ]

    /// Whether cases keep the error `GENERAL`, which other SDKs give for rules that Swift evaluates.
    private let keepsErrors: Bool
    private var section = ""
    private var flags: [Flag] = []
    private var segments: [Segment] = []
    private lazy var ruleset = Ruleset(
        environment: Fixture.environment,
        flags: self.flags,
        segments: self.segments
    )

    init(keepsErrors: Bool) { self.keepsErrors = keepsErrors }

    mutating func complete(_ line: String) throws -> String {
        guard line.hasPrefix("{\"") else {
            self.section = line
            return line
        }
        let comma = line.utf8.last == UInt8(ascii: ",") ? "," : ""
        let json = Array(line.utf8.dropLast(comma.count))
        guard self.section != #""cases": ["# else { return try self.completeCase(json) + comma }
        let document = try JSONReader.value(json)
        if self.section == #""flags": ["# {
            let flag = try Self.flag(document)
            let warnings = Command.createFlag(Fixture.environment, flag.definition).patternWarnings
            #expect(self.keepsErrors || warnings.isEmpty, "\(flag.key) belongs in unsupported.json")
            self.flags.append(flag)
        } else {
            let definition = try SegmentDefinition(document: Self.known(document))
            let stamps: Value = ["created_at": "2026-01-01", "updated_at": "2026-01-01"]
            self.segments.append(try Segment(document: .document(definition.document, and: stamps)))
        }
        return document.withPrograms.json + comma
    }

    /// Replaces what follows `time`; the text before it stays, because its spelling of numbers matters.
    private mutating func completeCase(_ json: [UInt8]) throws -> String {
        let reader = try DocumentReader(opening: try JSONReader.context(json), "a case")
        if self.keepsErrors, reader.value("error") == "GENERAL" {
            return String(decoding: json, as: UTF8.self)
        }
        let context = try EvaluationContext(document: reader.value("context"))
        let time = Int64(try reader.number("time"))
        var exposure: (phase: CompiledPhase, arm: Int?)?
        let evaluation = self.ruleset.evaluate(
            FlagKey(try reader.text("flag")),
            context,
            now: Timestamp(milliseconds: time),
            exposure: &exposure
        )
        var results: [(name: String, value: Value?)] = [
            ("value", evaluation.value), ("variant", evaluation.variation.map(Value.string)),
            ("reason", .string(evaluation.reason.rawValue)),
            ("error", evaluation.errorCode.map { .string($0.rawValue) }),
        ]
        if let (phase, arm) = exposure, let unit = phase.unit(of: context),
            let variant = evaluation.variation
        {
            let kind: Value = arm.map { ["arm": .whole($0)] } ?? ["bypass": .string(variant)]
            results.append(("exposure", .document(["unit": .string(unit)], and: kind)))
        }
        let mark = Array(#","time":\#(time)"#.utf8)
        let start = try #require(json.indices.reversed().first { json[$0...].starts(with: mark) })
        let members = results.compactMap { name, value in value.map { ",\"\(name)\":\($0.json)" } }
        return String(decoding: json[..<(start + mark.count)], as: UTF8.self) + members.joined()
            + "}"
    }

    private static func flag(_ document: Value) throws -> Flag {
        var members = Self.known(document)
        let reader = try DocumentReader(opening: members, "a flag")
        for (name, value) in Self.stored where !reader.has(name) {
            members = .document(members, and: .object([Value.Field(name: name, value: value)]))
        }
        var flag = try Flag(document: members)
        flag.definition = flag.definition.completed()
        return flag
    }

    /// The document without null members, and without those that stand for a later release.
    private static func known(_ document: Value) -> Value {
        guard case .object(let fields) = document else {
            return document.mappingElements(Self.known)
        }
        let isLevel = { (field: Value.Field) in field.name == "level" && field.value.kind == .number
        }
        return .object(
            fields.filter { $0.name != "future" && $0.value != .null && !isLevel($0) }.map {
                field in
                let isData = field.name == "value" || field.name == "values"
                return isData
                    ? field : Value.Field(name: field.name, value: Self.known(field.value))
            }
        )
    }
}
