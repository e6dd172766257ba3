internal import Advice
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

    /// The sentence about the result; `isLater` if it is only planned, proposed or scheduled.
    func summary(of wanted: Flag, isLater: Bool) -> Phrase {
        let (key, old, new) = (wanted.key, self.recipients(self.flag), self.recipients(wanted))
        let result: Phrase
        if !wanted.isServing {
            let value = wanted.offValue?.excerpt ?? ""
            result = isLater ? .willBeOff(key, value) : .isOffNow(key, value)
        } else {
            result = isLater ? .willBeOnFor(key, new.phrase) : .isOnFor(key, new.phrase)
        }
        guard old.who != new.who else { return result }
        return isLater ? .comparedWithNow(result, old.who) : .comparedWithBefore(result, old.who)
    }

    /// The same, if it tells the change: the flag gets other users.
    func summary(ifUsersChangeIn wanted: Flag, isLater: Bool) -> Phrase? {
        guard !wanted.isArchived, self.recipients(self.flag).who != self.recipients(wanted).who
        else { return nil }
        return self.summary(of: wanted, isLater: isLater)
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

    /// The warnings about named users for whom the switch changes nothing.
    func warnings(about change: FlagSwitch, isOn: Bool, leaving wanted: Flag) -> [Phrase] {
        let named: [OverrideLevel: Set<String>] = [
            .user: Set(change.users), .company: Set(change.audience.companies),
            .plan: Set(change.audience.plans),
        ]
        var warnings = wanted.targeting.overrides.filter {
            named[$0.level]?.contains($0.subject) == true
                && wanted.givesFeature(variation: $0.variation) != isOn
        }.map {
            Phrase.overrideDecides(
                $0.subject,
                wanted.key,
                "\($0.level.rawValue)=\($0.subject)",
                self.place
            )
        }
        let exclusion = wanted.targeting.rules.first {
            wanted.share(of: $0.serve) == .none && !$0.clauses.isEmpty
                && $0.clauses.allSatisfy(change.condition.contains)
        }
        if isOn, change.share != RolloutPercentage.none, let exclusion {
            warnings.append(.ruleExcludes(wanted.key, exclusion.id, self.place))
        } else if isOn, change.namesUsers, self.flag.isServing, wanted.rollout == .all,
            self.flag.rollout == .all, wanted.rolloutAudience?.isEverybody == true
        {
            warnings.append(.othersKeepFlag(wanted.key))
        }
        return warnings
    }

    private func recipients(_ flag: Flag) -> Recipients {
        Recipients(of: flag, in: self.source) {
            self.directory.names(of: $1, NameKind(attribute: $0))
        } show: {
            self.zone.text($0)
        }
    }
}
