internal import FlagStore
package import Flags

/// A list that is too long for one segment is kept in parts: plain segments, which its last rule names.
///
/// Frames, log entries and released SDKs thus need no larger limits, and a change rewrites only one part.
extension SegmentDefinition {
    private static let partCount = 16

    /// The keys that its parts have, if it has any.
    package var partKeys: [String] {
        (1...Self.partCount).map { "\(self.key).part-\($0 < 10 ? "0" : "")\($0)" }
    }

    private var partsRule: [Clause] {
        [Clause(attribute: "", .segment, self.partKeys.map(Value.string))]
    }

    /// Whether it is the part of a segment with this key.
    private func isPart(of key: String) -> Bool {
        self.name == Self.partName(of: key) && self.excluded.isEmpty && self.rules.isEmpty
    }

    private static func partName(of key: String) -> String { "Part of \(key)" }

    /// The segment with the entries of its parts, and without the rule that names them.
    ///
    /// It stays as it is if somebody has made a part mean something else.
    package func joined(_ lookup: (String) -> Segment?) -> SegmentDefinition {
        guard self.rules.last?.first?.comparison == .segment, self.rules.last == self.partsRule
        else { return self }
        var whole = self
        whole.rules.removeLast()
        for key in self.partKeys {
            guard let part = lookup(key)?.definition, part.isPart(of: self.key),
                part.attribute == self.attribute
            else { return self }
            whole.included += part.included
        }
        return whole
    }

    /// The valid segments that store it: its parts, if it needs any, and last itself.
    package func divided() throws(FlagsError) -> [SegmentDefinition] {
        let entriesMax = FlagsLimits.listedEntriesMax
        try FlagsError.checking("included") { () throws(FlagsError) in
            try TextRules.checkCount(self.included.count, .includedEntries, max: entriesMax)
        }
        var all = [self]
        let fits =
            self.included.count <= FlagsLimits.segmentEntriesMax
            && self.sizeInBytes <= FlagsLimits.segmentBytesMax
        if !fits, !self.included.isEmpty, Set(self.segmentKeys).isDisjoint(with: self.partKeys) {
            all[0].included = []
            all[0].rules.append(self.partsRule)
            try all[0].validate()
            var parts = self.partKeys.map {
                SegmentDefinition(
                    key: $0,
                    name: Self.partName(of: self.key),
                    attribute: self.attribute
                )
            }
            for entry in self.included {
                parts[Int(Murmur3.hash(entry)) % Self.partCount].included.append(entry)
            }
            all = parts + all
        }
        for segment in all { try segment.validate() }
        return all
    }

    /// The changes that store it, each based on the revision that it replaces.
    package func changes(
        in environment: EnvironmentID,
        _ lookup: (String) -> Segment?
    ) throws(FlagsError) -> [ChangePart] {
        let all = try self.divided()
        let changes = all.compactMap { wanted -> ChangePart? in
            let present = lookup(wanted.key)
            guard wanted != present?.definition else { return nil }
            // Another segment that only has the key of a part must not be overwritten.
            let isOwn = wanted.key == self.key || present?.definition.isPart(of: self.key) == true
            return ChangePart(
                .putSegment(environment, wanted),
                basedOn: isOwn ? present?.revision ?? .zero : .zero
            )
        }
        let isStillDivided = all.last?.segmentKeys.contains(self.partKeys[0]) == true
        return changes
            + (isStillDivided ? [] : lookup(self.key)?.partRemovals(in: environment, lookup) ?? [])
    }
}

extension Segment {
    /// The segment as people see it: with the entries of its parts, and their last change.
    package func joined(_ lookup: (String) -> Segment?) -> Segment {
        var whole = self
        whole.definition = self.definition.joined(lookup)
        guard whole.definition.rules.count < self.definition.rules.count else { return self }
        for part in self.definition.partKeys.compactMap(lookup) where part.revision > whole.revision
        {
            (whole.revision, whole.updatedAt, whole.updatedBy) = (
                part.revision, part.updatedAt, part.updatedBy
            )
        }
        return whole
    }

    /// The changes that remove its parts, once it no longer names them.
    package func partRemovals(
        in environment: EnvironmentID,
        _ lookup: (String) -> Segment?
    ) -> [ChangePart] {
        guard self.definition.joined(lookup).rules.count < self.definition.rules.count else {
            return []
        }
        return self.definition.partKeys.compactMap(lookup).map {
            ChangePart(.removeSegment(environment, key: $0.key), basedOn: $0.revision)
        }
    }
}

extension [Segment] {
    /// Finds the segments by their keys.
    package var lookup: (String) -> Segment? {
        let all = Dictionary(self.map { ($0.key, $0) }) { $1 }
        return { all[$0] }
    }

    /// The segments of an environment as people see them: each with its parts.
    package var joined: [Segment] {
        let lookup = self.lookup
        let all = self.map { $0.joined(lookup) }
        let divided = zip(self, all).filter {
            $0.definition.rules.count > $1.definition.rules.count
        }
        let parts = Set(divided.flatMap(\.0.definition.partKeys))
        return all.filter { !parts.contains($0.key) }
    }
}
