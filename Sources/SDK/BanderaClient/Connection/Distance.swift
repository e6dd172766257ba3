/// The latest round trips from a client to one node, in microseconds.
///
/// Jitter only ever adds to a round trip, so the shortest one is the distance.
struct Distance: Sendable {
    /// Oldest first.
    private var samples: [Int64] = []
    /// Measurements in a row that succeeded.
    private var streak = 0

    /// `nil` before the first measurement.
    var shortest: Int64? { self.samples.min() }

    /// Whether enough measurements in a row succeeded to base a move on them.
    var isConfirmed: Bool { self.streak >= ClientLimits.roundTripConfirmations }

    /// Whether the latest measurements succeeded, but are too few.
    var isBeingConfirmed: Bool { self.streak > 0 && !self.isConfirmed }

    mutating func add(_ roundTrip: Int64) {
        self.samples = self.samples.suffix(ClientLimits.roundTripSamples - 1) + [roundTrip]
        self.streak += 1
    }

    mutating func failed() { self.streak = 0 }

    /// Whether the best round trip is clearly shorter than the best of `other`.
    func mayBeNearer(than other: Distance) -> Bool { other.exceeds(self.shortest) }

    /// Whether even the worst of the latest round trips is clearly shorter than the best of `other`.
    func isNearer(than other: Distance) -> Bool {
        self.isConfirmed && other.isConfirmed
            && other.exceeds(self.samples.suffix(ClientLimits.roundTripConfirmations).max())
    }

    /// Whether this distance is clearly longer than `roundTrip`: by 10 ms, and by an eighth.
    func exceeds(_ roundTrip: Int64?) -> Bool {
        guard let roundTrip, let shortest = self.shortest else { return false }
        return shortest - roundTrip > max(ClientLimits.nearerMicrosecondsMin, shortest / 8)
    }
}
