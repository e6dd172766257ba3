package import Flags

/// The flags and segments of one environment at one moment.
///
/// A copy costs nothing, and it holds nothing of other environments: whoever sends a slow client
/// the flags of an earlier revision keeps only those.
package struct EnvironmentView: Sendable, EvaluationScope {
    private let stored: WeighedDictionary<FlagKey, FlagStore.StoredFlag>
    private let keys: SortedChunks<FlagKey>
    private let segmentKeys: SortedChunks<String>
    private let storedSegments: WeighedDictionary<String, FlagStore.StoredSegment>

    init(_ state: borrowing FlagStore.EnvironmentState) {
        self.stored = state.flags
        self.keys = state.keys
        self.unarchivedCount = state.unarchivedCount
        self.segmentKeys = state.segmentKeys
        self.storedSegments = state.segments
    }

    /// How many flags there are, with those that are archived.
    package var flagCount: Int { self.stored.count }

    /// How many flags are not archived.
    package let unarchivedCount: Int

    /// All flags, archived ones too, in no order: quicker than `flags` for a search.
    package var unsortedFlags: some Sequence<FlagStore.StoredFlag> { self.stored.values }

    /// All segments, in no order.
    package var unsortedSegments: some Sequence<Segment> {
        self.storedSegments.values.lazy.map { $0.compiled.segment }
    }

    /// The first `limit` segments whose keys come after one, sorted by key.
    package func segments(after key: String? = nil, limit: Int = .max) -> [Segment] {
        var found: [Segment] = []
        guard limit > 0 else { return found }
        self.segmentKeys.visit(after: key) { key in
            if let segment = self.compiledSegment(key)?.segment { found.append(segment) }
            return found.count < limit
        }
        return found
    }

    /// The first `limit` flags whose keys come after one, sorted by key.
    ///
    /// Costs as much as it finds, however many flags there are; archived ones that are left out are
    /// looked at.
    package func flags(
        after key: FlagKey? = nil,
        limit: Int = .max,
        includeArchived: Bool = false
    ) -> [FlagStore.StoredFlag] {
        var found: [FlagStore.StoredFlag] = []
        guard limit > 0 else { return found }
        self.keys.visit(after: key) { key in
            guard let flag = self.stored[key], includeArchived || !flag.compiled.flag.isArchived
            else {
                return true
            }
            found.append(flag)
            return found.count < limit
        }
        return found
    }

    /// How many flags are active and enabled.
    package var servingCount: Int { self.stored.values.count { $0.flag.isServing } }

    /// What the flag named `key` is for `context` at `now`.
    package func evaluate(
        _ key: FlagKey,
        _ context: EvaluationContext,
        now: Timestamp
    ) -> Evaluation {
        guard let flag = self.compiledFlag(key) else { return Evaluation(error: .flagNotFound) }
        return flag.evaluate(context, now: now, in: self)
    }

    package func compiledFlag(_ key: FlagKey) -> CompiledFlag? { self.stored[key]?.compiled }

    package func replacedFlag(_ key: FlagKey) -> ReplacedFlag? { self.stored[key]?.replaced }

    package func compiledSegment(_ key: String) -> CompiledSegment? {
        self.storedSegments[key]?.compiled
    }
}
