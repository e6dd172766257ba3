internal import BanderaClientProtocol
internal import Flags
internal import PeerProtocol

/// The settings that are listed by region.
extension NodeConfiguration {
    /// Probable mistakes that do not stop a node: a region may get its nodes later.
    package var warnings: [String] {
        func unknown(_ regions: [String], in name: String) -> [String] {
            Set(regions).sorted().filter { region in
                !self.members.contains { $0.region.isSameRegion(as: region) }
            }.map { "\"\(name)\" names the region \($0), where none of \"members\" is" }
        }
        return unknown(self.regionMap.map(\.servedBy), in: "region_map")
            + unknown(Array(self.simulatedRoundTrips.keys), in: "simulated_round_trips_ms")
    }

    static func simulatedRoundTrips(
        _ reader: DocumentReader,
        _ allowsDrills: Bool
    ) throws -> [String: UInt32] {
        let name = "simulated_round_trips_ms"
        let regions = try Self.regions(of: name, in: reader)
        guard let part = try reader.partIfAny(name, regions) else { return [:] }
        try Self.require(allowsDrills, "\"\(name)\" needs \"drills\": true")
        let limit = DrillLimits.linkDelayMillisecondsMax
        var times: [String: UInt32] = [:]
        for region in regions {
            let time = (try? part.whole(region) as UInt32) ?? .max
            try Self.require(
                time <= limit,
                "\"\(name)\": \(region) must be a whole number from 0 to \(limit)"
            )
            times[region.uppercased()] = time
        }
        return times
    }

    static func regionMap(_ reader: DocumentReader) throws -> [RegionMapping] {
        let regions = try Self.regions(of: "region_map", in: reader)
        var map: [RegionMapping] = []
        for field in try reader.members("region_map") {
            guard case .string(let target) = field.value, Self.isRegionName(target) else {
                throw NodeError(
                    .configuration,
                    "configuration: \"region_map\": \(field.name) must be the name of a region, "
                        + "such as \"AR\""
                )
            }
            map.append(RegionMapping(region: field.name, servedBy: target))
        }
        for region in regions {
            let target = map.region(serving: region)
            let next = map.region(serving: target)
            try Self.require(
                next.isSameRegion(as: target),
                "\"region_map\" maps \(region) to \(target), and that to \(next): "
                    + "name the region whose nodes serve \(region)"
            )
        }
        return map
    }

    /// The checked names of an object with one member for each region.
    private static func regions(of name: String, in reader: DocumentReader) throws -> [String] {
        let regions = try reader.members(name).map(\.name)
        try Self.require(
            regions.count <= NodeLimits.mappedRegionsMax,
            "\"\(name)\" has more than \(NodeLimits.mappedRegionsMax) regions"
        )
        try Self.require(
            regions.allSatisfy(Self.isRegionName),
            "\"\(name)\" needs names of 1 to \(NodeLimits.regionBytesMax) bytes, "
                + "without control characters, and without spaces at either end"
        )
        var seen: Set<String> = []
        for region in regions {
            try Self.require(
                seen.insert(region.lowercased()).inserted,
                "\"\(name)\" lists the region \(region) twice"
            )
        }
        return regions
    }

    private static func isRegionName(_ name: String) -> Bool {
        (1...NodeLimits.regionBytesMax).contains(name.utf8.count)
            && name.first?.isWhitespace == false && name.last?.isWhitespace == false
            && name.unicodeScalars.allSatisfy { $0.properties.generalCategory != .control }
    }
}
