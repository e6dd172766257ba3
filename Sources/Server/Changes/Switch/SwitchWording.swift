internal import Advice
internal import BanderaReleases
internal import FlagStore
internal import Flags
internal import Merging
internal import Service
internal import TimeZones

/// Words the switch of one flag, with the names that its caller may read.
struct SwitchWording {
    let directory: NameDirectory
    let flag: Flag
    let place: EnvironmentID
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
        by switches: [FlagSwitch],
        _ results: [FlagSwitch.Result],
        isExclusive: Bool,
        isLater: Bool
    ) -> Phrase {
        let outcomes = results.compactMap(\.outcome)
        let hasLosses = outcomes.contains(where: \.hasLosses)
        var staying = results.flatMap(\.staying)
        var sentence: Phrase
        if !isExclusive, let own = self.change(to: wanted, hasLosses: hasLosses, isLater: isLater) {
            sentence = own
        } else if switches.first?.isOn == false {
            // The result was checked, and its rows can have had the exception before.
            let rows = switches.map { RecipientRow(excepting: $0.group.condition) }
            sentence = (isLater ? Phrase.willBeOffFor : .isOffFor)(
                wanted.key,
                self.list(rows),
                self.place.environment
            )
        } else {
            sentence = self.summary(of: wanted, isLater: isLater, isCompared: hasLosses)
            let told = self.recipients(wanted).phrase.english.split(separator: "; ")
            staying.removeAll { row in
                [Phrase.exceptUsers, .alwaysUsers].contains {
                    let own = $0("", self.list([row])).english.dropFirst(2)
                    return told.contains { $0 == own || $0.hasPrefix(own + ", and ") }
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

    /// The sentence about the exceptions that end, and about the rows that then apply to their users.
    func summary(
        removing switches: [FlagSwitch],
        _ results: [FlagSwitch.Result],
        isLater: Bool
    ) -> Phrase {
        let wanted = results.last?.flag ?? self.flag
        let change: Phrase =
            wanted == self.flag ? .lacksException : isLater ? .willHaveNoException : .hasNoException
        let asked = switches.map(\.group.condition)
        var sentence = change(
            wanted.key,
            self.list(asked.map(RecipientRow.init(excepting:))),
            self.place.environment
        )
        // The exception can have replaced their own row.
        let giving = (wanted.isServing ? wanted.recipientRows : []).filter { row in
            !row.isException && asked.contains { !$0.excludes(row.group.condition) }
        }
        let isWhole = asked.allSatisfy { condition in
            giving.contains { $0.group.covers(UserGroup(condition, at: .all)) }
        }
        if wanted != self.flag, !isWhole {
            sentence =
                giving.isEmpty ? .nobodyGains(sentence) : .onlyWithin(sentence, self.list(giving))
        }
        let staying = results.last?.staying ?? []
        return staying.isEmpty ? sentence : .staysOffFor(sentence, self.list(staying))
    }

    /// The sentence about all users of the result, if it tells the change: the flag gets other users.
    func summary(ifUsersChangeIn wanted: Flag, isLater: Bool) -> Phrase? {
        guard !wanted.isArchived, self.recipients(self.flag).who != self.recipients(wanted).who
        else { return nil }
        let whole = self.summary(of: wanted, isLater: isLater, isCompared: true)
        guard whole.english.contains(";"), self.flag.isServing, wanted.isServing else {
            return whole
        }
        guard let removed = self.flag.recipientRows(since: wanted),
            removed.allSatisfy({ $0.was == nil }),
            Set(wanted.recipientRows.flatMap(\.singles)).isSubset(
                of: self.flag.recipientRows.flatMap(\.singles)
            )
        else {
            // The sentence about a group would omit the exceptions within it.
            let hidesExceptions =
                wanted.recipientRows.contains(where: \.isException)
                && wanted.recipientRows(since: self.flag)?.first?.row.isException == false
            let hasLosses = FlagShares(self.flag).exceeds(FlagShares(wanted))
            return hidesExceptions
                ? whole : self.change(to: wanted, hasLosses: hasLosses, isLater: isLater) ?? whole
        }
        let (now, later): (Phrase, Phrase) =
            removed[0].row.isException
            ? (.hasNoException, .willHaveNoException) : (.hasNoGroup, .willHaveNoGroup)
        return (isLater ? later : now)(
            wanted.key,
            self.list(removed.map(\.row)),
            self.place.environment
        )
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
        guard self.flag.onVariation != self.flag.offVariation else {
            return .onIsOff(self.flag.key, self.flag.onVariation)
        }
        if case (.rollout, .opposing) = (obstacle.decider, obstacle.kind), self.flag.isDivided {
            let main = RecipientRow(FlagGroups(self.flag).groups[0], .rollout)
            guard !main.isException else { return .weightsNeedSegment(self.flag.key) }
            return .weightsDivideOneGroup(self.flag.key, self.list([main]), Phrase.addOnly)
        }
        let line =
            RecipientRow(obstacle.decider, of: self.flag)?.line(names: self.names) ?? .verbatim("")
        let part: Phrase =
            switch obstacle.decider {
            case .overrides(let all): .theOverride(all[0].level.phrase, line)
            case .target: .theTarget(line)
            case .rule: .theRule(line)
            case .audience, .rollout: .theSplit
            }
        let key = self.flag.key
        return switch obstacle.kind {
        case .opposing: .standsAgainst(key, part)
        case .servingOthers: .wouldMoveOthers(key, part)
        case .exceeding(let wider):
            .exceptionHoldsMore(key, self.list(wider), Phrase.removeException)
        case .passed(let company):
            .passesException(key, part, key, self.flag.onVariation, company, self.place)
        }
    }

    /// The sentence about the groups or exceptions that a flag gains; `nil` if those do not tell the whole change.
    private func change(to wanted: Flag, hasLosses: Bool, isLater: Bool) -> Phrase? {
        let (old, new) = (self.recipients(self.flag), self.recipients(wanted))
        guard self.flag.isServing, new.reason == nil, wanted.isServing,
            let changes = wanted.recipientRows(since: self.flag), let first = changes.first,
            !old.isNobody || first.row.isException
        else { return nil }
        var seen: Set<UserGroup> = []
        let rows = changes.map(\.row).filter { seen.insert($0.group).inserted }
        let (key, who, place) = (wanted.key, self.list(rows), self.place.environment)
        guard !first.row.isException else {
            return (isLater ? Phrase.willBeOffFor : .isOffFor)(key, who, place)
        }
        let sentence = (isLater ? Phrase.willBeOnFor : .isOnFor)(key, who, place)
        // A wider share replaces the groups that it covers, which a later, lower one does not bring back.
        let absorbed = self.flag.recipientRows.groups(lackingIn: wanted).filter {
            (first.row.group.share < .all || $0.group.share == .all)
                && first.row.group.covers($0.group)
                && !$0.group.condition.isSame(as: first.row.group.condition)
        }
        if let was = first.was, was > .none, absorbed.isEmpty {
            return new.qualifying(self.comparing(sentence, with: .verbatim("\(was) %"), isLater))
        }
        if hasLosses || !absorbed.isEmpty {
            let was = hasLosses || first.was ?? .none > .none ? old.who : self.list(absorbed)
            return new.qualifying(self.comparing(sentence, with: was, isLater))
        }
        return new.qualifying(
            first.row.group == UserGroup([], at: .all)
                ? sentence : (isLater ? Phrase.willAlsoBeOnFor : .isAlsoOnFor)(key, who, place)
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

    func list(_ rows: [RecipientRow]) -> Phrase { rows.phrase(names: self.names) }

    private func names(_ attribute: String, _ ids: [String]) -> [String] {
        self.source.sizes(of: ids, attribute)
            ?? self.directory.names(of: ids, NameKind(attribute: attribute))
    }

    private func recipients(_ flag: Flag) -> Recipients {
        Recipients(of: flag, in: self.source, names: self.names) { self.zone.text($0) }
    }
}
