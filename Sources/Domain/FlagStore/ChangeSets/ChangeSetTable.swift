package import Flags

/// A change set with the parts that it has not applied yet.
package struct StoredChangeSet: Hashable, Sendable {
    package var set: ChangeSet
    /// The parts as they came in log entries; empty once the set is finished.
    package private(set) var portions: [[ChangePart]] = []
    /// The most bytes that the parts add to memory when they run.
    private(set) var addedBytesMax = 0

    package init(_ set: ChangeSet, portions: [[ChangePart]] = []) {
        self.set = set
        for parts in portions { self.append(parts) }
    }

    /// All parts, in order.
    package var parts: FlattenSequence<[[ChangePart]]> { self.portions.joined() }

    /// The set with other parts, and their counts.
    func with(portions: [[ChangePart]]) -> StoredChangeSet {
        var stored = StoredChangeSet(self.set, portions: portions)
        (stored.set.counts, stored.set.listCounts, stored.set.segments) = ([], [], [])
        stored.set.summarizeLists(in: portions.joined())
        for portion in portions { stored.set.summarize(portion) }
        return stored
    }

    mutating func append(_ parts: [ChangePart]) {
        self.portions.append([])
        self.replacePortion(at: self.portions.count - 1, with: parts)
    }

    mutating func replacePortion(at index: Int, with parts: [ChangePart]) {
        for part in self.portions[index] { self.addedBytesMax -= part.command.addedBytesMax }
        for part in parts { self.addedBytesMax += part.command.addedBytesMax }
        self.portions[index] = parts
    }
}

/// The change sets of all organizations, and when the leader must look at them.
///
/// They are kept apart from the tenants, because a set can create its organization.
struct ChangeSetTable: Sendable {
    struct Deadline: Comparable, Sendable {
        let time: Timestamp
        let id: Revision
        let organization: String

        static func < (lhs: Self, rhs: Self) -> Bool { (lhs.time, lhs.id) < (rhs.time, rhs.id) }
    }

    private(set) var sets: PersistentDictionary<String, RecentItems<StoredChangeSet>> = [:]
    /// The claims of the sets that can still run, by organization and ID.
    private(set) var claims: PersistentDictionary<String, PersistentDictionary<Revision, Claims>> =
        [:]
    private(set) var deadlines = SortedChunks<Deadline>()

    subscript(organization: String, id: Revision) -> StoredChangeSet? {
        self.sets[organization]?[id]
    }

    /// The sets of an organization that are not finished, in no order.
    func unfinished(of organization: String) -> [StoredChangeSet] {
        self.sets[organization]?.values.filter { !$0.set.isFinished } ?? []
    }

    /// Adds or replaces a set; returns the finished one that had to go for it.
    mutating func store(_ stored: StoredChangeSet) -> Revision? {
        let (set, organization) = (stored.set, stored.set.organization)
        let known = self.claims[organization]?[set.id]
        let before = self[organization, set.id]?.set
        if let before { self.unlist(before) }
        if let deadline = set.deadline { self.deadlines.insert(deadline) }
        if set.isWaiting, set.conflict == nil {
            self.claims[organization, default: [:]][set.id] = known ?? Claims(of: stored.parts)
        }
        self.sets[organization, default: RecentItems()]
            .set(set.isFinished ? StoredChangeSet(set) : stored, for: set.id)
        guard set.isFinished, before?.isFinished != true else { return nil }
        return self.sets[organization]?.end(set.id, keeping: ChangeSetLimits.finishedMax)
    }

    /// Replaces a waiting set by one with other parts.
    mutating func replaceParts(of stored: StoredChangeSet) {
        self.unlist(stored.set)
        _ = self.store(stored)
    }

    /// Forgets the sets of an organization for which `isGone` holds.
    mutating func remove(of organization: String, where isGone: (ChangeSet) -> Bool) {
        for stored in self.unfinished(of: organization) where isGone(stored.set) {
            self.unlist(stored.set)
        }
        self.sets[organization]?.removeAll { isGone($0.set) }
        if self.sets[organization]?.count == 0 { self.sets[organization] = nil }
    }

    private mutating func unlist(_ set: ChangeSet) {
        if let deadline = set.deadline { self.deadlines.remove(deadline) }
        self.claims[set.organization]?[set.id] = nil
        if self.claims[set.organization]?.isEmpty == true { self.claims[set.organization] = nil }
    }
}

extension ChangeSet {
    /// The time at which the leader runs it, lets it fail or discards it.
    ///
    /// A scheduled set with a conflict fails at once, so that its author can plan again in time.
    var deadline: ChangeSetTable.Deadline? {
        let time: Timestamp? =
            switch self.state {
            case .staging: self.createdAt.advanced(by: ChangeSetLimits.stagingMilliseconds)
            case .proposed: self.at
            case .scheduled: self.conflict == nil ? self.at : self.createdAt
            case .applied, .cancelled, .failed: nil
            }
        return time.map { .init(time: $0, id: self.id, organization: self.organization) }
    }
}
