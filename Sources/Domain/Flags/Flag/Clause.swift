/// A condition in a rule, which compares a context attribute with a list of values.
///
/// The clause matches if the comparison is true for any of `values`. If the attribute is an array,
/// any element can match.
///
/// The clause is false, even when negated, if the attribute is missing or has the wrong type. It is
/// also false if this version does not support the operator. Neither case causes an error.
public struct Clause: Hashable, Sendable {
    /// The context attribute to compare.
    ///
    /// Use `targetingKey`, `company`, `plan`, `role`, `region`, the name of a custom attribute, or
    /// a path into an object, such as `/device/os`. Leave it empty for `ClauseOperator.segment`.
    public var attribute: String
    /// The comparison operator.
    public var comparison: ClauseOperator
    /// The values to compare the attribute with.
    ///
    /// For `ClauseOperator.segment` these are segment keys. For `ClauseOperator.exists` the array
    /// is empty.
    public var values: [Value]
    /// Whether the result is negated.
    public var isNegated: Bool
    /// Whether string comparisons ignore case, using Unicode simple lowercasing.
    public var ignoresCase: Bool
    /// Whether values are converted to the operator's type first, such as `"12"` to a number.
    public var isLenient: Bool

    /// Creates a clause without validating it.
    public init(
        attribute: String,
        _ comparison: ClauseOperator,
        _ values: [Value] = [],
        isNegated: Bool = false,
        ignoresCase: Bool = false,
        isLenient: Bool = false
    ) {
        self.attribute = attribute
        self.comparison = comparison
        self.values = values
        self.isNegated = isNegated
        self.ignoresCase = ignoresCase
        self.isLenient = isLenient
    }

    /// Compares two clauses, with strings compared byte by byte and not Unicode-normalized.
    public static func == (lhs: Clause, rhs: Clause) -> Bool {
        lhs.attribute.isSame(as: rhs.attribute)
            && lhs.comparison.rawValue.isSame(as: rhs.comparison.rawValue)
            && lhs.values == rhs.values && lhs.isNegated == rhs.isNegated
            && lhs.ignoresCase == rhs.ignoresCase && lhs.isLenient == rhs.isLenient
    }
}

/// The comparison operator of a clause, identified by name.
///
/// An unknown operator from a newer peer is not rejected. It is preserved, evaluates to false, and
/// is reported.
public struct ClauseOperator: Hashable, Sendable, CustomStringConvertible {
    /// The operator's name in storage, in the protocol and in files.
    public let rawValue: String

    /// Creates an operator from its name, which may be unknown to this version.
    public init(_ rawValue: String) { self.rawValue = rawValue }

    /// The attribute equals a value of the same type (string, number or Boolean).
    public static let isIn = ClauseOperator("in")
    /// A string starts with a value.
    public static let startsWith = ClauseOperator("starts_with")
    /// A string ends with a value.
    public static let endsWith = ClauseOperator("ends_with")
    /// A string contains a value.
    public static let contains = ClauseOperator("contains")
    /// A string matches a regular expression in the syntax of PCRE2.
    public static let matches = ClauseOperator("matches")
    /// A number equals a value.
    public static let numberEqual = ClauseOperator("number_equal")
    /// A number is less than a value.
    public static let numberLess = ClauseOperator("number_less")
    /// A number is at most a value.
    public static let numberLessOrEqual = ClauseOperator("number_less_or_equal")
    /// A number is greater than a value.
    public static let numberGreater = ClauseOperator("number_greater")
    /// A number is at least a value.
    public static let numberGreaterOrEqual = ClauseOperator("number_greater_or_equal")
    /// A timestamp (an RFC 3339 string or milliseconds since the Unix epoch) is before a value.
    public static let before = ClauseOperator("before")
    /// A timestamp is after a value.
    public static let after = ClauseOperator("after")
    /// A version (SemVer 2.0) has the same precedence as a value.
    public static let versionEqual = ClauseOperator("semver_equal")
    /// A version is lower than a value.
    public static let versionLess = ClauseOperator("semver_less")
    /// A version is at most a value.
    public static let versionLessOrEqual = ClauseOperator("semver_less_or_equal")
    /// A version is higher than a value.
    public static let versionGreater = ClauseOperator("semver_greater")
    /// A version is at least a value.
    public static let versionGreaterOrEqual = ClauseOperator("semver_greater_or_equal")
    /// An IP address is within a network, such as `10.0.0.0/8` or `2001:db8::/32`.
    public static let inNetwork = ClauseOperator("cidr")
    /// The attribute exists, which requires no values.
    public static let exists = ClauseOperator("exists")
    /// The context is in one of the segments whose keys are the values.
    public static let segment = ClauseOperator("segment")
    /// The bucket of a unit is in a range: an object with `hashing`, and the percentages `from` and `to`.
    public static let position = ClauseOperator("position")

    /// The operators that this version supports, in the order of the documentation.
    public static let known: [ClauseOperator] = [
        .isIn, .startsWith, .endsWith, .contains, .matches, .numberEqual, .numberLess,
        .numberLessOrEqual, .numberGreater, .numberGreaterOrEqual, .before, .after, .versionEqual,
        .versionLess, .versionLessOrEqual, .versionGreater, .versionGreaterOrEqual, .inNetwork,
        .exists, .segment, .position,
    ]

    /// Whether this version supports the operator.
    public var isKnown: Bool { Self.known.contains(self) }

    /// The name.
    public var description: String { self.rawValue }
}
