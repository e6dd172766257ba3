internal import BanderaValues

/// Simulated round trips between regions, whatever their names are.
package struct RegionDistances: Hashable, Sendable {
    /// The round trip between two regions.
    package struct Pair: Codable, Hashable, Sendable {
        package var from: String
        package var to: String
        package var milliseconds: Int64
    }

    /// Those of MX, CO and AR.
    package static let latinAmerica = RegionDistances(milliseconds: [40, 70, 50])
    static let countMax = 64

    /// Between the regions 1 and 2, 1 and 3, 2 and 3, 1 and 4 and so on; repeated for further pairs.
    let milliseconds: [Int64]

    /// Each pair of the regions of nodes, which count in the order of their first node.
    package func pairs(among regions: [String]) -> [Pair] {
        var known: [String] = []
        var pairs: [Pair] = []
        for region in regions where !known.contains(region) {
            for earlier in known {
                let time = self.milliseconds[pairs.count % self.milliseconds.count]
                pairs.append(Pair(from: earlier, to: region, milliseconds: time))
            }
            known.append(region)
        }
        return pairs
    }

    /// The milliseconds from one of the regions to each of the others.
    package func roundTrips(from region: String, among regions: [String]) -> [String: Int64] {
        var times: [String: Int64] = [:]
        for pair in self.pairs(among: regions) where pair.from == region || pair.to == region {
            times[pair.from == region ? pair.to : pair.from] = pair.milliseconds
        }
        return times
    }
}

extension RegionDistances {
    /// Reads a list of durations; `nil` when it is missing.
    init?(_ name: String, of reader: DocumentReader) throws(FlagsError) {
        guard reader.has(name) else { return nil }
        var times: [Int64] = []
        for value in try reader.values(name) {
            guard case .string(let text) = value else {
                throw FlagsError(
                    .invalidDocument,
                    "\(name) must have durations with a unit, such as 40ms",
                    member: name
                )
            }
            times.append(
                try reader.within(name) { () throws(FlagsError) in try HoldText.milliseconds(text) }
            )
        }
        guard (1...Self.countMax).contains(times.count),
            times.allSatisfy({ $0 <= DrillPlan.linkDelayMillisecondsMax })
        else {
            throw FlagsError(
                .invalidDocument,
                "\(name) must have 1 to \(Self.countMax) durations of at most 1s",
                member: name
            )
        }
        self.init(milliseconds: times)
    }
}
