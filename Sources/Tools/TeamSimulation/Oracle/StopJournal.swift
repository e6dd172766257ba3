internal import BanderaReleases
internal import FlagStore
internal import Flags

/// The users whom people have kept from a flag or out of a segment, which no file and no promotion may end.
struct StopJournal {
    /// One such decision.
    struct Stop: Hashable, CustomStringConvertible {
        enum Means: Hashable {
            /// An exception or an override that names this user or company.
            case exception(FlagID, String)
            case blocklist(FlagID, segment: String)
            case exclusion(environment: String, segment: String)
        }

        /// An index of `Population.users`.
        let user: Int
        let means: Means

        var description: String { "\(self.means) of u\(self.user)" }
    }

    /// People name only the first users.
    private static let users = 0..<9

    private var stops: Set<Stop> = []
    /// The last step that has asked for each "off" that still holds, by its user or company; an empty name is the whole flag.
    private var asked: [FlagID: [String: Int]] = [:]
    /// The same for those that schedules have made, which an older schedule may end if there is no second.
    private var scheduled: [FlagID: [String: Int]] = [:]

    /// The "offs" that a turn has ended with change sets from before them, whether or not the flag was off already then.
    func overtaken(by turn: Turn) -> [String] {
        let ran = turn.ran
        guard turn.call?.isApproval ?? true, !ran.isEmpty,
            ran.allSatisfy({ turn.before.changeSet($0.id) != nil })
        else { return [] }
        return turn.edited.flatMap { id -> [String] in
            guard let old = turn.before.flag(id), let new = turn.after.flag(id),
                (old.onVariation, old.offVariation) == (new.onVariation, new.offVariation)
            else { return [] }
            return self.asked[id, default: [:]].filter { name, step in
                !new.isOff(for: name) && ran.allSatisfy { $0.request.step < step }
            }.map { "\(id) for \($0.key.isEmpty ? "everybody" : $0.key) of step \($0.value)" }
                .sorted()
        }
    }

    private mutating func noteRequests(_ turn: Turn) {
        if let call = turn.done, let id = call.flag {
            for name in call.stoppedNames { self.asked[id, default: [:]][name] = turn.step }
        }
        if turn.call == nil, case let ran = turn.ran, ran.count == 1,
            let request = ran.first?.request,
            request.call.operation == .switchFlag, let id = request.call.flag
        {
            for name in request.call.stoppedNames {
                let step = max(request.step, self.scheduled[id]?[name] ?? 0)
                if !turn.edited.contains(id) {
                    self.asked[id, default: [:]][name] = max(step, self.asked[id]?[name] ?? 0)
                }
                self.scheduled[id, default: [:]][name] = request.step
            }
        }
        // Among several schedules, one can have ended an "off" that the next has made again.
        if turn.ran.count > 1 { self.scheduled = [:] }
        for list in [\Self.asked, \.scheduled] {
            for (id, names) in self[keyPath: list] {
                self[keyPath: list][id] = turn.after.flag(id).map { flag in
                    names.filter { flag.isOff(for: $0.key) }
                }
            }
        }
    }

    /// The stops that the files and promotions of a turn have ended; one that only loses its role as "off" keeps its value.
    func ended(by turn: Turn) -> [Stop] {
        guard !self.stops.isEmpty, turn.onlyCopies else { return [] }
        return self.stops.filter { stop in
            let values = [turn.before, turn.after].map { $0.value(of: stop) }
            return turn.after.keeps(stop) == false && (values[1] == nil || values[0] != values[1])
        }.sorted { $0.description < $1.description }
    }

    mutating func note(_ turn: Turn) {
        self.noteRequests(turn)
        guard turn.after.store.applied != turn.before.store.applied else { return }
        let isCopy = turn.onlyCopies
        self.stops = self.stops.filter {
            (isCopy || turn.after.states($0)) && turn.after.keeps($0) == true && !turn.recreates($0)
        }
        guard case let causes = turn.causes, causes.count == 1 else { return }
        for user in Self.users {
            for means in Self.means(of: causes[0], against: Population.users[user]) {
                let stop = Stop(user: user, means: means)
                if turn.after.states(stop), !turn.before.states(stop),
                    turn.after.keeps(stop) == true,
                    turn.before.keeps(stop) == false
                {
                    self.stops.insert(stop)
                }
            }
        }
    }

    /// The ways in which a call can stop a user.
    private static func means(of call: Call, against user: EvaluationContext) -> [Stop.Means] {
        let names = [user.targetingKey, user.company]
        switch (call.operation, call.flag, call.segment) {
        case (.switchFlag, let id?, _) where call.isStop:
            let named = (call.body["users"].items + call.body["companies"].items).map(\.text)
            return named.filter(names.contains).map { .exception(id, $0) }
        case (.setOverride, let id?, _) where names.contains(call.body["subject"].text):
            return [.exception(id, call.body["subject"].text)]
        case (.addToSegment, _, let (environment, "blocked")?):
            return FlagID.all.filter { $0.name == environment }.map {
                .blocklist($0, segment: "blocked")
            }
        case (.excludeFromSegment, _, let (environment, key)?):
            return [.exclusion(environment: environment, segment: key)]
        default: return []
        }
    }
}

