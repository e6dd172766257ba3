internal import Advice
internal import BanderaReleases
internal import FlagStore
internal import Flags
internal import Merging

/// The warnings of the switch: what it replaces, and where it does less than its author may think.
extension SwitchWording {
    /// Warnings about the waiting changes that end an exception which the flag had already: no merge sees that it was repeated.
    func warnings(aboutRepeated switches: [FlagSwitch], in store: FlagStore) -> [Revision: Phrase] {
        var warnings: [Revision: Phrase] = [:]
        let (repeated, present) = (self.repeated(by: switches), FlagShares(self.flag))
        guard switches.isEmpty ? !self.flag.isServing : !repeated.isEmpty else { return [:] }
        for (id, isProposed, at, result) in store.waitingResults(for: self.flag, in: self.place) {
            let stop = isProposed ? Phrase.rejectCommand(id, self.place) : .cancelCommand(id)
            // The plan names the schedules of the whole flag.
            if switches.isEmpty, at == nil, result.isServing {
                warnings[id] = .turnsOnLater(id, self.flag.key, stop)
            }
            let shares = FlagShares(result)
            let ended = repeated.filter { shares.ends($0, of: present) }.map(
                RecipientRow.init(excepting:)
            )
            if !ended.isEmpty { warnings[id] = .endsExceptionLater(id, self.list(ended), stop) }
        }
        return warnings
    }

    /// Warnings about the waiting changes that raise the rollout of a flag which is turned off, and leave it off.
    func warnings(aboutRolloutsIn store: FlagStore) -> [Revision: Phrase] {
        var (warnings, flag) = ([Revision: Phrase](), self.flag)
        flag.enabled = false
        for (id, isProposed, _, result) in store.waitingResults(for: flag, in: self.place)
        where !result.enabled && result.rollout > flag.rollout {
            let stop = isProposed ? Phrase.rejectCommand(id, self.place) : .cancelCommand(id)
            warnings[id] = .raisesRolloutLater(id, flag.key, result.rollout, stop)
        }
        return warnings
    }

    /// The warning about the exceptions that it had already, which the sentence about the new ones omits.
    ///
    /// - Parameter isRecorded: whether the set keeps the request, so that no undo ends them.
    func warnings(
        aboutEarlierStopsOf switches: [FlagSwitch],
        in wanted: Flag,
        isRecorded: Bool
    ) -> [Phrase] {
        let warning: Phrase = isRecorded ? .wasOffAlready : .undoEndsEarlierStop
        let rows = self.repeated(by: switches).map(RecipientRow.init(excepting:))
        return rows.isEmpty || wanted == self.flag
            ? [] : [warning(wanted.key, self.list(rows))]
    }

    private func repeated(by switches: [FlagSwitch]) -> [[Clause]] {
        switches.flatMap(\.conditions).filter(FlagShares(self.flag).excepts)
    }

    /// The warning about the overrides that an exception replaces, because its removal does not bring them back.
    func warnings(aboutRowsLostIn wanted: Flag) -> [Phrase] {
        let kept = Set(wanted.allOverrides.map { [$0.level.attribute, $0.subject, $0.variation] })
        let lost = FlagRanking(self.flag).rows.filter { $0.part == .overrides && $0.share > .none }
            .map { row in
                row.keeping { !kept.contains([row.field ?? "", $0, row.variation ?? ""]) }
            }.filter { !$0.ids.isEmpty }
        return lost.isEmpty
            ? [] : [.replacesOverride(wanted.key, self.list(lost.recipientRows(of: self.flag)))]
    }

    /// The same for the users, companies and whole groups that were on by themselves.
    func warnings(aboutPilotsOf switches: [FlagSwitch], in wanted: Flag) -> [Phrase] {
        let (named, left) = (Set(switches.flatMap(\.conditions).map(\.key)), FlagShares(wanted))
        let isLost = { (condition: [Clause]) in
            named.contains(condition.key) && left.share(of: condition) == .none
        }
        let lost = FlagRanking(self.flag).rows.compactMap { row -> RankedRow? in
            guard row.share > .none, row.part != .overrides, row.form != .copy else { return nil }
            if let rule = row.own?.rule { return !rule.isNamed && isLost(rule.clauses) ? row : nil }
            let rest = row.keeping { isLost([Clause](listing: $0, of: row.field ?? "")) }
            return rest.list?.values.isEmpty == false ? rest : nil
        }
        return lost.isEmpty
            ? [] : [.replacesPilot(wanted.key, self.list(lost.recipientRows(of: self.flag)))]
    }

    /// The warnings about named users whom a lock can hold, and about the variations of a whole group.
    func warnings(
        aboutLimitsOf switches: [FlagSwitch],
        _ results: [FlagSwitch.Result],
        in wanted: Flag
    ) -> [Phrase] {
        var warnings: [Phrase] = []
        let locks = zip(switches, results).filter { $0.0.listedLevel == .user }.flatMap(\.1.staying)
            .filter { $0.origin == .lock }
        if !locks.isEmpty { warnings.append(.lockHoldsUsers(wanted.key, self.list(locks))) }
        guard wanted.isDivided, let last = switches.last, last.isOn,
            !last.isRollout, last.group.share == .all, !last.group.condition.isEmpty
        else { return warnings }
        let row = wanted.recipientRows.first {
            last.group.condition.implies($0.group.condition)
        }
        if let variation = row?.variation {
            warnings.append(.pilotIsNotDivided(wanted.key, variation))
        } else if wanted == self.flag, let row, row.origin == .rollout,
            !row.group.condition.isSame(as: last.group.condition)
        {
            warnings.append(.groupIsDivided(wanted.key))
        }
        return warnings
    }

