package import NIOCore

/// The simulated state of a network link: cut, long or lossy.
package struct LinkConditions: Hashable, Sendable {
    /// Until a later packet reveals a loss: about a heartbeat.
    private static let detection = TimeAmount.milliseconds(50)
    /// The shortest retransmission timeout of TCP.
    private static let timeoutMin = TimeAmount.milliseconds(200)
    /// How often one packet is lost at most, which bounds a stall.
    private static let lossesMax = 5

    /// Whether nothing passes.
    package var isCut: Bool
    /// The time that is added to a round trip, half of it each way.
    package var roundTrip: TimeAmount
    /// The share of packets that are lost.
    package var lossPercent: Int

    package init(isCut: Bool = false, roundTrip: TimeAmount = .zero, lossPercent: Int = 0) {
        self.isCut = isCut
        self.roundTrip = roundTrip
        self.lossPercent = lossPercent
    }

    /// Whether the link is left as it is.
    package var isClear: Bool { self == Self() }

    /// Draws how long a packet is under way.
    ///
    /// TCP loses nothing, it stalls. A first loss costs a round trip after it was detected. Each further
    /// one waits for a timeout, which doubles.
    package func transit(using generator: inout some RandomNumberGenerator) -> TimeAmount {
        var time = TimeAmount.nanoseconds(self.roundTrip.nanoseconds / 2)
        var (wait, timeout) = (self.roundTrip + Self.detection, self.roundTrip + Self.timeoutMin)
        for _ in 0..<Self.lossesMax {
            guard Int.random(in: 0..<100, using: &generator) < self.lossPercent else { break }
            time += wait
            (wait, timeout) = (timeout, timeout + timeout)
        }
        return time
    }
}
