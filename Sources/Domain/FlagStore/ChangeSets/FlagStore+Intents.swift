internal import BanderaReleases
package import Flags
internal import Merging

/// A switch with an intent is planned again when it runs, so it needs none of the schedules before it.
extension FlagStore {
    /// The parts that do what a switch asks for in this state; the stored ones if those do.
    func resolved(
        _ parts: [ChangePart],
        for intent: SwitchIntent,
        of set: ChangeSet
    ) throws(Refusal)
        -> [ChangePart]
    {
        guard let first = parts.first, let place = first.place,
            let flag = self.flag(place, FlagKey(first.object.subject))?.flag
        else { return parts }
        // Its other users would get it too.
        guard !intent.addsUsers || flag.canTakeUsers else {
            throw Refusal(code: .illegalTransition, message: .offForSwitch(flag.key))
        }
        guard !intent.addsUsers || set.at.map(flag.hasEnded) != true else {
            throw Refusal(code: .illegalTransition, message: .endedForSwitch(flag.key))
        }
        guard let own = flag.parts(doing: intent, insteadOf: parts, of: set) else {
            throw Refusal(code: .illegalTransition, message: .switchPassesStop(flag.key))
        }
        return own
    }

    /// Whether a set only turns flags off, for everybody or for some.
    func onlyStops(_ stored: StoredChangeSet) -> Bool {
        if let intent = stored.set.intent { return !intent.isOn }
        return stored.parts.allSatisfy { part in
            guard part.object.kind == .flag else { return false }
            return part.place.flatMap { self.flag($0, FlagKey(part.object.subject)) }?.flag
                .isOnlyStopped(by: part) == true
        }
    }

    /// Whether a set is scheduled, needs no other, and only takes flags from users: it then stays until a proposed replacement is approved.
    package func isScheduledStop(_ stored: StoredChangeSet) -> Bool {
        guard self.rules.mergesWaitingChanges, stored.set.state == .scheduled,
            stored.set.conflict == nil
        else {
            return false
        }
        guard let patch = SegmentPatch(stored.parts) else {
            return self.onlyStops(stored)
        }
        return self.isBlocklist(patch.key, in: patch.environment)
            ? patch.removed.isEmpty && patch.excluded.isEmpty : patch.added.isEmpty
    }

    /// The waiting schedule that a proposal is to replace; `nil` if it has none.
    package func superseded(by set: ChangeSet) -> ChangeSet? {
        let old = self.changeSets[set.organization, set.supersedes]?.set
        return set.state == .proposed && old?.isWaiting == true ? old : nil
    }

    /// Lets the proposals that are to replace a schedule replace its successor.
    mutating func redirectProposals(from set: ChangeSet, to successor: Revision) -> [Effect] {
        self.changeSets.unfinished(of: set.organization)
            .filter {
                $0.set.state == .proposed && $0.set.supersedes == set.id && $0.set.id != successor
            }
            .sorted { $0.set.id < $1.set.id }.flatMap { proposal in
                var stored = proposal
                stored.set.supersedes = successor
                return self.keep(stored)
            }
    }

    /// The applied sets that nobody has undone, the newest first.
    func standingSets(of organization: String) -> [ChangeSet] {
        let applied = self.changeSets(of: organization).filter { $0.state == .applied }
        let undone = Set(applied.map(\.undoes))
        return applied.filter { !undone.contains($0.id) && !undone.contains($0.revision) }
    }

    /// The applied switches that have turned flags off for somebody, or found them so, and that nobody has undone; the newest first.
    package func stops(in organization: String) -> [ChangedObject: [ChangeSet]] {
        var stops: [ChangedObject: [ChangeSet]] = [:]
        // An "off" that files have repeated is theirs to end.
        for set in self.standingSets(of: organization)
        where set.intent?.isOn == false && set.sourceName.isEmpty {
            if let flag = set.switchedFlag { stops[flag, default: []].append(set) }
        }
        return stops
    }

