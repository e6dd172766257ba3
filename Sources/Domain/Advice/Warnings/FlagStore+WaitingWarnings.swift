internal import BanderaReleases
package import FlagStore
package import Flags
internal import Merging

/// A change that somebody is about to make, as far as the change sets that wait are concerned.
package struct IntendedChange: Sendable {
    /// All its commands, also those that change nothing today.
    let parts: [ChangePart]
    let effects: [Effect]
    /// The conflicts of waiting sets after it and the steps of releases that follow at once, by their IDs.
    package var conflictsAfterSteps: [Revision: ChangeConflict] = [:]
    /// The time for which it is scheduled.
    package var at: Timestamp?
    /// The state that it starts from, if earlier schedules prepare that.
    package var outlook: Outlook?
    /// The author, if it is only proposed.
    package var proposer: String?
    package var origin = ChangeOrigin()
    /// The obstacles that it adds to waiting changes, by their IDs.
    package var obstacles: [Revision: Obstacle] = [:]
    /// What some waiting sets will still do against its request, by their IDs, unless it stops them.
    package var reminders: [Revision: Phrase] = [:]
    /// The obstacles that it ends.
    package var endedObstacles: [Revision: Obstacle] = [:]

    package init(_ parts: [ChangePart], effects: [Effect]) {
        self.parts = parts
        self.effects = effects
    }
}

extension FlagStore {
    /// Bounds the search for the schedules that fail in turn.
    private static let followedSetsMax = 16

    /// Warnings about the waiting sets that a change stops, builds on, or leaves to overwrite it.
    ///
    /// - Parameter show: writes a time for people.
    package func warnings(
        about change: IntendedChange,
        in organization: String,
        to reader: Authority,
        show: (Timestamp) -> Phrase
    ) -> [Phrase] {
        func name(_ id: Revision, _ obstacle: Obstacle) -> Phrase {
            switch obstacle.subject {
            case .proposal: .proposedSet(id, obstacle.author)
            case .schedule(let time): .scheduledSet(id, obstacle.author, show(time))
            case .release(let key): .nextStepOf(key)
            }
        }
        let blocked = change.obstacles.sorted { $0.key < $1.key }.map {
            Phrase.blocks(name($0, $1), $1.cause(for: reader))
        }
        let freed = change.endedObstacles.sorted { $0.key < $1.key }.map {
            Phrase.unblocks(name($0, $1))
        }
        // `overlapWarnings` has those about sets, which a conflict can replace.
        let reminders = change.reminders.filter {
            change.obstacles[$0.key] == nil && self.changeSet($0.key, of: organization) == nil
        }
        return blocked + freed + reminders.sorted { $0.key < $1.key }.map(\.value)
            + self.overlapWarnings(about: change, in: organization, show: show)
    }

