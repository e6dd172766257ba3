internal import BanderaReleases
package import FlagStore
package import Flags

/// A change can make a schedule reach users that its own review did not show: "enable" today, after "100 % on Monday".
extension FlagStore {
    /// A schedule with its impacts after those before it, and the groups that it raises.
    private typealias ScheduledImpact = (set: ChangeSet, impacts: [FlagImpact], raised: [Phrase])

    /// The schedules whose results are compared.
    private static let comparedSchedulesMax = 10

    /// Warnings about the users who gain or lose a flag by a schedule in this state, and did not in `before`.
    ///
    /// - Parameters:
    ///   - objects: those that the change writes.
    ///   - planned: the impact that the plan of the change shows, in case that it is itself a schedule.
    ///   - blocked: the schedules that the change blocks.
    package func laterResultWarnings(
        about objects: [ChangedObject],
        in organization: String,
        since before: FlagStore,
        planned: ChangeImpact,
        except blocked: Set<Revision>,
        to reader: Authority,
        show: (Timestamp) -> Phrase
    ) -> [Phrase] {
        guard self.claims(of: organization) != nil else { return [] }
        let written = Array(objects.prefix(ChangeImpact.flagsMax))
        let flags = self.flags(dependingOn: written, in: organization).prefix(ChangeImpact.flagsMax)
        let related = self.objects(usedBy: written + flags, in: organization)
        let results = self.scheduledImpacts(about: related, in: organization, for: reader)
        guard !results.isEmpty else { return [] }
        let earlier = before.scheduledImpacts(about: related, in: organization, for: reader)
        let warnings = results.filter { !blocked.contains($0.set.id) }.flatMap {
            set,
            impacts,
            raised -> [Phrase] in
            guard set.id > before.applied else {
                let known = earlier.first { $0.set.id == set.id }
                var texts = impacts.texts(beyond: known?.impacts ?? [])
                if texts.isEmpty, raised.count > 1 {
                    texts = raised.filter { known?.raised.contains($0) == false }
                }
                return texts.map { .laterResult(set.name(show: show), $0) }
            }
            var texts = impacts.texts(beyond: planned.impacts + planned.eventualGains)
            if planned.impacts.count <= Self.comparedSchedulesMax, results.count > 1 {
                texts += planned.impacts.filter { own in
                    own.gain != .nobody && !impacts.contains { $0.flag == own.flag }
                }.map { .sameValues($0.flag) }
            }
            return texts.map { .afterEarlierSchedules($0) }
        }
        // A proposal for an earlier time can stay unapproved, and then holds nobody back.
        let open = Set(results.dropLast().filter { $0.set.state == .proposed }.map(\.set.id))
            .filter { $0 <= before.applied }
        guard !open.isEmpty else { return warnings }
        let alone = [self, before].map {
            $0.scheduledImpacts(about: related, in: organization, for: reader, without: open)
        }
        return warnings
            + alone[0].filter { !blocked.contains($0.set.id) }.flatMap { result in
                let isNew = result.set.id > before.applied
                let known = (results + earlier + alone[1]).filter { $0.set.id == result.set.id }
                let told =
                    known.flatMap(\.impacts)
                    + (isNew ? planned.impacts + planned.eventualGains : [])
                return Self.gains(of: result, without: open, beyond: told).map {
                    isNew ? $0 : .laterResult(result.set.name(show: show), $0)
                }
            }
    }

    /// A sentence for each gain by a schedule that comes only if some proposals stay unapproved.
    private static func gains(
        of result: ScheduledImpact,
        without proposals: Set<Revision>,
        beyond told: [FlagImpact]
    ) -> [Phrase] {
        let names = proposals.sorted().map(\.description).joined(separator: ", ")
        return result.impacts.filter { $0.gain != .nobody }.texts(beyond: told).map {
            .withoutProposals(names, $0)
        }
    }

    /// The first schedules that change or use some objects.
    private func scheduledImpacts(
        about objects: Set<ChangedObject>,
        in organization: String,
        for reader: Authority,
        without skipped: Set<Revision> = []
    ) -> [ScheduledImpact] {
        var outlook = Outlook(self)
        return self.schedules(of: organization, about: objects).prefix(Self.comparedSchedulesMax)
            .compactMap { id in
                guard !skipped.contains(id), let stored = self.changeSet(id, of: organization),
                    let at = stored.set.at,
                    stored.set.count <= ChangeSetLimits.forecastPartsMax
                else { return nil }
                let own = stored.parts.filter { !objects.isDisjoint(with: $0.objectsRead) }
                // It can create the segments that its flags name.
                let named = Set(own.flatMap(\.objectsRead)).filter { $0.kind == .segment }
                let parts = Array(
                    stored.parts.lazy.filter {
                        (!objects.isDisjoint(with: $0.objectsRead) || named.contains($0.object))
                            && reader.mayRead($0)
                    }.prefix(ChangeImpact.flagsMax)
                )
                let start = outlook.store
                guard let effects = outlook.run(parts, of: stored.set) else { return nil }
                let impact = outlook.store.impact(
                    of: effects,
                    since: start,
                    at: at,
                    limit: Self.comparedSchedulesMax
                )
                return (stored.set, impact.impacts + impact.eventualGains, effects.raisedGroups)
            }
    }
}

extension [Effect] {
    /// A sentence for each group of a flag that follows its rollout to a larger share.
    fileprivate var raisedGroups: [Phrase] {
        self.flatMap { effect -> [Phrase] in
            guard case .flag(let row) = effect, let before = row.before,
                row.after.rollout > before.rollout
            else { return [] }
            let old = FlagGroups(before).groups
            return FlagGroups(row.after).groups.filter { group in
                old.contains { $0.condition == group.condition && $0.share < group.share }
            }.map { .raisesGroup(row.after.key, RecipientRow($0, .group).phrase { $1 }) }
        }
    }
}

extension [FlagImpact] {
    /// The sentences about greater gains than the known ones, and about flags that nobody was to lose.
    fileprivate func texts(beyond known: [FlagImpact]) -> [Phrase] {
        self.flatMap { impact in
            impact.notes(through: nil).filter { note in
                switch note.kind {
                case .gain: !known.contains(where: impact.gainsNoMore)
                case .loss: !known.contains { $0.flag == impact.flag && $0.loss != .nobody }
                default: false
                }
            }.map(\.text)
        }
    }
}

extension FlagImpact {
    /// Whether its gain has the result of another one, or a smaller one.
    fileprivate func gainsNoMore(than other: FlagImpact) -> Bool {
        guard self.flag == other.flag, other.gain != .nobody,
            other.opensTargeting || !self.opensTargeting
        else { return false }
        if case .percentage(let own) = self.reach?.after,
            case .percentage(let theirs) = other.reach?.after
        {
            return own <= theirs
        }
        return self.reach?.after == other.reach?.after || other.reach?.after == .percentage(.all)
    }
}

extension Phrase {
    fileprivate static let raisesGroup = Phrase(
        en: "flag {0} will be on for {1}",
        es: "el flag {0} estará encendido para {1}"
    )
    fileprivate static let laterResult = Phrase(
        en: "this changes the result of {0}: {1}",
        es: "esto cambia el resultado de {0}: {1}"
    )
    fileprivate static let withoutProposals = Phrase(
        en: "without a timely approval of {0}, {1}",
        es: "sin la aprobación a tiempo de {0}, {1}"
    )
    fileprivate static let afterEarlierSchedules = Phrase(
        en: "together with earlier schedules: {0}",
        es: "junto con los cambios programados antes: {0}"
    )
}
