extension FlagsLimits {
    /// The maximum length of a prerequisite chain, beyond which the prerequisite fails.
    public static let prerequisiteDepthMax = 16
    /// The maximum nesting depth of segments, beyond which a clause evaluates to false.
    public static let segmentDepthMax = 8
    /// The step budget of one evaluation, which flag and segment lookups and regular expressions
    /// consume.
    public static let evaluationStepsMax = 10_000
    /// The maximum number of regular expressions in the rules of one flag or segment.
    public static let patternsMax = 256
    /// The work of compiling the regular expressions of one change, in about nanoseconds.
    static let patternWorkMax = 25_000_000
    /// The changes of a change set that each bring this much to its budget.
    static let patternChangesMax = 40
    /// What each further change brings.
    static let patternWorkPerChange = 100_000
    /// The work of all evaluations of one request to a node, in about nanoseconds.
    package static let requestWorkMax = 2_000_000_000
    /// The same on an event loop, which all organizations share.
    package static let loopWorkMax = 1_000_000
    /// The work of applying a write from which no rollback should wait behind it.
    package static let heavyWorkMin = 10_000_000
    /// The maximum size of an attribute for a substring search, in UTF-8 bytes.
    public static let searchedBytesMax = 8_192
    /// The product of a text's bytes and a program's instructions that costs one step.
    static let matchWorkPerStep = 4_096
    /// Steps of an evaluation that a regular expression costs when it gives up at its limits.
    static let limitedMatchSteps = 1_000
    /// The maximum size of a version, in UTF-8 bytes.
    public static let versionBytesMax = 256
}