    /// The warnings about the named rules that are off, and that `on` deletes or puts a company before.
    func warnings(
        aboutNamedStopsOf switches: [FlagSwitch],
        _ results: [FlagSwitch.Result],
        in wanted: Flag
    ) -> [Phrase] {
        let companies = zip(switches, results).first {
            $0.listedLevel == .company && $1.outcome?.hasGains != false
        }
        let kept = Set(wanted.targeting.rules.map(\.id))
        return FlagRanking(self.flag).rows.compactMap { row in
            guard row.isNamedStop, let rule = row.own?.rule, !rule.clauses.isEmpty else {
                return nil
            }
            guard kept.contains(rule.id) else { return .replacesRule(wanted.key, rule.id) }
            guard let (named, result) = companies, !rule.clauses.excludes(named.group.condition),
                !result.staying.contains(where: { $0.group.condition == rule.clauses })
            else { return nil }
            return .companyPassesRule(
                wanted.key,
                rule.id,
                self.list([row].recipientRows(of: self.flag))
            )
        }
    }

    /// The warning about the exceptions that `on` ends, which a colleague can have made.
    func warnings(aboutExceptionsLostIn wanted: Flag) -> [Phrase] {
        let lost = wanted.exceptions(lostSince: self.flag)
        return lost.isEmpty ? [] : [.exceptionsEnd(wanted.key, self.place, self.list(lost))]
    }

    /// The warning about the companies and groups that `on` names after an exception, although a wider group alone would give them the flag.
    func warnings(aboutPinning switches: [FlagSwitch]) -> [Phrase] {
        let stopped = self.repeated(
            by: switches.filter { $0.listedLevel != .user && $0.group.share == .all }
        )
        let groups = FlagGroups(self.flag).groups.filter { $0.share == .all }
        let rows = stopped.filter { own in
            groups.contains { own.implies($0.condition) && !own.isSame(as: $0.condition) }
        }
        .map { RecipientRow(UserGroup($0, at: .all), .list) }
        return rows.isEmpty ? [] : [.pinsIDs(self.flag.key, self.list(rows))]
    }

    /// The warning about the shares that a flag had while it was off, and that naming users ends.
    func warnings(aboutGroupsLostIn wanted: Flag) -> [Phrase] {
        let lost = self.flag.recipientRows.groups(lackingIn: wanted).filter {
            [.group, .rollout].contains($0.origin)
        }
        return lost.isEmpty ? [] : [.endsEarlierGroups(wanted.key, self.list(lost))]
    }

    /// The warnings about a flag that was on, if `on` does less than its author may think.
    ///
    /// - Parameter isScheduled: whether the flag is that of a later time, for which no immediate command is advice.
    func warnings(
        about switches: [FlagSwitch],
        _ results: [FlagSwitch.Result],
        leaving wanted: Flag,
        isScheduled: Bool
    ) -> [Phrase] {
        let (key, isForAll) = (
            wanted.key, self.flag.recipientRows.last?.group == UserGroup([], at: .all)
        )
        guard let asked = switches.last?.group else {
            guard !isForAll, wanted == self.flag else { return [] }
            let forAll = FlagSwitch(isOn: true, group: UserGroup([], at: .all))
            guard !isScheduled, !wanted.isControlled, (try? forAll.applied(to: wanted)) != nil
            else {
                return [.isOnAlready(key)]
            }
            return [
                .toGiveItToAll(Phrase.isOnAlready(key), Phrase.runForEverybody(key, self.place))
            ]
        }
        if isForAll, !asked.condition.isEmpty, asked.share > .none,
            results.allSatisfy({ $0.outcome?.hasGains == false && $0.staying.isEmpty })
        {
            return [.othersKeepFlag(key, Phrase.addOnly)]
        }
        let isRollout = switches.last?.isRollout == true
        let users = switches.last?.users ?? asked
        let wider = wanted.recipientRows.first {
            $0.group.share > asked.share && $0.group.covers(users)
        }
        let own = self.list([RecipientRow(UserGroup(asked.condition, at: .all), .rollout)])
        if isRollout, !asked.condition.isEmpty, asked.share < .all {
            if wider != nil { return [.rolloutIsCovered(key, own, Phrase.useEverybody)] }
            if self.flag.rollout == .all {
                return [.shareIsOfPilot(asked.share, own, Phrase.useEverybody)]
            }
        }
        if let row = results.flatMap(\.staying).first(where: {
            users.condition.implies($0.group.condition)
        }) {
            return isRollout
                ? [.shareIsOfException(asked.share, own, key, Phrase.useEverybody)]
                : [.exceptionDecides(key, self.list([row]), Phrase.removeException)]
        }
        // The users of an unknown company can all be in the plan of an exception.
        let mayBeStopped =
            asked.condition.listedField == "company" && switches.last?.plans == nil
            && results.flatMap(\.staying).contains { $0.group.condition.listedField == "plan" }
        if let wider, !mayBeStopped {
            let warning = Phrase.widerGroupDecides(asked.share, key, self.list([wider]))
            return [asked.share == .none ? .toKeepItFromGroup(warning) : warning]
        }
        // No sentence shows a group at 0 %.
        let idle = FlagGroups(self.flag).groups[0]
        guard asked.share == .none, idle.share == .none, !idle.condition.isEmpty,
            !FlagGroups(wanted).groups.contains(where: { $0.covers(idle) })
        else { return [] }
        return [
            .rolloutChangesGroup(
                key,
                own,
                self.list([RecipientRow(UserGroup(idle.condition, at: .all), .rollout)])
            )
        ]
    }
}
