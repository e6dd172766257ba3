internal import FlagStore
package import Flags

/// Decodes the messages that released formats store in English.
///
/// The English text of a released entry never changes, so it serves as the encoding of the entry and its arguments.
extension Phrase {
    /// The usual causes of a failed change set, and their parts; an entry comes before those that it resembles.
    private static let causes: [Phrase] = [
        .inPart, .notApprovedInTime, .authorLostRight, .approvalsLapsed, .prerequisiteIsOff,
        .conflictRollback, .conflictFields,
        .conflictObject, .changeMustBeProposed, .oneApproval, .approvalCount, .flagArchived,
        .flagExistsArchived, .flagExists, .flagNotArchived, .missingIn, .objectIn, .flag, .segment,
        .plan, .company, .environment, .organization,
    ]
    /// The depth of `inPart`, its refusal and the refusal's object.
    private static let nestingMax = 3

    /// The cause of a failed change set; it stays English if it is none of the usual ones.
    package static func failure(_ english: String, in place: EnvironmentID) -> Phrase {
        var entries = Self.causes
        for role in Role.allCases where role.isHuman {
            for environment in ["", place.environment] {
                let authority = Authority(
                    role: role,
                    organization: place.organization,
                    environment: environment
                )
                entries += [AccessAction.prepare, .release].map { authority.denial(of: $0, in: "") }
            }
        }
        return Self.reading(english[...], as: entries, depth: Self.nestingMax)
            ?? .untranslated(english)
    }

    /// Reads a text back into the first of some entries that it fits.
    package init(stored english: String, among entries: [Phrase]) {
        self =
            entries.lazy.compactMap { entry in
                entry.arguments(in: english[...]).map {
                    entry.filled(with: $0.map { .verbatim(String($0)) })
                }
            }.first ?? .untranslated(english)
    }

    private static func reading(_ text: Substring, as entries: [Phrase], depth: Int) -> Phrase? {
        // A name, a number or a list of fields.
        if text.split(separator: ", ").allSatisfy({ !$0.contains(" ") }) {
            return .verbatim(String(text))
        }
        for entry in entries where depth > 0 {
            guard let texts = entry.arguments(in: text) else { continue }
            var arguments = texts.compactMap { Self.reading($0, as: entries, depth: depth - 1) }
            guard arguments.count == texts.count else { continue }
            if entry.id == Phrase.conflictFields.id { arguments[3] = .fieldNames(arguments[3]) }
            return entry.filled(with: arguments)
        }
        return nil
    }

    /// The texts in the place of its placeholders, by their numbers; `nil` if `text` is another message.
    func arguments(in text: Substring) -> [Substring]? {
        let pieces = self.english.split(separator: "{", omittingEmptySubsequences: false)
        guard text.hasPrefix(pieces[0]) else { return nil }
        var rest = text.dropFirst(pieces[0].count)
        var found: [(number: Substring, text: Substring)] = []
        for piece in pieces.dropFirst() {
            let literal = piece.dropFirst(2)
            // The last argument can contain the text that follows it.
            let isLast = found.count == pieces.count - 2
            let last = rest.dropLast(literal.count).endIndex..<rest.endIndex
            guard let end = isLast ? last : rest.firstRange(of: literal), rest[end] == literal
            else { return nil }
            found.append((piece.prefix(1), rest[..<end.lowerBound]))
            rest = rest[end.upperBound...]
        }
        return rest.isEmpty ? found.sorted { $0.number < $1.number }.map(\.text) : nil
    }

    private func filled(with arguments: [Phrase]) -> Phrase {
        let all = arguments + Array(repeating: Phrase.verbatim(""), count: 4)
        return self(all[0], all[1], all[2], all[3])
    }
}
