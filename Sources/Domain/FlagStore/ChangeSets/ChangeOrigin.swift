internal import BanderaReleases
package import Flags
internal import Merging

/// Where a change comes from, as far as that decides what it means for the sets that wait.
package struct ChangeOrigin: Sendable {
    /// As in `ChangeSet`.
    package var source: String
    /// Whether it is made only with approvals.
    package var isApproved: Bool
    package var isScheduled: Bool
    /// `nil` unless it replaces a schedule with the same changes.
    package var succession: Succession?
    /// As in `ChangeSet`.
    package var intent: SwitchIntent?
    /// The flag of that intent.
    package var flag: ChangedObject?
    /// For the plan of an edit of a list: the part that is made already.
    package var confirmed: SegmentPatch?

    package init(
        source: String = "",
        isApproved: Bool = false,
        isScheduled: Bool = false,
        succession: Succession? = nil
    ) {
        (self.source, self.isApproved) = (source, isApproved)
        (self.isScheduled, self.succession) = (isScheduled, succession)
    }

    /// That of some effects.
    ///
    /// - Parameter planned: that of a plan, whose effects lack its set and its approval.
    init(of effects: [Effect], planned: ChangeOrigin) {
        self = planned
        if let set = effects.appliedChangeSet {
            self.init(
                source: set.source,
                isApproved: set.isApproved,
                isScheduled: set.at != nil,
                succession: set.succession
            )
            (self.intent, self.flag) = (set.intent, set.switchedFlag)
        }
        for case .proposal(let proposal) in effects where proposal.state == .applied {
            self.isApproved = true
        }
    }
}

/// What a set keeps of the schedule that it moves or takes over.
package struct Succession: Sendable {
    /// The time at which the changes were first submitted.
    let plannedAt: Timestamp
    /// As in `ChangeSet`.
    let firstID: Revision

    /// The first submission, if the schedules that were submitted after it still follow it.
    var submission: (time: Timestamp, id: Revision)? {
        self.firstID == .zero ? nil : (self.plannedAt, self.firstID)
    }
}

extension ChangeSet {
    /// `nil` unless it has moved or taken over a schedule.
    package var succession: Succession? {
        get { self.firstCreatedAt.map { Succession(plannedAt: $0, firstID: self.firstID) } }
        set {
            (self.firstCreatedAt, self.firstID) = (newValue?.plannedAt, newValue?.firstID ?? .zero)
        }
    }

    /// The moment from which the plans of later schedules have had its results.
    var submission: (time: Timestamp, id: Revision) {
        self.succession?.submission ?? (self.createdAt, self.id)
    }

    /// The time of its first submission, before anybody moved it or took it over.
    package var plannedAt: Timestamp { self.firstCreatedAt ?? self.createdAt }

    /// Whether it was planned on earlier schedules, before this one was added.
    func lacksResults(of earlier: ChangeSet) -> Bool {
        !self.source.isEmpty && earlier.submission > (self.plannedAt, self.id)
    }

    /// Whether a plan of another set can have had its changes.
    func wasSubmitted(before other: ChangeSet) -> Bool {
        // The ID of a moved set does not tell the order within one millisecond.
        (self.plannedAt, self.firstCreatedAt == nil ? self.id : self.firstID) < (
            other.createdAt, other.id
        )
    }
}

extension FlagStore {
    /// `nil` unless a replacement makes the same changes as a schedule, and before all that were planned on it.
    ///
    /// - Parameter time: `nil` for an untimed proposal, and for a change that is made at once.
    package func succession(
        of id: Revision,
        in organization: String,
        by parts: some Sequence<ChangePart>,
        at time: Timestamp?,
        isProposal: Bool
    ) -> Succession? {
        guard let old = self.changeSets[organization, id] else { return nil }
        let keepsOrder =
            self.rules.mergesWaitingChanges && self.keepsOrder(old.set, at: time ?? self.time)
        let first = old.set.succession?.firstID ?? id
        let succession = Succession(
            plannedAt: old.set.plannedAt,
            firstID: keepsOrder ? first : .zero
        )
        guard let time else {
            // It leaves out the parts that change nothing.
            let isSame = Set(old.parts.map(\.command)).isSuperset(of: parts.map(\.command))
            return isSame && !isProposal && succession.firstID != .zero ? succession : nil
        }
        guard old.parts.elementsEqual(parts, by: { $0.command == $1.command }),
            self.dependents(of: old).allSatisfy({ time < $0.set.at ?? time })
        else { return nil }
        return succession
    }

    /// Whether a schedule passes no other one of its objects on its way to a time.
    private func keepsOrder(_ set: ChangeSet, at time: Timestamp) -> Bool {
        guard let old = set.at, let claims = self.changeSets.claims[set.organization],
            let own = claims[set.id]?.joined
        else { return false }
        let objects = Set(own.objects.keys).union(own.used)
        return !self.schedules(of: set.organization, until: max(old, time)).contains { other in
            // Its new ID is the last of its time.
            other.set.id != set.id
                && other.set.runsBefore(set) != (other.set.at ?? time <= time)
                && claims[other.set.id]?.joined.usesAny(of: objects) == true
        }
    }
}
