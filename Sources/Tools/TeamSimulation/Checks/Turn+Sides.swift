internal import BanderaClientProtocol
internal import BanderaReleases
internal import FlagStore
internal import Flags
internal import SwitchSimulation

extension Turn {
    /// Promise 3: off means off, and stays off.
    func checkRollbacks() {
        if let call = self.done, call.operation == .emergencyRollback, let id = call.flag,
            let answer = self.answer
        {
            let values = Set(self.after[id])
            let isOff = values.isSubset(of: [false, "old"])
            self.expect(
                isOff || values.count == 1 && values.allSatisfy { answer.mentions($0.text) },
                .rollback,
                "\(id) serves \(values) after its rollback; the effects were \(answer.body["effects"].json)"
            )
        }
        if let call = self.done, call.operation == .createFlag, let id = call.flag,
            call.body["off_variation"] == .null
        {
            self.expect(
                self.after.flag(id)?.offVariation == "off",
                .rollback,
                "a rollback of the new flag \(id) would not serve its variation off"
            )
        }
        for id in self.redefined {
            if let step = self.journal.takenBack[id] {
                let causes = self.ran.filter {
                    self.before.changeSet($0.id)?.flags.contains(id.key) ?? true
                }
                let isOlder =
                    self.after.flag(id)?.isServing == true
                    && self.before.flag(id)?.status == .rolledBack
                    && !causes.isEmpty && causes.allSatisfy { $0.request.step < step }
                self.expect(
                    !isOlder,
                    .staysOff,
                    "\(id) was taken back at step \(step), and changed again by the way"
                )
            }
        }
        for stop in self.journal.stops.ended(by: self) {
            self.expect(false, .staysOff, "files or a promotion ended \(stop)")
        }
        for stop in self.journal.stops.overtaken(by: self) {
            self.expect(false, .staysOff, "an older change set ended the \"off\" of \(stop)")
        }
        self.checkFiles()
    }

    /// Promise 4: nobody changes side by the way.
    func checkSides() {
        for release in self.advanced where self.ran.isEmpty && self.call?.name != "skip" {
            let name = release.environment.environment
            let id = FlagID(name: name, key: release.flag.rawValue)
            let isIdle = self.before.flag(id)?.targeting.prerequisites.contains {
                self.before.flag(FlagID(name: name, key: $0.flag.rawValue))?.isServing == false
            }
            self.expect(
                isIdle != true || Int(release.step) + 1 == release.plan.steps.count,
                .idleSteps,
                "the release of \(id) went on while its prerequisite was off"
            )
        }
        self.checkLists()
        guard let call = self.done else { return }
        if call.operation == .switchFlag, let id = call.flag {
            self.checkLaws(ofSwitch: id, call.body)
        }
        if call.operation == .updateFlag, call.body.fields.count == 1, let id = call.flag,
            let old = self.before.flag(id), let new = self.after.flag(id),
            call.body["rollout_percentage"] != .null
        {
            let off = self.after.offValue(id)
            self.expect(
                self.moves(of: id).allSatisfy {
                    (new.rollout > old.rollout ? $0.old : $0.new) == off
                },
                .widening,
                "a new percentage of \(id) moved users the other way"
            )
            if id.key == "moved" {
                let served = zip(Population.users, self.after[id]).filter { $1 == true }.map(\.0)
                self.expect(
                    served.allSatisfy { $0["country"] == "MX" && new.rollout > .none },
                    .imported,
                    "at \(new.rollout) %, \(id) serves \(served.count) users, also outside its country or its rollout"
                )
            }
        }
        // The imports of the two environments differ only in their percentage and hashing.
        if call.operation == .promoteFlags, let id = call.flag, id.key == "moved",
            call.body["include"] == .null
        {
            self.expect(
                self.changed.isEmpty,
                .promotion,
                "\(self.moves(of: id).count) users of \(id) changed side"
            )
        }
        guard let last = self.journal.last, last.call.isImmediate else { return }
        // A schedule that the file has stopped holds back no more of its values.
        let holding = last.answer["drift"].items.filter { $0["cause"] == "scheduled" }.map {
            $0["revision"].text
        }
        let schedules = self.before.store.schedules(of: FlagID.organization).map(
            \.set.id.description
        )
        if call.operation == .applyFile, holding.allSatisfy(schedules.contains),
            call.body == last.answer
                || call.body == last.call.body && call.address == last.call.address
        {
            self.expect(
                self.edited.isEmpty,
                .repetition,
                "a file that was just exported or applied changed \(self.edited)"
            )
        }
        if call.operation == .undo, call.id?.description == last.answer["id"].text,
            last.answer["state"] != "unchanged"
        {
            let missed = FlagID.all.filter { self.after[$0] != last.before[$0] }
            self.expect(
                missed.isEmpty,
                .undo,
                "an immediate undo did not restore the values of \(missed)"
            )
        }
    }

    private func checkLaws(ofSwitch id: FlagID, _ body: Value) {
        guard self.advanced.isEmpty, let old = self.before.flag(id), let new = self.after.flag(id),
            let view = self.after.store.view(of: id.environment)
        else { return }
        guard body["remove_exception"] != true else {
            let ids = (body["users"].items + body["companies"].items).map(\.text)
            return self.expect(
                self.moves(of: id).allSatisfy {
                    ids.contains($0.user.targetingKey) || ids.contains($0.user.company)
                },
                .switchLaws,
                "the end of an exception for \(ids) changed \(id) for others"
            )
        }
        var request = SwitchFlagRequest(
            organization: FlagID.organization,
            environment: id.name,
            key: old.key,
            isOn: body["on"] == true,
            users: body["users"].items.map(\.text),
            companies: body["companies"].items.map(\.text),
            plans: body["plans"].items.map(\.text),
            condition: body["condition"] == .null ? "" : body["condition"].text,
            terms: ChangeTerms()
        )
        request.rollout = try? RolloutPercentage(parsing: body["rollout_percentage"].json)
        request.isExclusive = body["only"] == true
        let crowd = Crowd(Population.users, in: view, at: self.after.now)
        let violation = SwitchLaws(from: old, to: new, among: crowd).violation(
            by: SwitchCommand(request, among: crowd),
            answer: self.answer?.body["summary"].text ?? ""
        )
        self.expect(violation == nil, .switchLaws, "\(id): \(violation ?? "")")
    }
}
