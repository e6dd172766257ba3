package import FlagStore
package import Flags

/// A change can make a schedule reach users that its own review did not show: "enable" today, after "100 % on Monday".
extension FlagStore {
    /// The schedules whose gains are compared.
    private static let gainingSchedulesMax = 10

    /// Warnings about the users who gain a flag by a schedule in this state, and did not in `before`.
    ///
    /// - Parameters:
    ///   - objects: those that the change writes.
    ///   - planned: the impact that the plan of the change shows, in case that it is itself a schedule.
    package func laterGainWarnings(
        about objects: [ChangedObject],
        in organization: String,
        since before: FlagStore,
        planned: ChangeImpact,
        to reader: Authority,
        show: (Timestamp) -> Phrase
    ) -> [Phrase] {
        guard self.claims(of: organization) != nil else { return [] }
        let written = Array(objects.prefix(ChangeImpact.flagsMax))
        let flags = self.flags(dependingOn: written, in: organization).prefix(ChangeImpact.flagsMax)
        let related = self.objects(usedBy: written + flags, in: organization)
        let gains = self.scheduledGains(about: related, in: organization, for: reader)
        guard gains.contains(where: { !$0.impacts.isEmpty }) else { return [] }
        let earlier = before.scheduledGains(about: related, in: organization, for: reader)
        return gains.flatMap { set, impacts -> [Phrase] in
            let isOwn = set.id > before.applied
            let known =
                isOwn
                ? planned.impacts + planned.eventualGains
                : earlier.first { $0.set.id == set.id }?.impacts ?? []
            return impacts.filter { !known.contains(where: $0.gainsNoMore) }.flatMap {
                $0.notes(through: nil)
            }.filter { $0.kind == .gain }.map {
                isOwn ? .afterEarlierSchedules($0.text) : .laterGain(set.name(show: show), $0.text)
            }
        }
    }

    /// The first schedules that change or use some objects, each with the gains that it brings after those before it.
    private func scheduledGains(
        about objects: Set<ChangedObject>,
        in organization: String,
        for reader: Authority
    ) -> [(set: ChangeSet, impacts: [FlagImpact])] {
        var outlook = Outlook(self)
        return self.schedules(of: organization, about: objects).prefix(Self.gainingSchedulesMax)
            .compactMap { id in
                guard let stored = self.changeSet(id, of: organization), let at = stored.set.at,
                    stored.set.count <= ChangeSetLimits.forecastPartsMax
                else { return nil }
                let parts = Array(
                    stored.parts.lazy.filter {
                        !objects.isDisjoint(with: $0.objectsRead) && reader.mayRead($0)
                    }.prefix(ChangeImpact.flagsMax)
                )
                let start = outlook.store
                guard let effects = outlook.run(parts, of: stored.set) else { return nil }
                let impact = outlook.store.impact(
                    of: effects,
                    since: start,
                    at: at,
                    limit: Self.gainingSchedulesMax
                )
                return (
                    stored.set, impact.impacts.filter { $0.gain != .nobody } + impact.eventualGains
                )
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
    fileprivate static let laterGain = Phrase(
        en: "this changes the result of {0}: {1}",
        es: "esto cambia el resultado de {0}: {1}"
    )
    fileprivate static let afterEarlierSchedules = Phrase(
        en: "together with earlier schedules: {0}",
        es: "junto con los cambios programados antes: {0}"
    )
}
