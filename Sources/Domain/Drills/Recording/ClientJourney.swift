/// Where one client was connected when: it loses its node, goes to another one and returns.
package struct ClientJourney: Sendable {
    private struct Leg {
        let from: UInt64
        let to: UInt64
        let downtime: UInt64
        let at: UInt64
        var returnedAt: UInt64?
    }

    package let region: String
    /// `nil` before the first connection, and at a relay.
    private var node: UInt64?
    private var hasConnected = false
    private var isInRegion = false
    private var lostAt: UInt64?
    private var legs: [Leg] = []
    /// The longest time without a connection, in nanoseconds.
    private var longestDowntime: UInt64 = 0

    /// When the client was last connected again after a loss; `nil` when it never lost its node.
    package private(set) var reconnectedAt: UInt64?

    package init(region: String) { self.region = region }

    /// Whether the client has a connection now.
    package var isConnected: Bool { self.hasConnected && self.lostAt == nil }

    /// Whether the client is connected to a node of its region.
    package var isHome: Bool { self.isConnected && self.isInRegion }

    /// The connection ended.
    package mutating func lost(at moment: UInt64) {
        if self.lostAt == nil, self.hasConnected { self.lostAt = moment }
    }

    /// The client is connected to a node of some region, or with `nil` to a relay.
    package mutating func connected(to node: UInt64?, in region: String, at moment: UInt64) {
        self.isInRegion = region == self.region
        defer {
            self.node = node
            self.hasConnected = true
            self.lostAt = nil
        }
        // A client that moves while its old connection still works has no downtime.
        let downtime = self.lostAt.map { moment - $0 } ?? 0
        self.longestDowntime = max(self.longestDowntime, downtime)
        if self.lostAt != nil { self.reconnectedAt = moment }
        if let before = self.node, let node, node != before, !self.isInRegion || self.legs.isEmpty {
            self.legs.append(Leg(from: before, to: node, downtime: downtime, at: moment))
        }
        guard self.isInRegion else { return }
        for index in self.legs.indices where self.legs[index].returnedAt == nil {
            self.legs[index].returnedAt = moment
        }
    }

    /// The longest time without a connection; one that lasts counts until `end`.
    package func longestDowntime(until end: UInt64) -> UInt64 {
        max(self.longestDowntime, self.lostAt.map { end - $0 } ?? 0)
    }

    /// The moves of many clients since the first fault, those that went the same way together.
    package static func moves(
        of journeys: [ClientJourney],
        in recording: DrillRecording
    ) -> [DrillReport.Move] {
        var moves: [DrillReport.Move] = []
        for journey in journeys {
            for leg in journey.legs where leg.at >= recording.injectedAt ?? 0 {
                let downtime = DrillRecording.milliseconds(leg.downtime)
                let returned = leg.returnedAt.map { recording.offset($0) }
                let index = moves.firstIndex { move in
                    move.region == journey.region && move.from == leg.from && move.to == leg.to
                }
                guard let index else {
                    moves.append(
                        DrillReport.Move(
                            region: journey.region,
                            from: leg.from,
                            to: leg.to,
                            clients: 1,
                            downtime: downtime,
                            returned: returned
                        )
                    )
                    continue
                }
                moves[index].clients += 1
                moves[index].downtime = max(moves[index].downtime, downtime)
                moves[index].returned = moves[index].returned.flatMap { earlier in
                    returned.map { max($0, earlier) }
                }
            }
        }
        return moves.sorted { ($0.region, $0.from, $0.to) < ($1.region, $1.from, $1.to) }
    }
}
