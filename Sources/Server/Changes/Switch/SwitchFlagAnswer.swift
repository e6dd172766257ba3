internal import Advice
package import BanderaClientProtocol
package import BanderaWire
internal import FlagStore
internal import Flags
internal import Ledger
internal import Service
internal import TimeZones

extension SwitchFlagRequest: ChangeSetRequest {
    /// The source of its change set.
    package static let source = "switch"
    /// The changes of a flag that are searched for its last users.
    private static let historyRowsMax = 200

    package var readsRecords: Bool { self.isOn }

    package func draft(in present: PlanningContext) throws(Status) -> ChangeDraft {
        let place = try present.readable(self.environment, of: self.organization)
        let context = try present.anticipating(
            self.terms,
            of: self.organization,
            source: Self.source
        )
        guard let flag = try context.liveFlag(self.key, in: place),
            let view = context.store.view(of: place)
        else { throw .noFlag(self.key, place) }
        let wording = SwitchWording(flag, in: place, FlagSource(view, at: context.now), context)
        let change = try self.change(naming: wording.directory)
        var wanted =
            self.isOn
            ? try self.turningOn(flag, change, in: place, wording, context)
            : change.removing(from: flag)
        var patch: FlagPatch
        do throws(FlagsError) {
            patch = try FlagPatch(from: flag.definition, to: wanted.definition)
        } catch {
            throw .invalid(error.phrase)
        }
        // They are stated even if the flag has them today, because a schedule runs later.
        if self.isOn || !change.namesUsers {
            patch.turn(on: self.isOn)
            (wanted.enabled, wanted.status) = (self.isOn, patch.status ?? wanted.status)
        }
        let patches = (self.isOn ? flag.reopening : []) + [patch]
        let commands =
            Override.changes(from: flag.targeting.overrides, to: wanted.targeting.overrides).removed
            .map { Command.removeOverride(place, self.key, $0.level, subject: $0.subject) }
            + patches.filter { !$0.isEmpty }.map { .updateFlag(place, self.key, $0) }
        // Nothing that a colleague does at the same time keeps a flag from being turned off.
        let basis = self.isOn || change.namesUsers ? flag.revision : nil
        var draft = ChangeDraft(
            commands.map { WriteRequest(command: $0, basedOn: basis) },
            source: Self.source
        )
        draft.turnsOff = !self.isOn
        draft.summary = wording.summary(of: wanted, isLater: self.terms.isLater)
        draft.warnings = wording.warnings(about: change, isOn: self.isOn, leaving: wanted)
        return draft
    }

    /// The users, with IDs in place of names.
    private func change(naming directory: NameDirectory) throws(Status) -> FlagSwitch {
        let ids = directory.ids
        var change = FlagSwitch(users: self.users, share: self.rollout)
        change.audience = Audience(
            plans: ids(self.plans, .plan),
            roles: self.roles,
            companies: ids(self.companies, .company),
            regions: ids(self.regions, .region)
        )
        do throws(FlagsError) {
            if !self.condition.isEmpty { change.clauses = try [Clause](text: self.condition) }
        } catch {
            throw .invalid(.invalidCondition(error.phrase))
        }
        guard self.isOn || self.rollout == nil && !self.isExclusive else {
            throw .invalid(.offTakesNoShare)
        }
        guard !self.isForEverybody || !change.namesUsers else { throw .invalid(.everybodyOrSome) }
        guard !self.isExclusive || change.namesUsers || self.rollout != nil else {
            throw .invalid(.onlyForWhom)
        }
        return change
    }

    /// The flag with its new users; its state is still the old one.
    private func turningOn(
        _ flag: Flag,
        _ change: FlagSwitch,
        in place: EnvironmentID,
        _ wording: SwitchWording,
        _ context: PlanningContext
    ) throws(Status) -> Flag {
        func history() throws(Status) -> HistoryPage? {
            try Status.reading { () throws(LedgerError) in
                try context.ledger?.history(place, self.key, limit: Self.historyRowsMax)
            }
        }
        guard flag.status != .rolledBack || self.isAfterRollback else {
            let row = try history()?.rows.first { $0.before?.status != .rolledBack }
            throw Self.refusal(wording.rollback(row))
        }
        var start = self.isExclusive ? flag.forNobody : flag
        if self.isForEverybody {
            start.setRolloutAudience(Audience())
            start.targeting.rules.removeAll(where: \.isRolloutCondition)
            start.rollout = .all
        }
        guard change.namesUsers || change.share != nil || self.isForEverybody else {
            guard flag.rollout == .none, !flag.isServing || !flag.isForAnybody else { return flag }
            start.rollout = try self.lastRollout(of: flag, in: history())
            return start
        }
        guard change.namesUsers, !flag.isServing, !self.isExclusive else {
            return change.adding(to: start)
        }
        // Those whom it was for before it was turned off are not named now.
        start.rollout = .none
        let wanted = change.adding(to: start)
        guard wanted.targeting == change.adding(to: flag.forNobody).targeting else {
            throw Self.refusal(
                .alsoForOthers(self.key, wording.recipients(whenOn: start), self.key, place)
            )
        }
        return wanted
    }

    /// The percentage that a flag had when somebody last got it; 100 % if it is for nobody, and never was.
    private func lastRollout(
        of flag: Flag,
        in history: HistoryPage?
    ) throws(Status) -> RolloutPercentage {
        let past = history?.rows.lazy.map(\.after).first { $0.isServing && $0.isForAnybody }
        if let past, past.audience == flag.audience, past.targeting == flag.targeting {
            return past.rollout
        }
        guard !flag.isForAnybody else { return .none }
        guard past == nil, history?.hasMore == false, history?.isPruned == false else {
            let place = EnvironmentID(
                organization: self.organization,
                environment: self.environment
            )
            throw Self.refusal(.onForWhom(self.key, self.key, place))
        }
        return .all
    }

    private static func refusal(_ message: Phrase) -> Status {
        Status(Refusal(code: .illegalTransition, message: message))
    }
}
