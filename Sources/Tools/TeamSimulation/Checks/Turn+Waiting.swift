internal import Advice
internal import FlagStore
internal import Flags

extension Turn {
    /// Promise 5: what is shown as coming will come.
    func checkWaiting() {
        self.checkBlocking()
        self.checkLaterGains()
        self.checkTimedAccess()
        if self.wasInInbox, let answer = self.answer {
            self.expect(
                answer.isSuccess,
                .inbox,
                "a proposal in the inbox cannot be approved: \(answer.body["detail"].text)"
            )
        }
        let due = self.journal.waiting.keys.compactMap(self.before.changeSet).filter { set in
            set.isWaiting && set.at.map { $0 <= self.after.now } == true
        }
        // An earlier event of the same step may rightly stop a later one.
        guard
            let first = due.min(by: {
                ($0.at ?? $0.createdAt, $0.id) < ($1.at ?? $1.createdAt, $1.id)
            }),
            first.state == .scheduled, first.conflict == nil,
            self.before.obstacles[first.id] == nil,
            self.after.changeSet(first.id)?.conflict == nil, self.advanced.isEmpty
        else { return }
        self.expect(
            self.after.hasRun(first.id),
            .schedule,
            "a change that was shown as coming did not run: \(self.after.changeSet(first.id)?.problem ?? "")"
        )
    }

    /// A scheduled switch for some IDs changes nobody else, and an "off" needs no other schedule.
    private func checkTimedAccess() {
        for (id, request) in self.journal.waiting
        where request.call.switchedIDs != nil && request.call.isStop {
            self.expect(
                self.after.changeSet(id)?.conflict?.kind != ChangeSet.kind,
                .schedule,
                "the end of an access in step \(request.step) stopped with another schedule"
            )
        }
        guard self.call == nil, case let ran = self.ran, ran.count == 1,
            let ids = ran[0].request.call.switchedIDs, let id = ran[0].request.call.flag,
            self.before.flag(id)?.isServing == true, !self.hasTimedCause(id)
        else { return }
        self.expect(
            self.moves(of: id).allSatisfy {
                !ids.isDisjoint(with: [$0.user.targetingKey, $0.user.company])
            },
            .switchLaws,
            "step \(ran[0].request.step) changed \(id) for others than \(ids.sorted())"
        )
        let left = ids.subtracting(ran[0].request.overruled)
        self.expect(
            ran[0].request.call.isStop
                || self.moves(of: id).allSatisfy {
                    !left.isDisjoint(with: [$0.user.targetingKey, $0.user.company])
                },
            .staysOff,
            "step \(ran[0].request.step) ended a later \"off\" of \(id)"
        )
    }

    /// Some answer has named each flag that users gain by a schedule.
    private func checkLaterGains() {
        guard self.call == nil, case let ran = self.ran, ran.count == 1 else { return }
        for id in self.changed where !self.hasTimedCause(id) {
            let off = self.after.offValue(id)
            guard self.before.offValue(id) == off, off != true,
                self.moves(of: id).contains(where: { $0.old == off && $0.new != .null })
            else { continue }
            let hasShare = self.journal.announced[ran[0].id]?[id.key]
            self.expect(
                hasShare != nil,
                .laterGains,
                "users gained \(id) by step \(ran[0].request.step), and no answer said so"
            )
            guard ran[0].request.call.isProposal, let flag = self.after.flag(id) else { continue }
            // The end of an exception gives its users the share that all others had.
            let hadShare = self.before.flag(id).map {
                $0.isServing && $0.audience.isEverybody && $0.targeting.rules.allSatisfy(\.isNamed)
                    && $0.rollout >= flag.rollout
            }
            self.expect(
                hasShare != false || hadShare == true || !flag.audience.isEverybody
                    || !flag.targeting.isEmpty,
                .laterGains,
                "step \(ran[0].request.step) was reviewed for some users, and gave \(id) to a share of all"
            )
        }
    }

    /// A call warns of each waiting change that it blocks.
    private func checkBlocking() {
        guard let call = self.call, let answer = self.answer, answer.isSuccess,
            call.operation != .removeEnvironment
        else { return }
        for id in self.journal.waiting.keys.sorted() {
            guard let set = self.before.changeSet(id), set.conflict == nil,
                self.before.obstacles[id] == nil, let conflict = self.after.changeSet(id)?.conflict
            else { continue }
            self.expect(
                answer.mentions(" \(id)"),
                .blocked,
                "no warning names \(id), which is now stopped: \(conflict.phrase.english)"
            )
        }
        for (id, obstacle) in self.after.obstacles
        where self.before.obstacles[id] == nil && id <= self.before.store.applied {
            var name = " \(id)"
            if case .release(let key) = obstacle.subject { name = "release of \(key)" }
            self.expect(
                answer.mentions(name),
                .blocked,
                "no warning names \(id), which is now blocked: \(obstacle.cause(for: .platform).english)"
            )
        }
    }
}

extension Call {
    /// Whether it turns a flag off for somebody, if it is a switch.
    var isStop: Bool { self.body["on"] == false && self.body["remove_exception"] != true }

    /// The users and companies of a switch that asks for nothing else.
    var switchedIDs: Set<String>? {
        let ids = (self.body["users"].items + self.body["companies"].items).map(\.text)
        let isPlain = ["only", "rollout_percentage"].allSatisfy { self.body[$0] == .null }
        return self.operation == .switchFlag && isPlain && !ids.isEmpty ? Set(ids) : nil
    }
}
