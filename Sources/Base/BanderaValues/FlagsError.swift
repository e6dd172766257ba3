/// A validation error in a definition, a patch, a name or a string.
///
/// Two errors are equal if their codes are equal. Messages are not compared.
public struct FlagsError: Error, Hashable, Sendable, CustomStringConvertible {
    /// The category of a validation error.
    public struct Code: Hashable, Sendable, CustomStringConvertible {
        private enum Kind: String {
            case invalidName
            case invalidText
            case invalidRollout
            case invalidWindow
            case invalidStatus
            case invalidVariations
            case invalidValue
            case invalidDocument
            case invalidTargeting
            case invalidToken
            case invalidPlan
            case invalidSchema
            case circularDependency
            case limitExceeded
        }

        private let kind: Kind

        /// A key or an ID has invalid characters or an invalid length.
        public static let invalidName = Code(kind: .invalidName)
        /// A string contains control characters or cannot be parsed.
        public static let invalidText = Code(kind: .invalidText)
        /// A percentage is outside 0 through 100 or has more than three decimals.
        public static let invalidRollout = Code(kind: .invalidRollout)
        /// An end date is not after its start date, or a timestamp is out of range.
        public static let invalidWindow = Code(kind: .invalidWindow)
        /// A flag cannot be created with this status.
        public static let invalidStatus = Code(kind: .invalidStatus)
        /// Variations are duplicated, unknown or of different types.
        public static let invalidVariations = Code(kind: .invalidVariations)
        /// A value is not allowed as a flag value.
        public static let invalidValue = Code(kind: .invalidValue)
        /// A document or its JSON is malformed.
        public static let invalidDocument = Code(kind: .invalidDocument)
        /// A rule, clause, target, prerequisite, override or segment is invalid.
        public static let invalidTargeting = Code(kind: .invalidTargeting)
        /// A member or a token has an invalid role, hash or expiry.
        public static let invalidToken = Code(kind: .invalidToken)
        /// A release plan has invalid steps.
        public static let invalidPlan = Code(kind: .invalidPlan)
        /// A schema is invalid, or a value does not conform to it.
        public static let invalidSchema = Code(kind: .invalidSchema)
        /// Segments or prerequisites form a cycle.
        public static let circularDependency = Code(kind: .circularDependency)
        /// A length, depth or count exceeds a limit in `FlagsLimits`.
        public static let limitExceeded = Code(kind: .limitExceeded)

        /// The code's name.
        public var description: String { self.kind.rawValue }
    }

    /// The category of the error.
    public let code: Code
    /// The problem and its remedy, in English.
    ///
    /// Nodes store the messages of validations with client sessions and compare digests of their
    /// records: all versions must use the same words there.
    public var message: String { self.phrase.english }
    /// The message with its identifier and arguments, which can be worded in any language.
    package let phrase: Phrase
    /// A reference, so that an error stays small enough to be returned in registers.
    private var place: Place?

    /// The position of an error in a document.
    private final class Place: Sendable {
        let member: String
        let line: Int?

        init(member: String, line: Int?) {
            self.member = member
            self.line = line
        }
    }

    /// The member of the document that it is about, such as `rules[0]/serve`; empty when it is not about
    /// one.
    package var member: String { self.place?.member ?? "" }

    /// The line of the text that could not be read, from 1.
    package var line: Int? { self.place?.line }

    /// Creates an error.
    public init(_ code: Code, _ message: String) {
        self.init(code, Phrase.untranslated(message))
    }

    /// Creates an error that has a translation.
    package init(_ code: Code, _ phrase: Phrase) {
        self.code = code
        self.phrase = phrase
    }

    /// Creates an error about a member of a document, or a line of a text.
    package init(_ code: Code, _ phrase: Phrase, member: String = "", line: Int? = nil) {
        self.init(code, phrase)
        self.place = Place(member: member, line: line)
    }

    /// Creates an error about a member of a document, in English only.
    package init(_ code: Code, _ message: String, member: String = "", line: Int? = nil) {
        self.init(code, Phrase.untranslated(message), member: member, line: line)
    }

    /// The same error, seen from the document that has its document as a member.
    package func within(_ member: String) -> FlagsError {
        let inner = self.member.isEmpty ? member : "\(member)/\(self.member)"
        return FlagsError(self.code, self.phrase, member: inner, line: self.line)
    }

    /// Runs a check, and says in its error which member of a document it is about.
    package static func checking<Item>(
        _ member: @autoclosure () -> String,
        _ check: () throws(FlagsError) -> Item
    ) throws(FlagsError) -> Item {
        do {
            return try check()
        } catch {
            throw error.within(member())
        }
    }

    /// The message.
    public var description: String { self.message }

    /// Compares codes only.
    public static func == (lhs: FlagsError, rhs: FlagsError) -> Bool { lhs.code == rhs.code }

    /// Hashes the code only.
    public func hash(into hasher: inout Hasher) { hasher.combine(self.code) }
}
