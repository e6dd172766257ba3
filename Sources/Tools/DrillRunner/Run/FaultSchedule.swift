internal import BanderaClient
internal import Drills

/// Begins the faults of a drill when they are due, and notes when they are over.
///
/// MUST only be used by one task.
struct FaultSchedule {
    /// A fault that was begun.
    struct Active {
        let step: DrillStep
        let nodes: [DrillNode]
        /// The nodes at the other end of their links.
        let peers: [DrillNode]
        let begunAt: UInt64
        var endsAt: UInt64
        /// Whom it comes to next, one after the other.
        let next: [DrillNode]
    }

    private var waiting: [DrillStep]
    private var active: [Active] = []
    private(set) var past: [Active] = []

    init(_ steps: [DrillStep]) { self.waiting = steps.sorted { $0.after < $1.after } }

    /// Whether all faults are over.
    var isOver: Bool { self.waiting.isEmpty && self.active.isEmpty }
    /// Whether nodes fail at the moment.
    var isFailing: Bool { !self.active.isEmpty }

    /// The nodes that fail at the moment.
    var failing: [UInt64] { self.active.flatMap { ($0.nodes + $0.peers).map(\.id) } }

    /// The next step that is due; `nil` for none.
    ///
    /// - Parameter elapsed: since the first fault, in milliseconds.
    mutating func due(elapsed: Int64) -> DrillStep? {
        guard let step = self.waiting.first, step.after <= elapsed else { return nil }
        return self.waiting.removeFirst()
    }

    /// A step has begun on these nodes.
    mutating func began(
        _ step: DrillStep,
        on nodes: [DrillNode],
        to peers: [DrillNode],
        then next: [DrillNode],
        at moment: UInt64
    ) {
        self.active.append(
            Active(
                step: step,
                nodes: nodes,
                peers: peers,
                begunAt: moment,
                endsAt: moment + UInt64(step.duration) * 1_000_000,
                next: next
            )
        )
    }

    /// Has everything that lasts end now.
    mutating func endEarly(at moment: UInt64) {
        for index in self.active.indices where self.active[index].endsAt > moment {
            self.active[index].endsAt = moment
        }
    }

    /// Takes away what is over at a moment.
    mutating func ended(at moment: UInt64) -> [Active] {
        let over = self.active.filter { $0.endsAt <= moment }
        self.active.removeAll { $0.endsAt <= moment }
        self.past += over
        return over
    }

    /// Ends everything now.
    mutating func cut(at moment: UInt64) {
        self.waiting = []
        self.endEarly(at: moment)
        self.past += self.active
        self.active = []
    }
}