extension Turn {
    /// The calls whose changes it has made.
    fileprivate var causes: [Call] {
        self.ran.isEmpty ? [self.done].compactMap(\.self) : self.ran.map(\.request.call)
    }

    /// Whether somebody has removed the segment of an exclusion, which a later schedule has then created anew.
    fileprivate func recreates(_ stop: StopJournal.Stop) -> Bool {
        guard case .exclusion(let name, let key) = stop.means else { return false }
        let place = EnvironmentID(organization: FlagID.organization, environment: name)
        return self.before.store.segment(place, key)?.createdAt
            != self.after.store.segment(place, key)?.createdAt
    }

    /// Whether files without `overwrite` and promotions have made all its changes.
    fileprivate var onlyCopies: Bool {
        let causes = self.causes
        // The rest of a schedule runs in the name of later files.
        lazy var mayOverwrite = self.journal.waiting.values.contains {
            $0.call.query.contains("overwrite")
        }
        return !causes.isEmpty && self.advanced.isEmpty
            && causes.allSatisfy {
                [.applyFile, .promoteFlags].contains($0.operation)
                    && !$0.query.contains("overwrite")
                    && ($0.isImmediate || $0.isLaunch || !$0.hasSource || !mayOverwrite)
            }
    }
}

extension Observation {
    /// Whether it has what a person wrote for a stop.
    fileprivate func states(_ stop: StopJournal.Stop) -> Bool {
        let user = Population.users[stop.user].targetingKey
        switch stop.means {
        case .exception(let id, let name):
            return self.flag(id)?.excepts(name) == true
        case .blocklist(let id, let key):
            guard let segment = self.segment(key, in: id.name) else { return false }
            return segment.included.contains(user) && !segment.excluded.contains(user)
                && self.flag(id)?.stopClauses.segmentKeys.contains(key) == true
        case .exclusion(let environment, let key):
            return self.segment(key, in: environment)?.excluded.contains(user) == true
        }
    }

    /// Whether the user of a stop would lack the flag also if that were on for everybody; `nil` if both its sides are one variation.
    fileprivate func keeps(_ stop: StopJournal.Stop) -> Bool? {
        switch stop.means {
        case .exclusion: return self.states(stop)
        case .exception(let id, _), .blocklist(let id, _):
            guard let flag = self.flag(id), flag.onVariation != flag.offVariation else {
                return nil
            }
            return flag.isArchived ? self.states(stop) : self.value(of: stop) == self.offValue(id)
        }
    }

    /// The value that the user of a stop would get if its flag were on for everybody; `nil` without a flag.
    fileprivate func value(of stop: StopJournal.Stop) -> Value? {
        switch stop.means {
        case .exclusion: return nil
        case .exception(let id, _), .blocklist(let id, _):
            guard var flag = self.flag(id), !flag.isArchived,
                let view = self.store.view(of: id.environment)
            else { return nil }
            flag.targeting.rules = FlagGroups(flag).ownRules
            (flag.enabled, flag.status, flag.rollout, flag.start, flag.end) = (
                true, .active, .all, nil, nil
            )
            (flag.audience, flag.targeting.prerequisites, flag.targeting.weights) = (
                Audience(), [], []
            )
            return CompiledFlag(flag).evaluate(Population.users[stop.user], now: self.now, in: view)
                .value
        }
    }
}

extension Call {
    /// The users and companies for which it asks for an "off"; an empty name stands for the whole flag.
    fileprivate var stoppedNames: [String] {
        switch self.operation {
        case .switchFlag where self.isStop:
            self.body.fields.count == 1 ? [""] : self.switchedIDs?.sorted() ?? []
        case .setOverride where self.body["variation"] == "off" && self.body["level"] != "plan":
            self.body["locked"] == true ? [] : [self.body["subject"].text]
        default: []
        }
    }
}

extension Flag {
    /// Whether a list or a rule that is off names a user or a company.
    fileprivate func excepts(_ name: String) -> Bool {
        let lists =
            self.targeting.targets.map { ($0.variation, $0.values) }
            + self.targeting.overrides.map { ($0.variation, [$0.subject]) }
        return lists.contains { !self.isOn($0) && $1.contains(name) }
            || self.stopClauses.contains { $0.texts.contains(name) }
    }

    /// The same, unless an override for that name is on; without a name, whether it is disabled.
    fileprivate func isOff(for name: String) -> Bool {
        guard !name.isEmpty else { return !self.enabled }
        return self.excepts(name)
            && !self.targeting.overrides.contains { $0.subject == name && self.isOn($0.variation) }
    }

    /// The clauses of its own rules that keep users from it.
    fileprivate var stopClauses: [Clause] {
        FlagGroups(self).ownRules.filter { self.share(of: $0.serve) == .none }.flatMap(\.clauses)
    }
}
