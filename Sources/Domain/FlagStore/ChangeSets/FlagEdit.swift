internal import BanderaReleases
internal import Flags
internal import Merging

/// A change of a flag, as far as it concerns the waiting sets that have an intent, or only turn it off.
struct FlagEdit: Sendable {
    private let before: Flag
    private let after: Flag
    /// The IDs that it turns off, each with its level.
    private let stops: [OverrideLevel: Set<String>]
    /// Whether it leaves all rules and groups as they are.
    private let keepsRules: Bool
    private let keepsLocks: Bool

    /// `nil` if the changes create, archive or remove the flag.
    init?(_ changes: [Alteration]) {
        let rows = changes.compactMap(\.row)
        guard rows.count == changes.count, let before = rows.first?.before,
            let after = rows.last?.after,
            rows.allSatisfy({ $0.action != .remove && !$0.after.isArchived })
        else { return nil }
        (self.before, self.after) = (before, after)
        let overrides = Override.changes(from: before.allOverrides, to: after.targeting.overrides)
            .set
        let lists = after.stoppedLists(since: before).compactMap { row in
            row.level.map { ($0, row.ids) }
        }
        // An override for an ID that a target has turned off is a new decision too.
        self.stops = Dictionary(
            lists + overrides.filter { !after.isOn($0.variation) }.map { ($0.level, [$0.subject]) }
        ) { $0.union($1) }
        self.keepsRules = before.targeting.rules == after.targeting.rules
        self.keepsLocks =
            before.targeting.overrides.filter(\.isLocked)
            == after.targeting.overrides.filter(\.isLocked)
    }

    /// Takes the IDs that it turns off out of a set that would turn them on, and returns whether any is left.
    ///
    /// - Parameter isNoDecision: whether a schedule or an undo has made the change.
    func takeStops(outOf set: inout ChangeSet, unless isNoDecision: Bool) -> Bool {
        guard set.intent?.isOn == true, !isNoDecision else { return true }
        set.intent = set.intent?.without(
            users: self.stops[.user] ?? [],
            companies: self.stops[.company] ?? []
        )
        return set.intent?.lists.isEmpty == false
    }

    /// Whether it adds no exception that can hold for the users of a request; no user has two IDs of one level.
    func isApart(from intent: SwitchIntent) -> Bool {
        self.keepsRules
            && self.stops.keys.allSatisfy { level in intent.lists.allSatisfy { $0.level == level } }
    }

    /// Whether the parts of a schedule only take the flag from users before and after it, so that it cannot make them wrong.
    func keepsStop(_ parts: [ChangePart], of set: ChangeSet) -> Bool {
        set.at != nil && set.intent == nil && !set.isCopy && !parts.isEmpty
            && parts.allSatisfy {
                self.before.isOnlyStopped(by: $0) && self.after.isOnlyStopped(by: $0)
            }
            && (parts.editedFields == [.enabled] || self.before.targeting == self.after.targeting)
    }

    /// Whether it only ends a pause, and a schedule would do the same or only name users: that one then has its own pause to end.
    func onlyResumes(_ parts: [ChangePart], of set: ChangeSet) -> Bool {
        let state: FieldSet<Flag.Field> = [.enabled, .status]
        guard set.at != nil, set.isSwitch, self.after.isServing,
            [.active, .paused].contains(self.before.status),
            self.after.definition.changes(since: self.before.definition).isSubset(of: state)
        else { return false }
        return set.intent != nil || parts.editedFields?.isSubset(of: state) == true
    }

    /// Whether a schedule needs no merge with it, because planning it again gives the right result.
    ///
    /// - Parameter isNoDecision: as in `takeStops`.
    func leaves(
        _ set: ChangeSet,
        despite conflicts: [ChangeConflict],
        isNoDecision: Bool,
        _ budget: inout MergeBudget
    ) -> Bool {
        guard let intent = set.intent, set.at != nil, self.keepsLocks || intent.isForEverybody
        else { return false }
        guard intent.isOn else { return true }
        // The flag can be on again by its time, and it fails by itself otherwise.
        let isWindow = isNoDecision && ![self.before.status, self.after.status].contains(.draft)
        let fields = FlagMerge.recipientFields.union(isWindow ? [.enabled, .status] : [])
        // Reviewers saw a draft as it was.
        guard conflicts.allSatisfy({ $0.onlyConcerns(fields) }),
            !set.isReviewed || self.before.status != .draft
        else { return false }
        return self.isApart(from: intent)
            || budget.spend(on: self.after, steps: [set])
                && self.after.switched(by: intent)?.passesStop(of: self.after, since: self.before)
                    == false
    }
}

extension ChangeConflict {
    /// Whether it is only about some fields of a flag.
    fileprivate func onlyConcerns(_ fields: FieldSet<Flag.Field>) -> Bool {
        !self.isRollback && !self.fields.isEmpty
            && Set(fields.inOrder.map(\.rawValue)).isSuperset(of: self.fields)
    }
}
