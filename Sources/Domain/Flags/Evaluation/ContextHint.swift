/// Advice about an attribute that cannot match because of its form, such as its name or its type.
///
/// A step of an explanation has each of its hints as an input named `hint`.
package struct ContextHint: Documented, Hashable, Sendable {
    /// The kind of mismatch.
    package enum Code: String, CaseIterable, Sendable {
        case nestedAttribute = "nested_attribute"
        case pathThroughList = "path_through_list"
        case otherName = "other_name"
        case listAsField = "list_as_field"
        case objectAsField = "object_as_field"
        case fieldIsString = "field_is_string"
        case otherType = "other_type"
        case version
        case time
        case timeInSeconds = "time_in_seconds"
        case unit
        case unportablePattern = "unportable_pattern"
    }

    /// The name of the inputs that are hints.
    package static let inputName = "hint"

    package let code: Code
    /// The attribute as the flag names it.
    package let attribute: String
    /// The value or the name that the context has.
    package let found: String
    /// A value or a name that would work.
    package let suggestion: String

    init(_ code: Code, _ attribute: String, found: String, suggestion: String) {
        self.code = code
        self.attribute = attribute
        self.found = TextRules.abridged(found)
        self.suggestion = TextRules.abridged(suggestion)
    }

    /// The mismatch and its remedy.
    package var phrase: Phrase {
        let (attribute, found, suggestion) = (self.attribute, self.found, self.suggestion)
        return switch self.code {
        case .nestedAttribute: .hintNested(attribute, suggestion)
        case .pathThroughList: .hintPathThroughList(attribute, found, suggestion)
        case .otherName: .hintOtherName(attribute, found)
        case .listAsField: .hintListAsField(attribute, found, suggestion)
        case .objectAsField: .hintObjectAsField(attribute, found, suggestion)
        case .fieldIsString: .hintFieldIsString(attribute, suggestion)
        case .otherType: .hintOtherType(attribute, found, suggestion)
        case .version: .hintVersion(attribute, found, suggestion)
        case .time: .hintTime(attribute, found, suggestion)
        case .timeInSeconds: .hintSeconds(attribute, found, suggestion)
        case .unit: .hintUnit(attribute, found, suggestion)
        case .unportablePattern: .hintUnportablePattern(attribute, found)
        }
    }

    /// A JSON object with `code`, `attribute`, `found`, `suggestion` and the English `message`.
    package var document: Value {
        [
            "code": .string(self.code.rawValue), "attribute": .string(self.attribute),
            "found": .string(self.found), "suggestion": .string(self.suggestion),
            "message": .string(self.phrase.english),
        ]
    }

    /// Creates an instance from its JSON document.
    package init(document: Value) throws(FlagsError) {
        let reader = try DocumentReader(opening: document, "a hint")
        self.code = try reader.choice("code")
        self.attribute = try reader.text("attribute")
        self.found = try reader.text("found")
        self.suggestion = try reader.text("suggestion")
    }
}

extension Explanation {
    /// The hints of all steps.
    package var hints: [ContextHint] {
        self.steps.flatMap(\.inputs).filter { $0.name == ContextHint.inputName }
            .compactMap { try? ContextHint(document: $0.value) }
    }
}
