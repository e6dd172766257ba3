internal import Flags

/// The column by which usage is broken down.
///
/// The raw value is its name in addresses.
enum UsageGrouping: String, CaseIterable, Sendable {
    case flag, variation, company, plan, region

    var dimension: UsageDimension { UsageDimension(rawValue: self.rawValue) ?? .total }

    func name(in row: UsageRow) -> String {
        switch self {
        case .flag: row.flag.rawValue
        case .variation: row.variation
        case .company, .plan, .region: row.value
        }
    }
}

/// The usage in a window, by step and by group.
struct UsageSummary: Sendable {
    /// The usage of one flag, variation, company, plan or region.
    struct Group: Sendable {
        let name: String
        var total = UsageFigures()
        /// Evaluations by step.
        var evaluations: [Int: Double] = [:]
    }

    let window: UsageWindow
    private(set) var steps: [UsageFigures]
    /// The groups with the most evaluations, largest first.
    private(set) var groups: [Group] = []
    /// The three groups with the highest error rates.
    private(set) var failing: [Group] = []
    /// The sum of the groups that are not in `groups`.
    private(set) var rest = Group(name: UsageRow.others)
    /// Whether the oldest rows were not read.
    var isCut = false
    private var unranked: [String: Group] = [:]

    init(_ window: UsageWindow) {
        self.window = window
        self.steps = Array(repeating: UsageFigures(), count: window.count)
    }

    var total: UsageFigures { UsageFigures(sumOf: self.steps) }
    var isEmpty: Bool { self.total.counts.isEmpty }
    /// Whether only the last two steps have usage, so that a shorter window shows more.
    var isRecent: Bool { !self.isEmpty && self.steps.dropLast(2).allSatisfy(\.counts.isEmpty) }

    /// One row for each step.
    var table: CSVTable {
        UsageMeasure.table(by: "start", Array(zip(self.window.starts.map(\.rfc3339), self.steps)))
    }

    mutating func add(_ figures: UsageFigures, at start: Timestamp, to name: String) {
        guard let step = self.window.step(of: start) else { return }
        self.steps[step].add(figures)
        self.unranked[name, default: Group(name: name)].total.add(figures)
        self.unranked[name]?.evaluations[step, default: 0] += figures.evaluations
    }

    /// Ranks the groups after the last `add`, and keeps `limit` of them.
    mutating func rank(keeping limit: Int) {
        self.rest = self.unranked.removeValue(forKey: UsageRow.others) ?? self.rest
        let all = self.unranked.values.sorted {
            ($1.total.evaluations, $0.name) < ($0.total.evaluations, $1.name)
        }
        self.unranked = [:]
        self.groups = Array(all.prefix(limit))
        let failing = all.filter { $0.total.counts.errors > 0 }
        self.failing = Array(failing.sorted { $0.total.errorRank > $1.total.errorRank }.prefix(3))
        for group in all.dropFirst(limit) {
            self.rest.total.add(group.total)
            self.rest.evaluations.merge(group.evaluations, uniquingKeysWith: +)
        }
    }

    /// The evaluations of a group in each step.
    func trend(of group: Group) -> [Double] {
        self.steps.indices.map { group.evaluations[$0] ?? 0 }
    }
}