    private func overlapWarnings(
        about change: IntendedChange,
        in organization: String,
        show: (Timestamp) -> Phrase
    ) -> [Phrase] {
        guard let waiting = self.claims(of: organization) else { return [] }
        let own = Claims(of: change.parts.lazy.filter(\.isAllowed)).joined
        var conflicts = change.conflictsAfterSteps
        let consequences = self.consequences(
            in: organization,
            of: change.effects,
            planned: change.origin
        )
        for (id, conflict) in consequences.conflicts { conflicts[id] = conflict }
        let merged = Dictionary(consequences.merged.map { ($0.set.id, $0) }) { $1 }
        lazy var abandoned = change.effects.abandonedSegments
        // Earlier levels merge nothing.
        lazy var edits = RecipientChanges(
            self.cluster.format >= FormatLevel.fifth ? change.effects : []
        )
        lazy var lists = ListEdits(change.effects, since: self)
        let source = change.origin.source
        let unmerged =
            change.outlook?.conflicts(in: organization, with: change.effects, from: change.origin)
            ?? Set(conflicts.keys)
        let dependents = self.dependents(stoppedWith: conflicts.keys, of: organization)
        return waiting.sorted { $0.key < $1.key }.compactMap { id, stated -> Phrase? in
            let claims = stated.joined
            guard change.obstacles[id] == nil, let stored = self.changeSet(id, of: organization)
            else { return nil }
            let set = stored.set
            var name: Phrase { stored.set.name(show: show) }
            lazy var shared = set.source.isEmpty ? [] : edits.shared(with: claims)
            if stored.isSegmentPatch, conflicts[id] == nil, let list = stored.parts.first?.object,
                let flag = abandoned[list]
            {
                return .editsAbandonedList(name, list.phrase, flag)
            }
            if let mine = change.at, let theirs = set.at {
                if let reminder = change.reminders[id] { return reminder }
                let isCarried =
                    mine < theirs && !set.source.isEmpty
                    && (stored.isSegmentPatch || !unmerged.contains(id))
                    && self.cluster.format >= FormatLevel.fifth
                if mine < theirs, !isCarried,
                    let conflict = self.conflict(of: stored, withUnplanned: change.effects)
                {
                    return .stopsSchedule(name, conflict.object)
                }
                if mine < theirs, set.intent == nil, let flag = own.flag(turnedOnBy: claims) {
                    return .stillRuns(name, flag.phrase, Phrase.cancelCommand(id))
                }
                if mine < theirs, let reminders = shared.first?.reminders(of: set, show: show) {
                    return reminders.first
                }
                if isCarried, set.intent == nil,
                    shared.contains(where: { $0.addsException(against: stored) })
                {
                    return .exceptionHolds(name)
                }
                if stored.isSegmentPatch,
                    source == ChangeSet.listSource || mine >= theirs && !source.isEmpty
                {
                    return nil
                }
                // These have planned on the results of the earlier set.
                if mine >= theirs,
                    [ChangeSet.switchSource, ChangeSet.listSource].contains(source)
                        || source == ChangeSet.fileSource && mine > theirs
                {
                    return nil
                }
                guard let object = own.sharedObject(with: claims, among: FlagPatch.lists) else {
                    return nil
                }
                let (later, maker) = mine < theirs ? (claims, set.source) : (own, source)
                // The steps of a release state whole lists.
                let isMerged =
                    maker.isEmpty
                    && later.objects[object].map { $0.isEdit && !$0.fields.contains(.release) }
                        == true
                return (isMerged || isCarried ? Phrase.editsCombined : .laterReplaces)(
                    name,
                    object.phrase
                )
            }
            guard let conflict = conflicts[id] else {
                guard change.at == nil, change.proposer == nil else { return change.reminders[id] }
                if let object = dependents[id] { return .stopsSchedule(name, object.phrase) }
                if let ids = merged[id]?.ids(leftOutSince: stored) {
                    let warning = Phrase.leavesOutIDs(name, ids)
                    return change.reminders[id].map { .nextReason(warning, $0) } ?? warning
                }
                if ["", ChangeSet.fileSource].contains(set.source),
                    case let flags = merged[id] == nil && !set.source.isEmpty
                        ? [] : edits.shared(with: claims),
                    case let ids = Set(
                        flags.flatMap { $0.ids(alsoEditedBy: stored) }
                            + (set.source.isEmpty ? [] : lists.ids(alsoEditedBy: stored))
                    ), !ids.isEmpty
                {
                    return .leavesIDsToYou(name, ids.sorted().shortList { TextRules.abridged($0) })
                }
                if let reminder = change.reminders[id] { return reminder }
                if shared.contains(where: { $0.addsException(against: stored) }) {
                    return .exceptionHolds(name)
                }
                if let reminders = shared.first?.reminders(of: set, show: show) {
                    return reminders.first
                }
                // Edits of IDs meet only in the IDs of a reminder.
                guard set.at != nil, set.source.isEmpty || source != ChangeSet.listSource else {
                    return nil
                }
                if set.intent?.isForEverybody == true, let flag = claims.flag(turnedOnBy: own),
                    !self.hasResumption(after: set, of: flag)
                {
                    return .staysOffAfter(name, flag.phrase, Phrase.cancelCommand(id))
                }
                // Whoever takes a change back should know of every schedule of its flags.
                let object =
                    source == ChangeSet.undoSource
                    ? own.sharedObject(with: claims, among: FieldSet(Flag.Field.inOrder))
                    : own.sharedObject(with: claims)
                return object.map {
                    .stillRuns(name, $0.phrase, Phrase.cancelCommand(id))
                }
            }
            guard change.at != nil || change.proposer != nil else {
                let message: Phrase = set.at == nil ? .outdatesProposal : .stopsSchedule
                return conflict.namingCause(in: message(name, conflict.object))
            }
            // No other set stops a scheduled "off", so a start and its end can both be approved.
            if change.at != nil, change.origin.intent?.isOn == false, set.intent?.isOn == true {
                return nil
            }
            // A repeated proposal is the same one.
            let isRepeated =
                set.author == change.proposer
                && Set(stored.parts.map(\.command)).isSubset(of: change.parts.map(\.command))
            let warning = Phrase.onlyOneIsApplied(name, conflict.object)
            return isRepeated ? nil : conflict.namingCause(in: warning)
        }
    }

