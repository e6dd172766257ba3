internal import Foundation

/// An event for a flag's metrics.
public enum FlagEvent: Hashable, Sendable {
    case view
    case click
    case error
    case conversion
    /// A duration of up to an hour.
    case latency(Duration)
    /// A rating from 0 to 5.
    case feedback(Double)

    static let reservedNames: Set<String> = [
        "", "view", "click", "error", "conversion", "latency", "feedback", "evaluation",
    ]

    /// The event's forms in a report; `nil` if its amount is out of range.
    var reported: (name: String, value: Double?, counts: [String: Int64])? {
        switch self {
        case .view: return ("view", nil, ["views": 1])
        case .click: return ("click", nil, ["clicks": 1])
        case .error: return ("error", nil, ["errors": 1])
        case .conversion: return ("conversion", nil, ["conversions": 1])
        case .latency(let duration):
            guard duration >= .zero, duration <= .seconds(3600) else { return nil }
            let sum = (duration / .microseconds(1)).rounded()
            return ("latency", sum / 1000, ["latencies": 1, "latency_microseconds": Int64(sum)])
        case .feedback(let rating):
            guard (0...5).contains(rating) else { return nil }
            let sum = (rating * 1000).rounded()
            return ("feedback", sum / 1000, ["feedbacks": 1, "feedback_thousandths": Int64(sum)])
        }
    }
}
