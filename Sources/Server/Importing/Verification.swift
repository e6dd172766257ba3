package import BanderaClientProtocol
internal import Declarative
package import Flags

/// What the other system has answered for one flag and context.
package struct RecordedAnswer: Sendable {
    package let value: Value
    /// The name or the index of the variation; `null` if it is not recorded.
    package let variation: Value
}

/// The comparison of an import with answers of the other system.
package struct Verification: Sendable {
    /// An answer that Bandera does not give.
    package struct Difference: Sendable {
        /// The file and the line.
        package let place: String
        package let flag: String
        package let expected: RecordedAnswer
        /// The context in Bandera's terms.
        package let context: EvaluationContext
        package let explanation: Explanation
        /// What can have caused it.
        package let cause: Phrase
    }

    /// Differences that are explained; further ones are only counted.
    package static let explainedMax = 1_000

    package private(set) var compared = 0
    package private(set) var differing = 0
    /// Answers for flags from which every context gets the default in the code, there as here.
    package private(set) var skipped = 0
    package private(set) var differences: [Difference] = []

    private let system: ImportSystem
    private let ruleset: Ruleset
    private let flags: [String: Flag]
    private let entries: [String: Import.Entry]

    /// Compares the answers in a file of JSON Lines, or in a JSON list, with the import's first environment.
    package init(of found: Import, with file: FileText, now: Timestamp) throws(ImportFailure) {
        let objects = found.objects[0]
        let flags = objects.flags.map { Flag(creating: $0, time: now, actor: "", revision: .zero) }
        let segments = objects.segments.map {
            Segment(
                definition: $0,
                createdAt: now,
                createdBy: "",
                updatedAt: now,
                updatedBy: "",
                revision: .zero
            )
        }
        self.system = found.options.system
        self.ruleset = Ruleset(environment: objects.environment, flags: flags, segments: segments)
        self.flags = Dictionary(flags.map { ($0.key.rawValue, $0) }) { first, _ in first }
        self.entries = Dictionary(found.entries.filter { $0.kind == "flag" }.map { ($0.key, $0) }) {
            first,
            _ in first
        }
        do {
            try Self.visitRecords(in: file) { try self.compare($0, now: now) }
        } catch {
            throw ImportFailure(wording: error)
        }
        guard self.compared > 0 else { throw ImportFailure(.atPlace(file.name, Phrase.noAnswers)) }
    }

    private static func visitRecords(in file: FileText, _ visit: (Part) throws -> Void) throws {
        let budget = WorkBudget(bytes: file.content.count)
        let text = SavedText.utf8(file.content) ?? []
        guard text.first(where: { $0 > 0x20 }) == UInt8(ascii: "{") else {
            let root = try DeclarativeFile.parse([file], within: .imported)[0].root
            let part = Part(file: file.name, node: root, budget: budget)
            guard let records = part.elements else { throw part.obstacle(.noAnswers) }
            return try records.forEach(visit)
        }
        for (index, line) in text.split(
            separator: text.contains(0x0A) ? 0x0A : 0x0D,
            omittingEmptySubsequences: false
        ).enumerated()
        where line.contains(where: { $0 > 0x20 }) {
            try visit(try Part(json: Array(line), at: "\(file.name):\(index + 1)", budget))
        }
    }

    private mutating func compare(_ record: Part, now: Timestamp) throws {
        guard case .object(let fields) = try record.required("context").value() else {
            throw record.obstacle(.memberOfOtherType("context"))
        }
        let context: EvaluationContext
        do throws(FlagsError) {
            context = try EvaluationContext(
                document: .object(self.system.reader.context(fields).sortedByName())
            )
        } catch {
            throw record.obstacle(error.phrase)
        }
        var answers = try record.object("flags").map {
            ($0.name, RecordedAnswer(value: try $0.part.value(), variation: .null))
        }
        if record["flags"] == nil {
            guard record.node.member("value") != nil else {
                throw record.obstacle(.memberMissing("value"))
            }
            let answer = RecordedAnswer(
                value: try record["value"]?.value() ?? .null,
                variation: try record["variation"]?.value() ?? .null
            )
            answers = [(try record.text("flag"), answer)]
        }
        for (key, answer) in answers {
            let entry = self.entries[key]
            let isAbsent =
                entry.map { $0.fidelity == .notImported && !$0.isLoss } ?? (answer.value == .null)
            guard !isAbsent else {
                self.skipped += 1
                continue
            }
            self.compared += 1
            let evaluation = self.ruleset.evaluate(FlagKey(key), context, now: now)
            guard
                self.flags[key].map({ self.system.reader.agrees(evaluation, of: $0, with: answer) })
                    != true
            else { continue }
            self.differing += 1
            guard self.differences.count < Self.explainedMax else { continue }
            self.differences.append(
                Difference(
                    place: record.place,
                    flag: key,
                    expected: answer,
                    context: context,
                    explanation: self.ruleset.explain(FlagKey(key), context, now: now),
                    cause: entry.map { $0.fidelity == .exact ? .differsAlthoughExact : $0.sentence }
                        ?? .flagNotInFiles
                )
            )
        }
    }
}