    /// Those of one flag.
    package func stops(of key: FlagKey, in place: EnvironmentID) -> [ChangeSet] {
        self.stops(in: place.organization)[
            ChangedObject(.flag, key.rawValue, in: place.environment)
        ] ?? []
    }

    /// Those after which nothing has changed it, so that they are sure to hold; frequent writes ask for them.
    package func lastStops(of flag: Flag, in place: EnvironmentID) -> [ChangeSet] {
        let object = ChangedObject(.flag, flag.key.rawValue, in: place.environment)
        return
            (self.changeSets.sets[place.organization]?.values.filter {
                $0.set.revision >= flag.revision && $0.set.state == .applied
                    && $0.set.intent?.isOn == false && $0.set.switchedFlag == object
            } ?? []).map(\.set).sorted { $0.revision > $1.revision }
    }
}

extension ChangeSet {
    /// The flag of its intent.
    var switchedFlag: ChangedObject? {
        zip(self.flags, self.environments).map { ChangedObject(.flag, $0, in: $1) }.first
    }

    /// Its intent, unless that is so long that only its run keeps it.
    var shortIntent: SwitchIntent? {
        self.intent?.count ?? 0 > ChangeSetLimits.shownIDsMax ? nil : self.intent
    }

    /// The set as answers and the history have it: without long lists of IDs.
    package var abridged: ChangeSet {
        var set = self
        set.intent = self.shortIntent
        if self.hasLongConfirmation {
            (set.confirmedIDs, set.confirmedExclusions, set.hasConfirmedMore) = ([], [], true)
        }
        return set
    }
}

extension Flag {
    /// Whether a part only disables it, sets overrides that are off, or removes ones that are on.
    func isOnlyStopped(by part: ChangePart) -> Bool {
        part.command.singleChanges.allSatisfy { command in
            switch command {
            case .updateFlag(_, _, let patch): patch.fields == [.enabled] && patch.enabled == false
            case .setOverride(_, _, let override): override.variation == self.offVariation
            case .removeOverride(_, _, let level, let subject):
                self.targeting.overrides.contains {
                    $0.level == level && $0.subject.isSame(as: subject) && self.isOn($0.variation)
                }
            default: false
            }
        }
    }

    /// At least one part that makes a request in this version; `nil` if it cannot be made.
    func parts(
        doing intent: SwitchIntent,
        insteadOf old: [ChangePart],
        of set: ChangeSet
    )
        -> [ChangePart]?
    {
        guard let place = old.first?.place, let wanted = self.switched(by: intent)?.definition
        else { return nil }
        // The removal of an override fails if that has ended.
        let keepsOverrides = old.editedFields?.contains(.overrides) == false
        if keepsOverrides, self.stating(exactly: old, of: set).definition == wanted { return old }
        var patch = FlagPatch()
        patch.targets = wanted.targeting.targets
        if intent.addsUsers || intent.isForEverybody { patch.enabled = wanted.enabled }
        if intent.addsUsers { patch.status = wanted.status }
        let stated = [ChangePart(.updateFlag(place, self.key, patch))]
        return self.parts(leadingTo: wanted, replacing: stated, writtenFor: self, in: place)
            .enumerated().map { ChangePart($1.command, basedOn: $0 == 0 ? old[0].basedOn : nil) }
    }

    /// Whether it differs from an earlier version only by the IDs and rules that it no longer gives the flag.
    func onlyEnds(since earlier: Flag) -> Bool {
        guard
            self.definition.changes(since: earlier.definition).isSubset(of: [
                .targets, .rules, .overrides,
            ])
        else { return false }
        let (old, new) = (FlagShares(earlier), FlagShares(self))
        return old.exceeds(new) && !new.exceeds(old) && !old.hasExceptions(beyond: new)
    }

    /// Whether it differs from an earlier version only by new exceptions.
    func onlyStops(since earlier: Flag) -> Bool {
        let (old, new) = (FlagShares(earlier), FlagShares(self))
        return self.definition.changes(since: earlier.definition).isSubset(
            of: FlagMerge.recipientFields
        )
            && new.hasExceptions(beyond: old) && new.onlyStops(since: old)
    }
}
