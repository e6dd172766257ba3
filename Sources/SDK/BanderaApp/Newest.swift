/// The newest state of the environment that the client has received, for any user.
struct Newest: Codable, Equatable, Sendable {
    /// The revision of the last event.
    private(set) var pushed: UInt64 = 0
    /// Changes when a cluster is restored, which may lower its revision.
    private var epoch: String?
    /// Evaluations name no epoch and may come from a lost cluster, so they never block a stream.
    private var evaluated: UInt64 = 0

    /// Only a node that is in contact with its cluster streams, so another epoch replaces ours.
    mutating func accept(_ event: EventReader.Revision) throws(AppFlagsError) {
        guard event.epoch != self.epoch || event.number >= self.pushed else { throw .behind }
        self.pushed = event.number
        self.epoch = event.epoch
        self.evaluated = event.number
    }

    mutating func accept(_ answer: EvaluationReader.Answer) throws(AppFlagsError) {
        guard answer.revision >= self.evaluated else { throw .behind }
        self.evaluated = answer.revision
    }
}
