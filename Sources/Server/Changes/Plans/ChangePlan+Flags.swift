internal import Advice
internal import BanderaReleases
internal import FlagStore
internal import Flags
internal import Merging

/// The warnings about flags that serve something else than the differences suggest.
extension ChangePlan {
    /// The "offs" of one flag that are named.
    private static let stopsNamedMax = 3

    /// Warns of the IDs that files turn off behind an override, which the files need not have.
    mutating func checkNewStops(leaving store: FlagStore) {
        for case .flag(let row) in self.effects
        where row.before?.targeting.targets != row.after.targeting.targets {
            guard let old = row.before, let new = store.flag(row.environment, old.key)?.flag,
                !new.targeting.overrides.isEmpty
            else { continue }
            let (rows, known) = (new.recipientRows, Set(old.recipientRows.flatMap(\.singles)))
            let stops = rows.filter { $0.isException }.compactMap { $0.without(known.contains) }
            let ahead = rows.passing(stops).flatMap(\.singles).filter(known.contains)
            guard !ahead.isEmpty else { continue }
            self.warn([.passesNewStop(new.key, stops.phrase { $1 }, ahead.phrase { $1 })])
        }
    }

    /// Warns of the IDs that a flag newly names, and that will be ahead of an exception which waits.
    mutating func checkWaitingStops(leaving store: FlagStore) {
        guard self.before.hasWaitingChanges(in: self.organization) else { return }
        for case .flag(let row) in self.effects.prefix(ChangeImpact.flagsMax)
        where row.before?.targeting != row.after.targeting {
            let object = ChangedObject(
                .flag,
                row.after.key.rawValue,
                in: row.environment.environment
            )
            let sets = self.before.changeSets(changing: object, of: self.organization).filter {
                $0.intent?.isOn == false && $0.intent?.isForEverybody == false
            }
            guard !sets.isEmpty, let old = row.before,
                let new = store.flag(row.environment, old.key)?.flag
            else { continue }
            let known = [old, new].map { Set($0.recipientRows.flatMap(\.singles)) }
            guard known[1].contains(where: { !$0.isException && !known[0].contains($0) }) else {
                continue
            }
            for set in sets.prefix(Self.stopsNamedMax) {
                let rows = set.intent.flatMap(new.switched)?.recipientRows ?? []
                let stops = rows.filter(\.isException).compactMap { $0.without(known[1].contains) }
                let ahead = rows.passing(stops).flatMap(\.singles).filter { !known[0].contains($0) }
                guard !ahead.isEmpty else { continue }
                self.warn([
                    .passesWaitingStop(set.id, new.key, stops.phrase { $1 }, ahead.phrase { $1 })
                ])
            }
        }
    }

    /// Warns of the IDs that leave the audience or a rule of a flag, or join a rule or a target that is off, and keep the flag by name.
    mutating func checkNamedIDs(leaving store: FlagStore) {
        guard self.source != ChangeSet.switchSource else { return }
        for case .flag(let row) in self.effects {
            guard let before = row.before,
                before.audience != row.after.audience
                    || before.targeting.rules != row.after.targeting.rules
                    || before.targeting.targets != row.after.targeting.targets,
                let flag = store.flag(row.environment, row.after.key)?.flag, flag.isServing
            else { continue }
            guard let names = NamedIDs(of: flag, since: before).staying.names else { continue }
            self.warn([.targetsStay(flag.key, names)])
        }
    }

