internal import Declarative
internal import FlagStore
internal import Flags
internal import Service

/// The change sets of a named source, which decide the edits that its files send again.
struct SourceSets: Sendable {
    let all: [ChangeSet]
    /// An untimed proposal that files for a time replace.
    var overtaken: Revision?
    /// Whether the request only gives the last files another time.
    var isRescheduling = false
    /// Whether it repeats them for a time at which they are approved already.
    var keepsApprovals = false
    /// The flags that the files newly give to more users, and their blocklists.
    var launched: Set<ChangedObject> = []
    /// That of the files; `nil` is now.
    private let time: ScheduledTime?
    private let caller: Caller
    private let replaced: Set<Revision>
    private let moved: [Revision: Revision]

    init(named name: String, of owner: String, at time: ScheduledTime?, in context: PlanningContext)
    {
        self.all = context.store.changeSets(of: owner).filter {
            $0.sourceName == name && $0.source != ChangeSet.confirmationSource
        }
        (self.time, self.caller) = (time, context.caller)
        let successors = self.all.successors
        (self.replaced, self.moved) = (
            Set(successors.keys), self.all.movedSchedules(by: successors)
        )
    }

    /// Whether a set was taken over or moved, and so runs under the ID of the one that ended it.
    func hasSuccessor(_ set: ChangeSet) -> Bool { self.replaced.contains(set.id) }

    /// Whether a set is for the time of the files.
    func hasSameTime(_ set: ChangeSet) -> Bool {
        set.id == self.overtaken || self.time?.mayRepeat(set, by: self.caller) ?? (set.at == nil)
    }

    /// Whether a field that a set has not written must be sent again.
    func isOwed(_ field: Flag.Field?, of object: ChangedObject, by set: ChangeSet) -> Bool {
        let isLost = set.isLostSchedule && !self.hasSuccessor(set)
        // A new share comes with the limits that an earlier one was to have.
        if isLost, self.launched.contains(object), !Launch.fields.contains(where: { $0 == field }),
            set.conflict?.sets(field, of: object) != true
        {
            return true
        }
        guard set.conflict?.overrules(field, of: object) != true else { return false }
        guard set.at != nil else {
            // A rejected proposal is reviewed again; one that somebody took over was applied under another ID.
            return set.state != .applied && self.hasSameTime(set)
                && !self.hasLater(than: set) { $0.state == .applied && $0.at == nil }
        }
        guard !set.isWaiting || !self.hasSameTime(set) else {
            return !self.keepsApprovals || !set.isApproved || set.conflict != nil
        }
        // No schedule returns at once, and another time is one for the last schedule.
        guard let time else { return false }
        if isLost, self.isRescheduling, !self.hasUsed(time.time, upTo: set),
            set.conflict?.isAbout(object) != true,
            !self.hasLater(than: set, where: { $0.at != nil })
        {
            return true
        }
        // A schedule that somebody has decided against must not return by the way.
        guard let conflict = set.conflict else { return set.state == .failed }
        return set.state != .cancelled && conflict.isAboutOtherEdit
    }

    /// Whether a set, or one that it replaced, was for a time, so that files for it can come from a repeated job.
    private func hasUsed(_ time: Timestamp, upTo last: ChangeSet) -> Bool {
        self.all.contains { $0.at == time && self.moved[$0.id] ?? $0.id == last.id }
    }

    /// The jobs of several environments can share a name.
    private func hasLater(than set: ChangeSet, where matches: (ChangeSet) -> Bool) -> Bool {
        self.all.contains { $0.id > set.id && $0.environments == set.environments && matches($0) }
    }
}

extension ChangeConflict {
    /// Whether it is the edit of a list or the end of another schedule, which is no decision against the set.
    fileprivate var isAboutOtherEdit: Bool {
        [ChangedObject.Kind.segment.rawValue, ChangeSet.kind].contains(self.kind)
    }

    fileprivate func isAbout(_ object: ChangedObject) -> Bool {
        object == ChangedObject(.flag, self.subject, in: self.environment)
            && self.kind == object.kind.rawValue
    }

    /// Whether somebody has set this field of a flag after the set was submitted.
    fileprivate func sets(_ field: Flag.Field?, of object: ChangedObject) -> Bool {
        self.isAbout(object) && self.fields.contains { $0 == field?.rawValue }
    }

    /// The same, or whether they have rolled the flag back.
    fileprivate func overrules(_ field: Flag.Field?, of object: ChangedObject) -> Bool {
        self.isAbout(object) && self.isRollback || self.sets(field, of: object)
    }
}

extension ChangeSet {
    /// Whether it was for a time, and will not run.
    var isLostSchedule: Bool {
        self.at != nil && ([.cancelled, .failed].contains(self.state) || self.conflict != nil)
    }
}
