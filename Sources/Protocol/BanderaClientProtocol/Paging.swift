package import Flags

/// Asks for what may be too much for one answer.
package protocol PortionRequest: MethodRequest where Answer: Portion {
    /// What was there last; the beginning at first.
    var after: Answer.Place { get set }
    /// Answer once the node has applied this.
    var atLeast: Revision { get set }
}

/// One portion of an answer, or several that were joined.
package protocol Portion: Sendable {
    associatedtype Place: Sendable
    /// As of when it is.
    var revision: Revision { get }
    /// What the next portion is asked for after; `nil` when there is none.
    var next: Place? { get }
    /// Takes in the portion that comes after.
    mutating func append(_ part: Self)
}

extension HourlyCalls {
    /// What the next counts are asked for after.
    package var place: String {
        CallPlace(
            start: self.start,
            isDenied: self.isDenied,
            method: self.method,
            actor: self.actor
        ).text
    }
}

extension HistoryResponse {
    /// The revision before which the older rows are.
    package var next: Revision? { self.hasMore ? self.rows.last?.revision : nil }
}