    /// Warns of the "offs" that overrides pass or that pass overrides, and names the colleague whose "off" ends.
    mutating func checkEndedStops(leaving store: FlagStore, by actor: String) {
        var seen: Set<ChangedObject> = []
        for case .flag(let row) in self.effects
        where seen.insert(
            ChangedObject(.flag, row.after.key.rawValue, in: row.environment.environment)
        ).inserted {
            guard let before = row.before, let flag = store.flag(row.environment, before.key)?.flag
            else { continue }
            if before.targeting.overrides != flag.targeting.overrides {
                self.warn(flag.warnings(aboutPlanOverridesSince: before))
                let passed = flag.exceptions(passedSince: before)
                if !passed.isEmpty {
                    self.warn([.turnsOnStoppedIDs(flag.key, passed.phrase { $1 })])
                }
            }
            guard seen.count <= ChangeImpact.flagsMax, self.source != ChangeSet.undoSource,
                flag.enabled && !before.enabled || flag.targeting != before.targeting
            else { continue }
            lazy var shares = (old: FlagShares(before), new: FlagShares(flag))
            let object = ChangedObject(.flag, before.key.rawValue, in: row.environment.environment)
            var stops =
                self.outlook.stops(of: object)
                + self.before.lastStops(of: before, in: row.environment)
            if !stops.isEmpty {
                stops += self.before.stopsInARow(of: object, in: self.organization)
            }
            var authors: Set = [actor]
            for set in stops
            where authors.count <= Self.stopsNamedMax && !authors.contains(set.author) {
                guard let intent = set.intent,
                    intent.isForEverybody
                        ? flag.enabled && !before.enabled
                        : intent.conditions.contains(where: {
                            shares.old.excepts($0) && shares.new.ends($0, of: shares.old)
                        })
                else { continue }
                authors.insert(set.author)
                let warning = Phrase.endsStopOf(flag.key, set.author, set.id)
                self.warn([
                    set.reason.isEmpty
                        ? warning : .withItsReason(warning, TextRules.abridged(set.reason))
                ])
            }
        }
    }

    /// Warns of the "offs" of a prerequisite that a flag no longer follows.
    mutating func checkDroppedPrerequisites(leaving store: FlagStore) {
        for case .flag(let row) in self.effects {
            let old = row.before?.targeting.prerequisites ?? []
            guard !old.isEmpty, let flag = store.flag(row.environment, row.after.key)?.flag,
                flag.isServing
            else { continue }
            for needed in old
            where !flag.targeting.prerequisites.contains(where: { $0.flag == needed.flag }) {
                guard let other = self.before.flag(row.environment, needed.flag)?.flag,
                    needed.variations.allSatisfy(other.isOn)
                else { continue }
                let stops = other.recipientRows.filter {
                    $0.isException && !$0.group.condition.isEmpty
                }
                if !other.isServing {
                    self.warn([.dropsOffPrerequisite(flag.key, other.key)])
                } else if !stops.isEmpty {
                    self.warn([.dropsPrerequisiteStops(flag.key, other.key, stops.phrase { $1 })])
                }
            }
        }
    }

    /// Warns of the fields in which a restored flag differs from the revision that was asked for.
    mutating func checkRestore(_ command: Command) {
        guard case .restoreFlag(let environment, let key, let wanted, let revision) = command,
            let flag = self.after.flag(environment, key)?.flag
        else { return }
        let missed = flag.definition.changes(since: wanted).inOrder.map(\.rawValue)
        guard !missed.isEmpty else { return }
        self.warn([.notRestored(key, revision, Phrase.fieldNames(missed.joined(separator: ", ")))])
    }
}

extension Outlook {
    /// Its schedules that turn a flag off, and that no later one ends; the last comes first.
    fileprivate func stops(of flag: ChangedObject) -> [ChangeSet] {
        var stops: [ChangeSet] = []
        for (set, object) in self.sets where object == flag {
            guard let intent = set.intent else {
                if set.source == ChangeSet.switchSource { stops = [] }
                continue
            }
            guard intent.isOn else {
                stops.insert(set, at: 0)
                continue
            }
            let (users, companies) = (Set(intent.users), Set(intent.companies))
            for (index, stop) in stops.enumerated().reversed()
            where stop.intent?.lists.isEmpty == false {
                stops[index].intent = stop.intent?.without(users: users, companies: companies)
                if stops[index].intent?.count == 0 { stops.remove(at: index) }
            }
        }
        return stops
    }
}

extension FlagStore {
    /// The last applied sets of a flag as far as they have only turned it off, the newest first.
    fileprivate func stopsInARow(of flag: ChangedObject, in owner: String) -> [ChangeSet] {
        let own = self.changeSets(of: owner).filter {
            $0.state == .applied && $0.flags.contains(flag.subject)
                && $0.environments.contains(flag.environment)
        }
        // A switch that has turned the same users off again follows a single write that has ended the earlier one.
        var made: Set<SwitchIntent> = []
        return own.sorted { $0.revision > $1.revision }.prefix { $0.intent?.isOn == false }.filter {
            set in
            guard let intent = set.intent, !made.contains(intent) else { return false }
            if set.source == ChangeSet.switchSource, set.at == nil { made.insert(intent) }
            return true
        }
    }
}
