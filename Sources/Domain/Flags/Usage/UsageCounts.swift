/// What happened, counted.
#if BANDERA_IS_DEPENDENCY
@available(*, deprecated, message: "This type is not part of the SDK, and will become internal.")
#endif
public struct UsageCounts: Hashable, Sendable {
    /// The flag was evaluated.
    public var evaluations: UInt64 = 0
    /// The feature was shown.
    public var views: UInt64 = 0
    /// The feature was used.
    public var clicks: UInt64 = 0
    /// The feature failed.
    public var errors: UInt64 = 0
    /// The feature led to what it is for.
    public var conversions: UInt64 = 0
    /// How many latencies are in `latencyMicroseconds`.
    public var latencies: UInt64 = 0
    /// The sum of the latencies.
    public var latencyMicroseconds: UInt64 = 0
    /// How many feedback scores are in `feedbackThousandths`.
    public var feedbacks: UInt64 = 0
    /// The sum of the scores, each 0 through 5,000: thousandths of 0 to 5.
    public var feedbackThousandths: UInt64 = 0

    /// Nothing happened.
    public init() {}

    /// Whether nothing happened.
    public var isEmpty: Bool { self == UsageCounts() }

    /// Adds; a sum that does not fit stays at the greatest number.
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

/// By what usage is counted: each kind separately, never crossed, so that rows stay few.
#if BANDERA_IS_DEPENDENCY
@available(*, deprecated, message: "This type is not part of the SDK, and will become internal.")
#endif
public enum UsageDimension: String, Hashable, Sendable, CaseIterable {
    /// Everything together; its value is empty.
    case total
    case company
    case plan
    case role
    case region
}

/// How long the periods are that usage is counted together in.
#if BANDERA_IS_DEPENDENCY
@available(*, deprecated, message: "This type is not part of the SDK, and will become internal.")
#endif
public enum UsageResolution: String, Hashable, Sendable, CaseIterable {
    case minute
    case hour
    case day

    /// How long a period is.
    public var milliseconds: Int64 {
        switch self {
        case .minute: 60_000
        case .hour: 3_600_000
        case .day: 86_400_000
        }
    }
}

/// What a variation of a flag was used for, by one value of one dimension, in one minute.
#if BANDERA_IS_DEPENDENCY
@available(*, deprecated, message: "This type is not part of the SDK, and will become internal.")
#endif
public struct UsageRow: Hashable, Sendable {
    /// Where the flag lives.
    public var environment: EnvironmentID
    /// Which flag.
    public var flag: FlagKey
    /// Which variation; empty for evaluations that gave none.
    public var variation: String
    /// By what it is counted.
    public var dimension: UsageDimension
    /// For example a company's id; `UsageRow.others` for all that did not fit.
    public var value: String
    /// When the period that is counted began; a whole minute in what nodes report.
    public var start: Timestamp
    /// What happened.
    public var counts: UsageCounts

    /// The value that stands for all those that were too many to be counted one by one.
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

/// Registers of a HyperLogLog of 1,024 that grew: who used a variation, to about 3 %.
#if BANDERA_IS_DEPENDENCY
@available(*, deprecated, message: "This type is not part of the SDK, and will become internal.")
#endif
public struct UsageSketch: Hashable, Sendable {
    /// Where the flag lives.
    public var environment: EnvironmentID
    /// Which flag.
    public var flag: FlagKey
    /// Which variation.
    public var variation: String
    /// `index << 6 | rank`, sorted, each index once: index 0 through 1,023, rank 1 through 55.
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

/// Everything that one node has to report: one log entry every few seconds.
#if BANDERA_IS_DEPENDENCY
@available(*, deprecated, message: "This type is not part of the SDK, and will become internal.")
#endif
public struct UsageBatch: Hashable, Sendable {
    /// Who reports.
    public var node: UInt64
    /// What was used, each key once.
    public var rows: [UsageRow]
    /// Who used it.
    public var sketches: [UsageSketch]
    /// What was refused.
    public var denied: [CallCount]
    /// What people have read; empty before format level 2.
    public var reads: [CallCount]
    /// How alerts were delivered.
    public var deliveries: [DeliveryReport]
    /// Evaluations and events that SDKs or the node had no room to count.
    public var dropped: UInt64

    /// Exposures and outcomes of experiments; empty before format level 2.
    package var observations: [Observations] = []

    /// Creates a batch; by default there is nothing in it.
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

    /// Whether there is nothing in it.
    public var isEmpty: Bool {
        self.rows.isEmpty && self.sketches.isEmpty && self.denied.isEmpty
            && self.reads.isEmpty && self.deliveries.isEmpty && self.dropped == 0
            && self.observations.isEmpty
    }
}

/// The name that release 591e845 has for counted calls.
@available(*, deprecated, renamed: "CallCount")
#if BANDERA_IS_DEPENDENCY
@available(*, deprecated, message: "This type is not part of the SDK, and will become internal.")
#endif
public typealias DeniedAttempt = CallCount
