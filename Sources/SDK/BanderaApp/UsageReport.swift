internal import Foundation

/// A batch of one user's counts and events.
struct UsageReport {
    private struct Row: Hashable {
        let key: String
        let variant: String?
    }

    private let context: FlagContext
    private let id: Int64
    private let start: Date
    private var rows: [Row: [String: Int64]] = [:]
    private var counted = 0
    private var events: [FlagValue] = []
    private var eventBytes = 0
    /// A report must not change once it was sent: the cluster counts its ID once.
    var isSealed = false

    init(context: FlagContext, id: Int64, start: Date) {
        self.context = context
        self.id = id
        self.start = start
    }

    mutating func count(_ counts: [String: Int64], for flag: Evaluation) {
        let row = Row(key: flag.key, variant: flag.variant)
        self.rows[row, default: [:]].merge(counts, uniquingKeysWith: +)
        self.counted += 1
    }

    mutating func append(_ event: [String: FlagValue]) {
        self.events.append(.object(event))
        self.eventBytes += FlagValue.object(event).json?.count ?? 0
    }

    var isOpen: Bool {
        !self.isSealed && max(self.rows.count, self.events.count) < Limits.reportRowsMax
            && self.counted < Limits.reportCountsMax && self.eventBytes < Limits.reportEventBytesMax
    }

    var body: Data? {
        let flags = self.rows.map { row, counts -> FlagValue in
            [
                "key": .string(row.key), "variant": FlagValue(row.variant),
                "counts": .object(counts.mapValues(FlagValue.integer)),
            ]
        }
        let start = Date.ISO8601FormatStyle(includingFractionalSeconds: true).format(self.start)
        return self.context.body(with: [
            "id": .integer(self.id), "start": .string(start), "flags": .array(flags),
            "events": .array(self.events),
        ])
    }

    /// Returns metadata, unless a node would reject it.
    static func metadata(_ members: [String: FlagValue]?) -> FlagValue? {
        guard let value = members.map(FlagValue.object), value.fits(depth: Limits.metadataDepthMax),
            let json = value.json, json.count <= Limits.metadataBytesMax
        else { return nil }
        return value
    }
}
