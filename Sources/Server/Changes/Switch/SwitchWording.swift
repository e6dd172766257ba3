internal import Advice
internal import BanderaReleases
internal import FlagStore
internal import Flags
internal import Service
internal import TimeZones

/// Words the switch of one flag, with the names that its caller may read.
struct SwitchWording {
    let directory: NameDirectory
    private let flag: Flag
    private let place: EnvironmentID
    private let source: FlagSource
    private let zone: TimeZoneRules

    init(_ flag: Flag, in place: EnvironmentID, _ source: FlagSource, _ context: PlanningContext) {
        let owner = place.organization
        self.directory = context.directory(of: owner)
        self.flag = flag
        self.place = place
        self.source = source
        self.zone = (try? context.zone(of: owner)) ?? .utc
    }

    /// The sentence about what changes; `isLater` if it is only planned, proposed or scheduled.
    func summary(
        of wanted: Flag,
        by results: [FlagSwitch.Result],
        isExclusive: Bool,
        isLater: Bool
    ) -> Phrase {
        let (old, new) = (self.recipients(self.flag), self.recipients(wanted))
        let outcomes = results.compactMap(\.outcome)
        var staying = results.flatMap(\.staying)
        var sentence: Phrase
        if !isExclusive, self.flag.isServing, new.reason == nil, wanted.isServing,
            let changes = wanted.recipientRows(since: self.flag),
            !old.isNobody || changes[0].row.isException
        {
            let (who, first) = (self.list(changes.map(\.row)), changes[0])
            let isAdded =
                first.was?.thousandths ?? 0 == 0 && first.row.group != UserGroup([], at: .all)
            let (now, later): (Phrase, Phrase) =
                first.row.isException
                ? (.isOffFor, .willBeOffFor)
                : isAdded ? (.isAlsoOnFor, .willAlsoBeOnFor) : (.isOnFor, .willBeOnFor)
            sentence = (isLater ? later : now)(wanted.key, who, self.place.environment)
            if !first.row.isException {
                if let was = first.was, was > .none {
                    sentence = self.comparing(sentence, with: .verbatim("\(was) %"), isLater)
                } else if outcomes.contains(where: \.hasLosses) {
                    sentence = self.comparing(sentence, with: old.who, isLater)
                }
                sentence = new.qualifying(sentence)
            }
        } else {
            sentence = self.summary(
                of: wanted,
                isLater: isLater,
                isCompared: outcomes.contains(where: \.hasLosses)
            )
            let told = new.phrase.english.split(separator: "; ")
            staying.removeAll { row in
                [Phrase.exceptUsers, .alwaysUsers].contains {
                    told.contains($0("", self.list([row])).english.dropFirst(2))
                }
            }
        }
        if let first = staying.first, wanted.isServing {
            sentence = (first.isException ? Phrase.exceptUsers : .staysOnFor)(
                sentence,
                self.list(staying)
            )
        }
        return self.flag.isServing && outcomes.contains(where: \.hasNewValues)
            ? .someChangeValue(sentence) : sentence
    }

    /// The sentence about all users of the result, if it tells the change: the flag gets other users.
    func summary(ifUsersChangeIn wanted: Flag, isLater: Bool) -> Phrase? {
        guard !wanted.isArchived, self.recipients(self.flag).who != self.recipients(wanted).who
        else { return nil }
        return self.summary(of: wanted, isLater: isLater, isCompared: true)
    }

    /// The warnings about a flag that was on, if `on` does less than its author may think.
    func warnings(
        about switches: [FlagSwitch],
        _ results: [FlagSwitch.Result],
        leaving wanted: Flag
    ) -> [Phrase] {
        let (key, isForAll) = (
            wanted.key, self.flag.recipientRows.last?.group == UserGroup([], at: .all)
        )
        guard let asked = switches.last?.group else {
            return !isForAll && wanted == self.flag ? [.isOnAlready(key, key, self.place)] : []
        }
        if isForAll, !asked.condition.isEmpty,
            results.allSatisfy({ $0.outcome?.hasGains == false && $0.staying.isEmpty })
        {
            return [.othersKeepFlag(key)]
        }
        let wider = wanted.recipientRows.first {
            $0.group.share > asked.share && $0.group.covers(asked)
        }
        return wider.map { [.widerGroupDecides(asked.share, key, self.list([$0]))] } ?? []
    }

    /// The users that a flag would have if it were on.
    func recipients(whenOn flag: Flag) -> Phrase {
        var open = flag
        (open.enabled, open.status, open.end) = (true, .active, nil)
        open.targeting.prerequisites = []
        return self.recipients(open).who
    }

    /// The refusal to turn on a flag that a row of its history has rolled back.
    func rollback(_ row: HistoryRow?) -> Phrase {
        let time = self.zone.text(row?.time ?? self.flag.updatedAt)
        let event = Phrase.wasRolledBack(row?.actor ?? self.flag.updatedBy, self.flag.key, time)
        let reason = RecordedReason(row?.reason ?? "").text
        return .confirmAfterRollback(reason.isEmpty ? event : .withReason(event, reason))
    }

    /// The refusal that names an obstacle.
    func refusal(_ obstacle: FlagSwitch.Obstacle) -> Phrase {
        let line =
            RecipientRow(obstacle.decider, of: self.flag)?.line(names: self.names) ?? .verbatim("")
        let part: Phrase =
            switch obstacle.decider {
            case .overrides(let all): .theOverride(all[0].level.phrase, line)
            case .target: .theTarget(line)
            case .rule: .theRule(line)
            case .audience, .rollout: .theSplit
            }
        return (obstacle.servesOthers ? Phrase.wouldMoveOthers : .standsAgainst)(
            self.flag.key,
            part
        )
    }

    private func summary(of wanted: Flag, isLater: Bool, isCompared: Bool) -> Phrase {
        let (old, new, name) = (
            self.recipients(self.flag), self.recipients(wanted), self.place.environment
        )
        guard wanted.isServing else {
            return (isLater ? Phrase.willBeOff : .isOffNow)(
                wanted.key,
                name,
                wanted.offValue?.excerpt ?? ""
            )
        }
        // After a list, the environment would seem to belong to its last part.
        let isList = new.phrase.english.contains { ";:".contains($0) }
        let result =
            isList
            ? (isLater ? Phrase.willBeOnIn : .isOnIn)(wanted.key, name, new.phrase)
            : (isLater ? Phrase.willBeOnFor : .isOnFor)(wanted.key, new.phrase, name)
        return isCompared || old.who != new.who
            ? self.comparing(result, with: old.who, isLater) : result
    }

    private func comparing(_ result: Phrase, with old: Phrase, _ isLater: Bool) -> Phrase {
        isLater ? .comparedWithNow(result, old) : .comparedWithBefore(result, old)
    }

    private func list(_ rows: [RecipientRow]) -> Phrase { rows.phrase(names: self.names) }

    private func names(_ attribute: String, _ ids: [String]) -> [String] {
        self.source.sizes(of: ids, attribute)
            ?? self.directory.names(of: ids, NameKind(attribute: attribute))
    }

    private func recipients(_ flag: Flag) -> Recipients {
        Recipients(of: flag, in: self.source, names: self.names) { self.zone.text($0) }
    }
}