    /// Whether a later schedule turns on the flag that a set turns off.
    private func hasResumption(after set: ChangeSet, of flag: ChangedObject) -> Bool {
        let all = self.claims(of: set.organization) ?? [:]
        return self.changeSets(changing: flag, of: set.organization).contains { later in
            set.runsBefore(later) && later.intent == nil
                && all[later.id].flatMap { all[set.id]?.flag(turnedOnBy: $0) } != nil
        }
    }

    /// The schedules that end when some sets fail, each with an object that they share.
    private func dependents(
        stoppedWith failing: some Sequence<Revision>,
        of organization: String
    ) -> [Revision: ChangedObject] {
        var (open, stopped): ([Revision], [Revision: ChangedObject]) = (failing.sorted(), [:])
        for _ in 0..<Self.followedSetsMax {
            guard let set = open.popLast().flatMap({ self.changeSet($0, of: organization) }) else {
                break
            }
            for later in self.dependents(of: set) where later.mustStop {
                if stopped.updateValue(later.object, forKey: later.set.id) == nil {
                    open.append(later.set.id)
                }
            }
        }
        return stopped
    }

    /// Warnings about the schedules that were planned on a set that a command cancels or rejects.
    package func dependentWarnings(
        about command: Command,
        to reader: Authority,
        show: (Timestamp) -> Phrase
    ) -> [Phrase] {
        guard let ended = self.changeSet(endedBy: command),
            reader.mayRead(ended)
        else { return [] }
        let owner = ended.set.organization
        let next = self.dependents(of: ended)
        let stopped = next.filter(\.mustStop).map(\.set.id)
        let inTurn = self.dependents(stoppedWith: stopped, of: owner).sorted { $0.key < $1.key }
            .compactMap { id, object in
                self.changeSet(id, of: owner).map { (set: $0.set, object: object, mustStop: true) }
            }.filter { !stopped.contains($0.set.id) }
        return (next.filter { later in !inTurn.contains { $0.set.id == later.set.id } } + inTurn)
            .map {
                let warning: Phrase = $0.mustStop ? .stopsSchedule : .plannedOnIt
                return warning($0.set.name(show: show), $0.object.phrase)
            }
    }

    /// Warnings about the schedules that were planned on some stopped ones, and run without them.
    package func plannedOnWarnings(
        about stopped: [StoredChangeSet],
        to reader: Authority,
        show: (Timestamp) -> Phrase
    ) -> [Phrase] {
        let ids = Set(stopped.map(\.set.id))
        return stopped.prefix(Self.followedSetsMax).filter(reader.mayRead).flatMap { earlier in
            self.dependents(of: earlier).filter { !$0.mustStop && !ids.contains($0.set.id) }.map {
                .plannedOnStopped($0.set.name(show: show), earlier.set.id, $0.object.phrase)
            }
        }
    }

    /// The waiting set that a command cancels or rejects.
    package func changeSet(endedBy command: Command) -> StoredChangeSet? {
        guard case .tenancy(let tenancy) = command else { return nil }
        switch tenancy.kind {
        case .cancelChangeSet(_, let id), .decideProposal(_, let id, isApproved: false):
            return self.changeSet(id, of: command.organization).flatMap {
                $0.set.isWaiting ? $0 : nil
            }
        default: return nil
        }
    }
}

/// The IDs that some effects add to stored segments, or remove.
private struct ListEdits {
    private var edits: [ChangedObject: (old: Set<String>, changed: Set<String>)] = [:]

    init(_ effects: [Effect], since before: FlagStore) {
        for case .segment(let place, let segment) in effects {
            let old = Set(before.segment(place, segment.key)?.definition.included ?? [])
            self.edits[ChangedObject(.segment, segment.key, in: place.environment)] = (
                old, old.symmetricDifference(segment.definition.included)
            )
        }
    }

