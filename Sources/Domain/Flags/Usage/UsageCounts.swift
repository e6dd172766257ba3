/// Counters for evaluations and usage events.
#if BANDERA_IS_DEPENDENCY
@available(*, deprecated, message: "This type is not part of the SDK, and will become internal.")
#endif
public struct UsageCounts: Hashable, Sendable {
    /// The number of evaluations.
    public var evaluations: UInt64 = 0
    /// The number of times that the feature was shown.
    public var views: UInt64 = 0
    /// The number of times that the feature was used.
    public var clicks: UInt64 = 0
    /// The number of times that the feature failed.
    public var errors: UInt64 = 0
    /// The number of conversions.
    public var conversions: UInt64 = 0
    /// The number of samples in `latencyMicroseconds`.
    public var latencies: UInt64 = 0
    /// The sum of the latencies.
    public var latencyMicroseconds: UInt64 = 0
    /// The number of scores in `feedbackThousandths`.
    public var feedbacks: UInt64 = 0
    /// The sum of the scores in thousandths, so that each score adds 0 through 5,000.
    public var feedbackThousandths: UInt64 = 0

    /// Creates counters that are all zero.
    public init() {}

    /// Whether all counters are zero.
    public var isEmpty: Bool { self == UsageCounts() }

    /// Adds the counters of `other`, saturating at `UInt64.max`.
    public mutating func add(_ other: UsageCounts) {
        func sum(_ lhs: UInt64, _ rhs: UInt64) -> UInt64 {
            let (sum, isOver) = lhs.addingReportingOverflow(rhs)
            return isOver ? .max : sum
        }
        self.evaluations = sum(self.evaluations, other.evaluations)
        self.views = sum(self.views, other.views)
        self.clicks = sum(self.clicks, other.clicks)
        self.errors = sum(self.errors, other.errors)
        self.conversions = sum(self.conversions, other.conversions)
        self.latencies = sum(self.latencies, other.latencies)
        self.latencyMicroseconds = sum(self.latencyMicroseconds, other.latencyMicroseconds)
        self.feedbacks = sum(self.feedbacks, other.feedbacks)
        self.feedbackThousandths = sum(self.feedbackThousandths, other.feedbackThousandths)
    }
}

/// A dimension that usage is grouped by.
///
/// Dimensions are counted separately and never combined, to limit the number of rows.
#if BANDERA_IS_DEPENDENCY
@available(*, deprecated, message: "This type is not part of the SDK, and will become internal.")
#endif
public enum UsageDimension: String, Hashable, Sendable, CaseIterable {
    /// All usage, with an empty dimension value.
    case total
    case company
    case plan
    case role
    case region
}

/// The length of the periods that usage is aggregated over.
#if BANDERA_IS_DEPENDENCY
@available(*, deprecated, message: "This type is not part of the SDK, and will become internal.")
#endif
public enum UsageResolution: String, Hashable, Sendable, CaseIterable {
    case minute
    case hour
    case day

    /// The length of a period in milliseconds.
    public var milliseconds: Int64 {
        switch self {
        case .minute: 60_000
        case .hour: 3_600_000
        case .day: 86_400_000
        }
    }
}

/// The usage of one flag variation for one dimension value in one period.
#if BANDERA_IS_DEPENDENCY
@available(*, deprecated, message: "This type is not part of the SDK, and will become internal.")
#endif
public struct UsageRow: Hashable, Sendable {
    /// The flag's environment.
    public var environment: EnvironmentID
    /// The flag's key.
    public var flag: FlagKey
    /// The variation's name, or an empty string for evaluations without one.
    public var variation: String
    /// The dimension that the row is grouped by.
    public var dimension: UsageDimension
    /// The dimension's value, such as a company ID, or `UsageRow.others` for values over the limit.
    public var value: String
    /// The start of the period, which is a whole minute in the reports of nodes.
    public var start: Timestamp
    /// The counters for the period.
    public var counts: UsageCounts

    /// The placeholder for all dimension values that exceeded the limit and were counted together.
    public static let others = "(others)"

    /// Creates a row.
    public init(
        environment: EnvironmentID,
        flag: FlagKey,
        variation: String,
        dimension: UsageDimension,
        value: String,
        start: Timestamp,
        counts: UsageCounts
    ) {
        self.environment = environment
        self.flag = flag
        self.variation = variation
        self.dimension = dimension
        self.value = value
        self.start = start
        self.counts = counts
    }
}

/// The updated registers of a HyperLogLog sketch that counts a variation's distinct users.
///
/// The sketch has 1,024 registers and an error of about 3 %.
#if BANDERA_IS_DEPENDENCY
@available(*, deprecated, message: "This type is not part of the SDK, and will become internal.")
#endif
public struct UsageSketch: Hashable, Sendable {
    /// The flag's environment.
    public var environment: EnvironmentID
    /// The flag's key.
    public var flag: FlagKey
    /// The variation's name.
    public var variation: String
    /// The registers as `index << 6 | rank`, sorted and with unique indexes.
    ///
    /// An index is 0 through 1,023, and a rank is 1 through 55.
    public var registers: [UInt16]

    /// Creates a sketch.
    public init(
        environment: EnvironmentID,
        flag: FlagKey,
        variation: String,
        registers: [UInt16]
    ) {
        self.environment = environment
        self.flag = flag
        self.variation = variation
        self.registers = registers
    }
}

/// A node's usage report, written as one log entry every few seconds.
#if BANDERA_IS_DEPENDENCY
@available(*, deprecated, message: "This type is not part of the SDK, and will become internal.")
#endif
public struct UsageBatch: Hashable, Sendable {
    /// The ID of the reporting node.
    public var node: UInt64
    /// The usage rows, with unique keys.
    public var rows: [UsageRow]
    /// The sketches that count distinct users.
    public var sketches: [UsageSketch]
    /// The counts of denied requests.
    public var denied: [CallCount]
    /// The counts of read requests by people, which are empty before format level 2.
    public var reads: [CallCount]
    /// The delivery reports of alerts.
    public var deliveries: [DeliveryReport]
    /// The number of evaluations and events that SDKs or the node discarded at a limit.
    public var dropped: UInt64

    /// Exposures and outcomes of experiments; empty before format level 2.
    package var observations: [Observations] = []
    /// Whether the rows are from `client_sdk` tokens; never before format level 3.
    package var isPublic = false
    /// Empty before format level 3.
    package var marks: [EventMarks] = []
    /// Empty before format level 3.
    package var uncounted: [UncountedEvents] = []

    /// Creates a batch, which is empty by default.
    public init(
        node: UInt64,
        rows: [UsageRow] = [],
        sketches: [UsageSketch] = [],
        denied: [CallCount] = [],
        reads: [CallCount] = [],
        deliveries: [DeliveryReport] = [],
        dropped: UInt64 = 0
    ) {
        self.node = node
        self.rows = rows
        self.sketches = sketches
        self.denied = denied
        self.reads = reads
        self.deliveries = deliveries
        self.dropped = dropped
    }

    /// Whether the batch is empty.
    public var isEmpty: Bool {
        self.rows.isEmpty && self.sketches.isEmpty && self.denied.isEmpty
            && self.reads.isEmpty && self.deliveries.isEmpty && self.dropped == 0
            && self.observations.isEmpty && self.marks.isEmpty && self.uncounted.isEmpty
    }
}

/// The name of `CallCount` in release 591e845.
@available(*, deprecated, renamed: "CallCount")
#if BANDERA_IS_DEPENDENCY
@available(*, deprecated, message: "This type is not part of the SDK, and will become internal.")
#endif
public typealias DeniedAttempt = CallCount
