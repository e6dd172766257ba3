internal import BanderaReleases
internal import FlagStore
internal import Flags

/// Promise 2: nothing served changes without the right and the approvals that hold at that moment.
extension Turn {
    func checkRights() {
        for release in self.advanced { self.checkApprovals(of: release) }
        let ran = self.ran
        for id in self.changed {
            if let call = self.done, ran.isEmpty {
                self.checkRights(of: call, over: id)
            } else if self.call != nil || !self.hasTimedCause(id) {
                let causes = ran.filter {
                    self.before.changeSet($0.id)?.environments.contains(id.name) ?? true
                }
                self.expect(!causes.isEmpty, .unexplained, "\(id) changed by itself")
                // Of several, any one can be the cause, and can have changed the rule for the others.
                if ran.count == 1, let cause = causes.first {
                    self.checkRights(of: cause.request, over: id)
                }
            }
        }
        if let call = self.done, call.operation == .changeGuardrails, let id = call.flag,
            ran.isEmpty,
            self.before.flag(id)?.phase != self.after.flag(id)?.phase, self.advanced.isEmpty
        {
            self.checkRights(of: call, over: id)
        }
        let authors = ran.isEmpty ? [self.call?.token ?? ""] : ran.map(\.request.call.token)
        for id in self.edited
        where !authors.contains(where: { self.roster.may($0, .lock, in: id.name) }) {
            self.expect(
                self.locks(of: id, in: self.before) == self.locks(of: id, in: self.after),
                .lock,
                "\(authors) changed a locked value of \(id)"
            )
        }
    }

    private func checkRights(of call: Call, over id: FlagID) {
        self.expect(
            self.roster.may(call.token, .release, in: id.name),
            .role,
            "\(call.token) changed the values of \(id)"
        )
        let isFree =
            switch call.operation {
            case .emergencyRollback: true
            case .controlRelease: call.name != "skip"
            case .removeEnvironment: call.token == Roster.operatorID
            default: false
            }
        self.expect(
            isFree || self.before.store.approvals(of: id.environment) == 0,
            .approval,
            "\(call.token) alone changed the values of \(id)"
        )
    }

    private func checkRights(of request: Journal.Request, over id: FlagID) {
        let author = request.call.token
        self.expect(
            self.roster.mayRelease(by: request.call, in: id.name),
            .role,
            "step \(request.step) changed \(id), which \(author) may not do now"
        )
        let needed = max(
            self.before.store.approvals(of: id.environment),
            request.call.isProposal ? 1 : 0
        )
        let given = self.roster.approvals(request.approvers, of: author, in: id.name)
        let others = request.approvers.map(self.roster.person).filter {
            $0 != self.roster.person(author)
        }
        self.expect(
            !request.call.isProposal || !others.isEmpty,
            .approval,
            "nobody but its author approved step \(request.step)"
        )
        self.expect(
            given >= needed,
            .lapsedApproval,
            "step \(request.step) changed \(id) with \(given) of \(needed) approvals"
        )
    }

    private func checkApprovals(of release: Release) {
        if let start = self.journal.releases[release.id], self.done?.name != "skip",
            self.done?.name != "resume"
        {
            self.expect(
                self.roster.mayRelease(by: start.call, in: release.environment.environment),
                .role,
                "the release of \(release.flag) went on, which \(start.call.token) may not do now"
            )
            let given = self.roster.approvals(
                start.approvers,
                of: start.call.token,
                in: release.environment.environment
            )
            self.expect(
                given >= self.before.store.approvals(of: release.environment),
                .lapsedApproval,
                "the release of \(release.flag) went on with \(given) approvals of its start"
            )
        }
        var approvers = self.journal.stepApprovers[release.id]?[release.step] ?? []
        if self.approvedRelease?.id == release.id, let call = self.call {
            approvers.append(call.token)
        }
        let given = self.roster.approvals(approvers, of: "", in: release.environment.environment)
        let needed = release.currentStep?.approvalsNeeded ?? 0
        self.expect(
            given >= needed,
            .lapsedApproval,
            "the release of \(release.flag) went on with \(given) of \(needed) approvals"
        )
    }

    /// Whether a date has passed or a release has gone on, in the flag or in its prerequisite.
    func hasTimedCause(_ id: FlagID) -> Bool {
        [id, FlagID(name: id.name, key: "pay")].compactMap(self.before.flag).contains { flag in
            [flag.start, flag.end].contains {
                $0.map((self.before.now...self.after.now).contains) == true
            }
                || self.advanced.contains { $0.id == flag.release }
        }
    }

    /// The locked values, by subject.
    private func locks(of id: FlagID, in observation: Observation) -> [String: Value?] {
        let flag = observation.flag(id)
        let locks = flag?.targeting.overrides.filter(\.isLocked) ?? []
        return Dictionary(
            uniqueKeysWithValues: locks.map {
                ($0.subject, flag?.variation(named: $0.variation)?.value)
            }
        )
    }
}