    /// Those that a waiting set edits too.
    func ids(alsoEditedBy stored: StoredChangeSet) -> [String] {
        guard !self.edits.isEmpty else { return [] }
        return stored.parts.flatMap { part -> [String] in
            guard case .putSegment(_, let later) = part.command,
                let (old, changed) = self.edits[part.object]
            else { return [] }
            let listed = changed.intersection(later.included)
            return changed.filter { old.contains($0) != listed.contains($0) }
        }
    }
}

extension [Effect] {
    /// The segments that a flag no longer names, each with such a flag.
    fileprivate var abandonedSegments: [ChangedObject: FlagKey] {
        var segments: [ChangedObject: FlagKey] = [:]
        for case .flag(let row) in self {
            let kept = row.after.targeting.segmentKeys
            for key in row.before?.targeting.segmentKeys ?? [] where !kept.contains(key) {
                segments[ChangedObject(.segment, key, in: row.environment.environment)] =
                    row.after.key
            }
        }
        return segments
    }
}

extension StoredChangeSet {
    /// The IDs that a merge has taken out of its patch or its intent; `nil` if it has neither.
    fileprivate func ids(leftOutSince earlier: StoredChangeSet) -> String? {
        if let old = earlier.set.intent, let new = self.set.intent, old != new {
            let kept = Set(new.users + new.companies)
            return (old.users + old.companies).filter { !kept.contains($0) }.shortList {
                TextRules.abridged($0)
            }
        }
        guard let old = SegmentPatch(earlier.parts), let new = SegmentPatch(self.parts) else {
            return nil
        }
        let kept = IDSet(new.ids)
        return old.ids.filter { !kept.contains($0) }
            .shortList { TextRules.abridged($0) }
    }
}

extension ChangeSet {
    func name(show: (Timestamp) -> Phrase) -> Phrase {
        let timed: Phrase = self.state == .proposed ? .unapprovedSet : .scheduledSet
        return self.at.map { timed(self.id, self.author, show($0)) }
            ?? .proposedSet(self.id, self.author)
    }
}

extension Phrase {
    fileprivate static let blocks = Phrase(en: "this stops {0}: {1}", es: "esto detiene {0}: {1}")
    fileprivate static let unapprovedSet = Phrase(
        en: "change set {0}, which {1} proposed for {2} and which still needs approval",
        es: "el conjunto de cambios {0}, que {1} propuso para {2} y aún necesita aprobación"
    )
    fileprivate static let exceptionHolds = Phrase(
        en: "this exception also holds against {0}, which will turn the flag on for more users",
        es: "esta excepción también vale frente a {0}, que encenderá el flag para más usuarios"
    )
    fileprivate static let plannedOnStopped = Phrase(
        en: "{0} still runs, and was planned with the change of {2} in change set {1}: check it",
        es:
            "{0} aún se ejecuta, y se planeó con el cambio de {2} en el conjunto de cambios {1}: revísalo"
    )
    fileprivate static let leavesOutIDs = Phrase(
        en: "{0} would do the opposite for {1}: it now runs only for its other IDs",
        es: "{0}, haría lo contrario con {1}: ahora se ejecuta solo con sus demás ID"
    )
    fileprivate static let leavesIDsToYou = Phrase(
        en:
            "{0} names {1} too: it no longer changes them, even if you take this back; its other changes still run",
        es:
            "{0}, también nombra a {1}: ya no los cambia, aunque deshagas esto; sus demás cambios aún se ejecutan"
    )
    fileprivate static let editsAbandonedList = Phrase(
        en: "{0} edits {1}, which flag {2} no longer names: it will not change that flag",
        es: "{0}, edita {1}, que el flag {2} ya no nombra: no cambiará ese flag"
    )
    fileprivate static let staysOffAfter = Phrase(
        en:
            "{1} will still be changed by {0}: it goes off then, and no schedule turns it on again; to stop it: {2}",
        es:
            "{0}, todavía cambiará {1}: lo apaga, y ningún cambio programado lo vuelve a encender; para detenerlo: {2}"
    )
    fileprivate static let unblocks = Phrase(en: "this unblocks {0}", es: "esto desbloquea {0}")
    fileprivate static let nextStepOf = Phrase(
        en: "the next step of the release of {0}",
        es: "el siguiente paso del lanzamiento de {0}"
    )
}
