internal import Advice
internal import BanderaReleases
internal import FlagStore
internal import Flags

/// Promise 1: what you are told is what happens.
extension Turn {
    func checkAnswers() {
        guard let call = self.call, let answer = self.answer else { return }
        self.expect(answer.status < 500, .serverError, answer.body.json)
        if let preview = self.preview {
            let staysProposal = call.operation == .resubmit && answer.body["state"] == "proposed"
            // The plan of a change set names the approvals that it lacks.
            let lacksApprovals =
                preview.body["approvals"] != .null && !call.isProposal && !staysProposal
            self.expect(
                answer.status == (lacksApprovals ? 409 : preview.status),
                .dryRun,
                "the dry run got \(preview.status), and the call \(answer.status): \(preview.body["detail"].text)\(answer.body["detail"].text)"
            )
        }
        // A colleague with other rights could not follow it, and another step can have changed its subject.
        if let advice = call.suggestion, self.journal.lastAdvice.contains(advice) {
            self.expect(
                answer.isSuccess || answer.status == 403 || answer.mentionsApproval,
                .suggestion,
                "'\(advice)' was suggested, and got \(answer.status): \(answer.body["detail"].text)"
            )
        }
        guard self.done != nil else {
            return self.expect(
                self.edited.isEmpty && self.changed.isEmpty,
                .sideEffect,
                "a call that failed or waits changed \(self.edited)"
            )
        }
        // Its confirmation names what goes with an environment.
        for id in self.changed where call.operation != .removeEnvironment {
            self.checkEffects(on: id, in: answer, .effects)
            if let preview = self.preview { self.checkEffects(on: id, in: preview, .effects) }
            if let review = self.review { self.checkEffects(on: id, in: review, .review) }
        }
        for id in self.edited {
            self.checkArchive(of: id, in: self.review ?? answer)
            self.checkLaterSteps(of: id, in: self.review ?? answer)
            self.checkLiveRules(of: id, in: self.review ?? answer)
        }
        for id in FlagID.all where !self.edited.isEmpty {
            self.checkEndOfRelease(of: id, in: self.review ?? answer)
        }
        for id in self.changed {
            for told in [answer, self.preview, self.review].compactMap(\.self) {
                self.checkShares(of: id, in: told)
            }
        }
        if call.operation == .restoreFlag, let id = call.flag {
            self.checkRestore(of: id, call, answer)
        }
    }

    private func checkEffects(on id: FlagID, in answer: Answer, _ check: Check) {
        let told = Set(answer.effects(on: id).map { $0["kind"].text })
        let off = self.after.offValue(id)
        // A direction is only clear while the off value stays.
        let hasDirection = self.before.offValue(id) == off && off != true
        let untold = self.moves(of: id).first { _, old, new in
            guard hasDirection, old != .null, new != .null, old == off || new == off else {
                return told.isDisjoint(with: ["gain", "loss", "change"])
            }
            return !told.contains(old == off ? "gain" : "loss")
        }
        guard let (user, old, new) = untold else { return }
        self.expect(
            false,
            check,
            "\(id) went from \(old.json) to \(new.json) for \(user.targetingKey); the effects were \(answer.body["effects"].json)"
        )
    }

    /// An archived flag leaves callers to their own default, which can be any value.
    private func checkArchive(of id: FlagID, in answer: Answer) {
        guard let old = self.before.flag(id), let new = self.after.flag(id),
            old.isArchived != new.isArchived
        else { return }
        self.expect(
            answer.effects(on: id).contains {
                ["gain", "loss", "change"].contains($0["kind"].text)
            },
            .effects,
            "\(id) entered or left the archive; the effects were \(answer.body["effects"].json)"
        )
    }

    /// The start of a release allows all its steps.
    private func checkLaterSteps(of id: FlagID, in answer: Answer) {
        guard var flag = self.after.flag(id), flag.release != self.before.flag(id)?.release,
            let release = self.after.release(flag.release), release.state == .running,
            let last = release.plan.steps.last?.rollout
        else { return }
        flag.rollout = last
        // A step that sets an audience can take back what the percentage gives.
        guard release.plan.steps.dropFirst(Int(release.step) + 1).allSatisfy({ $0.audience == nil })
        else { return }
        guard self.after.values(of: CompiledFlag(flag), id) != self.after[id] else { return }
        let isTold = answer.effects(on: id).contains {
            $0["kind"] == "gain" && $0["message"].text.contains("step")
        }
        self.expect(
            isTold,
            .laterSteps,
            "\(id) will go to \(last) %; the effects were \(answer.body["effects"].json)"
        )
    }

    /// A change of a flag, or of its prerequisite, can give the approved steps of its release more users.
    private func checkEndOfRelease(of id: FlagID, in answer: Answer) {
        guard var old = self.before.flag(id), var new = self.after.flag(id),
            old.release == new.release, let release = self.after.release(new.release),
            release.state == .running, let last = release.plan.steps.last?.rollout,
            release.plan.steps.allSatisfy({ $0.audience == nil }), self.advanced.isEmpty,
            let off = self.after.offValue(id), off == self.before.offValue(id), off != true
        else { return }
        old.moveRollout(to: last)
        new.moveRollout(to: last)
        let ends = zip(
            self.before.values(of: CompiledFlag(old), id),
            self.after.values(of: CompiledFlag(new), id)
        )
        self.expect(
            !ends.contains { $0 == off && $1 != off && $1 != .null }
                || answer.effects(on: id).contains { $0["kind"] == "gain" },
            .laterSteps,
            "more users get \(id) at the end of its release; the effects were \(answer.body["effects"].json)"
        )
    }

    /// The rules of a draft were written without an approval.
    private func checkLiveRules(of id: FlagID, in answer: Answer) {
        guard self.before.flag(id)?.isServing == false, self.changed.contains(id),
            var flag = self.after.flag(id),
            let rule = FlagGroups(flag).ownRules.first
        else { return }
        flag.targeting.rules = flag.rules(withOwn: [])
        guard self.after.values(of: CompiledFlag(flag), id) != self.after[id] else { return }
        self.expect(
            answer.mentions(
                rule.isNamed
                    ? rule.id
                    : "serves \(rule.serve.formula), regardless of the rollout, to: \(Array(rule.clauses.prefix(1)).text)"
            ),
            .liveRules,
            "rule \(rule.id) of \(id) went live; the effects were \(answer.body["effects"].json)"
        )
    }

    private func checkRestore(of id: FlagID, _ call: Call, _ answer: Answer) {
        guard
            let wanted = UInt64(call.body["revision"].text).flatMap({
                self.journal.versions[Revision($0)]
            }),
            let flag = self.after.flag(id), flag.createdRevision == wanted.createdRevision
        else { return }
        let missed = flag.definition.changes(since: wanted.definition).inOrder.filter {
            !answer.mentions($0.rawValue)
        }
        self.expect(
            missed.isEmpty,
            .restore,
            "\(id) differs from the restored revision in \(missed.map(\.rawValue)), without a warning"
        )
    }
}
