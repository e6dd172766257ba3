package import Flags

/// A list that is too long for one segment is kept in parts: plain segments, which its last rule names.
///
/// Frames, log entries and released SDKs thus need no larger limits, and a change rewrites only one part.
/// The state machine uses this from format level 5 on, so a change of its results needs a new level.
extension SegmentDefinition {
    static let partCount = 16

    /// The position of the part that stores an entry.
    static func partIndex(of entry: String) -> Int { Int(Murmur3.hash(entry)) % Self.partCount }

    /// Refuses more entries than all parts hold.
    static func checkListed(_ count: Int) throws(FlagsError) {
        try FlagsError.checking("included") { () throws(FlagsError) in
            try TextRules.checkCount(count, .includedEntries, max: FlagsLimits.listedEntriesMax)
        }
    }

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

    /// The key of the segment that it is a part of, or else its own.
    package var wholeKey: String {
        Self.wholeKey(ofPart: self.key).flatMap { self.isPart(of: $0) ? $0 : nil } ?? self.key
    }

    /// The same for a segment of which a document, or a row of history, is known.
    package static func wholeKey(of key: String, in document: Value) -> String {
        guard case .string(let name) = document["name"] else { return key }
        return SegmentDefinition(key: key, name: name).wholeKey
    }

    /// The key of the segment that would have a part with this key; `nil` if none would.
    package static func wholeKey(ofPart key: String) -> String? {
        guard key.dropLast(2).hasSuffix(".part-") else { return nil }
        let whole = SegmentDefinition(key: String(key.dropLast(".part-01".count)))
        return whole.partKeys.contains(key) ? whole.key : nil
    }

    /// The key that people know for a stored segment of which nothing else is known.
    package static func shownKey(of key: String) -> String { Self.wholeKey(ofPart: key) ?? key }

    /// Whether it is a part, or has the rule that names them.
    package var mentionsParts: Bool {
        self.wholeKey != self.key || self.segmentKeys.contains(self.partKeys[0])
    }

    /// Whether one of its rules names its parts.
    package var namesParts: Bool { self.rules.contains(self.partsRule) }

    /// The segment with that rule as its last.
    package var namingParts: SegmentDefinition {
        var segment = self
        segment.rules.append(self.partsRule)
        return segment
    }

    /// Whether one segment can store it.
    package var needsNoParts: Bool {
        self.included.count <= FlagsLimits.segmentEntriesMax
            && self.sizeInBytes <= FlagsLimits.segmentBytesMax
    }

    /// The key of the whole that a stored segment belongs to, if that has parts in one of some states.
    package static func dividedKey(of key: String, in states: [(String) -> Segment?]) -> String? {
        let whole = states.lazy.compactMap { $0(key) }.first?.definition.wholeKey ?? key
        return states.contains { $0(whole)?.definition.parts($0).isEmpty == false } ? whole : nil
    }

    /// Its parts; empty if it has none, or if somebody has made one mean something else.
    package func parts(_ lookup: (String) -> Segment?) -> [Segment] {
        guard self.rules.last?.first?.comparison == .segment, self.rules.last == self.partsRule
        else { return [] }
        let parts = self.partKeys.compactMap(lookup).filter {
            $0.definition.isPart(of: self.key) && $0.definition.attribute == self.attribute
        }
        return parts.count == Self.partCount ? parts : []
    }

    /// The segment with the entries of its parts, and without the rule that names them.
    package func joined(_ lookup: (String) -> Segment?) -> SegmentDefinition {
        let parts = self.parts(lookup)
        return parts.isEmpty ? self : self.joined(with: parts.map(\.definition))
    }

    /// The same for some of its parts.
    package func joined(with parts: [SegmentDefinition]) -> SegmentDefinition {
        var whole = self
        whole.rules.removeAll { [rule = self.partsRule] in $0 == rule }
        whole.included += parts.flatMap(\.included)
        return whole
    }

    /// The valid segments that store it: its parts, if it needs any, and last itself.
    ///
    /// - Parameter isExcerpt: whether it has only some entries of a long list, and so needs parts.
    package func divided(isExcerpt: Bool = false) throws(FlagsError) -> [SegmentDefinition] {
        try Self.checkListed(self.included.count)
        var all = [self]
        if isExcerpt || !self.needsNoParts && !self.included.isEmpty,
            Set(self.segmentKeys).isDisjoint(with: self.partKeys)
        {
            all[0] = self.namingParts
            all[0].included = []
            try all[0].validate()
            var parts = self.partKeys.map {
                SegmentDefinition(
                    key: $0,
                    name: Self.partName(of: self.key),
                    attribute: self.attribute
                )
            }
            for entry in self.included { parts[Self.partIndex(of: entry)].included.append(entry) }
            all = parts + all
        }
        for segment in all { try segment.validate() }
        return all
    }

