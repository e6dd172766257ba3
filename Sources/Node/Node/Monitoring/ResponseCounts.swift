internal import Service

/// The HTTP responses by door and status.
struct ResponseCounts: Sendable {
    /// The part of the HTTP port that a request was for.
    enum Door: UInt8, CaseIterable, Sendable {
        case api, ofrep, otlp, grpc, mcp, panel, monitoring, other

        /// - Parameter root: the first part of the path.
        init(_ root: String?) {
            self =
                switch root {
                case "ofrep": .ofrep
                case "v1": .otlp
                case "api": .api
                case "mcp": .mcp
                case "panel": .panel
                default: root.flatMap(MonitoringPath.init(rawValue:)) == nil ? .other : .monitoring
                }
        }
    }

    private static let statuses = 100..<600
    /// Reported from the start, because Prometheus misses the first increase of a new series.
    private static let watched = [200, 500, 503]

    /// A table, so that counting needs no hash and no allocation.
    private var counts = [Int](repeating: 0, count: Door.allCases.count * Self.statuses.count)

    private static func index(_ status: Int, _ door: Door) -> Int {
        Int(door.rawValue) * self.statuses.count + status - self.statuses.lowerBound
    }

    mutating func count(_ status: Int, at door: Door) {
        if Self.statuses.contains(status) { self.counts[Self.index(status, door)] += 1 }
    }

    /// The sums of several loops.
    static func samples(of loops: [ResponseCounts]) -> [PrometheusText.Sample] {
        Door.allCases.flatMap { door in
            self.statuses.compactMap { status -> PrometheusText.Sample? in
                let count = loops.reduce(0) { $0 + $1.counts[Self.index(status, door)] }
                guard count > 0 || Self.watched.contains(status) else { return nil }
                return ([("door", "\(door)"), ("code", "\(status)")], Double(count))
            }
        }
    }
}