    /// The changes that store it, each based on the revision that it replaces.
    package func changes(
        in environment: EnvironmentID,
        isExcerpt: Bool = false,
        _ lookup: (String) -> Segment?
    ) throws(FlagsError) -> [ChangePart] {
        let all = try self.divided(isExcerpt: isExcerpt)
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
    package init(unstored definition: SegmentDefinition) {
        let time = Timestamp(milliseconds: 0)
        self.init(
            definition: definition,
            createdAt: time,
            createdBy: "",
            updatedAt: time,
            updatedBy: "",
            revision: .zero
        )
    }

    /// The segment as people see it: with the entries of its parts, and their last change.
    package func joined(_ lookup: (String) -> Segment?) -> Segment {
        var whole = self.stamped(lookup)
        whole.definition = self.definition.joined(lookup)
        return whole
    }

    /// The stored segment with the last change of its parts, so that its revision is a basis for edits of its list.
    package func stamped(_ lookup: (String) -> Segment?) -> Segment {
        var whole = self
        for part in self.definition.parts(lookup) where part.revision > whole.revision {
            (whole.revision, whole.updatedAt, whole.updatedBy) = (
                part.revision, part.updatedAt, part.updatedBy
            )
        }
        return whole
    }

    /// The change that states it as it is, which as a schedule takes back earlier ones.
    package func restatement(in environment: EnvironmentID) -> ChangePart {
        ChangePart(.putSegment(environment, self.definition), basedOn: self.revision)
    }

    /// The changes that remove its parts, once it no longer names them.
    package func partRemovals(
        in environment: EnvironmentID,
        _ lookup: (String) -> Segment?
    ) -> [ChangePart] {
        self.definition.parts(lookup).map {
            ChangePart(.removeSegment(environment, key: $0.key), basedOn: $0.revision)
        }
    }
}

extension ChangePart {
    /// The changes that store it, if it puts or removes a whole segment; otherwise itself.
    package func divided(_ lookup: (String) -> Segment?) throws(FlagsError) -> [ChangePart] {
        switch self.command {
        case .putSegment(let place, let segment): try segment.changes(in: place, lookup)
        case .removeSegment(let place, let key):
            [self] + (lookup(key)?.partRemovals(in: place, lookup) ?? [])
        default: [self]
        }
    }

    /// The objects that can store its segment; empty for other changes.
    var segmentObjects: [ChangedObject] {
        var key = self.command.segmentPatch?.key
        if case .putSegment(_, let segment) = self.command { key = segment.wholeKey }
        guard let key else { return [] }
        return ([key] + SegmentDefinition(key: key).partKeys).map {
            ChangedObject(.segment, $0, in: self.command.environment)
        }
    }
}

extension ChangeSet {
    /// Adds its `segments`, and to its `listCounts` the changes that go on storing the segment of the change before them.
    mutating func summarizeLists(
        in parts: some Sequence<ChangePart>,
        after earlier: ChangePart? = nil
    ) {
        var last = earlier
        for part in parts {
            defer { last = part }
            guard part.object.kind == .segment else { continue }
            if part.command.segmentPatch?.isExclusive == true { self.replacesList = true }
            let key = SegmentDefinition.shownKey(of: part.object.subject)
            if self.segments.count < ChangeSetLimits.flagsNamedMax, !self.segments.contains(key) {
                self.segments.append(key)
            }
            guard let last, last.object.kind == .segment, last.place == part.place,
                SegmentDefinition.shownKey(of: last.object.subject) == key,
                last.object != part.object || part.command.segmentPatch != nil
            else { continue }
            let (action, kind, _) = part.command.summary
            self.listCounts.add(action, kind)
        }
    }
}

extension [Segment] {
    /// Finds the segments by their keys.
    package var lookup: (String) -> Segment? {
        let all = Dictionary(self.map { ($0.key, $0) }) { $1 }
        return { all[$0] }
    }

    /// The segments of an environment that are no part of another.
    package var withoutParts: [Segment] {
        let lookup = self.lookup
        let parts = Set(self.flatMap { $0.definition.parts(lookup).map(\.key) })
        return self.filter { !parts.contains($0.key) }
    }

    /// Those as people see them: each with its parts.
    package var joined: [Segment] {
        self.withoutParts.map { [lookup = self.lookup] in $0.joined(lookup) }
    }
}

extension [ChangePart] {
    /// The changes with one for each divided segment, in place of those that store it.
    ///
    /// - Parameter lookup: finds the stored segments before the changes.
    package func joined(
        except divided: Set<ChangedObject> = [],
        _ lookup: @escaping (EnvironmentID, String) -> Segment?
    ) -> [ChangePart] {
        var results: [ChangedObject: Segment?] = [:]
        for part in self {
            if case .putSegment(_, let segment) = part.command {
                results[part.object] = Segment(unstored: segment)
            } else if case .removeSegment = part.command {
                results[part.object] = .some(nil)
            }
        }
        guard !results.isEmpty else { return self }
        var seen: Set<ChangedObject> = []
        return self.reversed().compactMap { part in
            guard part.object.kind == .segment, let place = part.place else { return part }
            let object = { ChangedObject(.segment, $0, in: place.environment) }
            let before = { lookup(place, $0) }
            let after = { (key: String) in results[object(key)] ?? before(key) }
            guard
                let key = SegmentDefinition.dividedKey(
                    of: part.object.subject,
                    in: [after, before]
                ), !divided.contains(object(key))
            else { return part }
            guard seen.insert(object(key)).inserted else { return nil }
            let whole = after(key)?.definition.joined(after)
            return ChangePart(
                whole.map { .putSegment(place, $0) } ?? .removeSegment(place, key: key)
            )
        }.reversed()
    }
}

extension ChangedObject {
    /// The object that people see: the whole segment in place of a part.
    package var shown: ChangedObject {
        guard self.kind == .segment else { return self }
        return ChangedObject(
            .segment,
            SegmentDefinition.shownKey(of: self.subject),
            in: self.environment
        )
    }
}
