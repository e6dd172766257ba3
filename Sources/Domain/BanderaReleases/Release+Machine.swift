package import Flags

/// Each of these gives what is to be done to the flag, or throws and leaves the release as it was.
extension Release {
    /// Begins a plan, which has at least one step.
    ///
    /// `evaluations` are those of the flag that were reported so far.
    package static func start(
        _ plan: ReleasePlan,
        of flag: FlagKey,
        in environment: EnvironmentID,
        revision: Revision,
        by actor: String,
        with token: String = "",
        at now: Timestamp,
        evaluations: UInt64
    ) -> (release: Release, effect: StepEffect) {
        precondition(!plan.steps.isEmpty, "a release of \(flag) without a step")
        let release = Release(
            id: revision,
            environment: environment,
            flag: flag,
            plan: plan,
            state: .running,
            step: 0,
            stepStartedAt: now,
            evaluationsBefore: evaluations,
            startedBy: actor,
            startedAt: now,
            revision: revision,
            startedWith: token
        )
        return (release, StepEffect(plan.steps[0], of: plan))
    }

    /// Begins the step after `step`, whose gate is open, or ends with the last one.
    ///
    /// Further steps are folded into it as long as a hold is all that they wait for and it would be
    /// over by now, had each step begun when the hold before it ended: a leader that was away makes
    /// up for it with one change.
    package mutating func advance(
        from step: UInt32,
        at now: Timestamp,
        evaluations: UInt64,
        revision: Revision
    ) throws(ReleasesError) -> StepEffect {
        try self.check(step: step)
        guard self.state == .running else { throw self.wrongState(.toAdvance, resumable: true) }
        let gate = self.gate(evaluations: evaluations)
        guard gate.isOpen(at: now) else {
            throw ReleasesError(
                .notDue,
                "step \(self.number) of the release of \(self.flag) waits for "
                    + gate.description(at: now)
            )
        }
        return self.proceed(at: now, evaluations: evaluations, revision: revision)
    }

    /// Does what somebody says, who saw it at `step`.
    ///
    /// `identities` say who is behind an actor: two principals of one person are one where nobody may do a
    /// thing alone.
    package mutating func control(
        _ action: ReleaseAction,
        step: UInt32,
        by actor: String,
        with token: String = "",
        at now: Timestamp,
        evaluations: UInt64,
        revision: Revision,
        identities: some Identities = PlainNames()
    ) throws(ReleasesError) -> StepEffect {
        try self.check(step: step)
        let principal = Principal(actor: actor, token: token)
        switch action {
        case .approve: try self.approve(by: principal, at: now, identities)
        case .pause:
            guard self.state == .running else { throw self.wrongState(.toPause, resumable: true) }
            self.pause(at: now, revision: revision)
        case .resume:
            guard self.state == .paused else { throw self.wrongState(.toResume, resumable: false) }
            let paused = max(0, now.milliseconds(since: self.pausedAt ?? now))
            self.stepStartedAt = self.stepStartedAt.advanced(by: paused)
            self.state = .running
            self.pausedAt = nil
        case .skip:
            guard self.state == .running else { throw self.wrongState(.toSkip, resumable: true) }
            try self.checkSkip(by: principal, evaluations: evaluations, identities)
            return self.begin(
                Int(self.step) + 1,
                startedAt: now,
                at: now,
                evaluations: evaluations,
                revision: revision
            )
        case .abort:
            guard self.isUnfinished else { throw self.wrongState(.toAbort, resumable: false) }
            self.finish(.aborted, at: now)
        }
        self.revision = revision
        return .none
    }

    /// Replaces the guardrails, and begins the hold again, so that they get a whole step of data.
    package mutating func replaceGuardrails(
        with guardrails: [Guardrail],
        requireProof: Bool,
        at now: Timestamp,
        revision: Revision
    ) {
        (self.plan.guardrails, self.plan.requireProof) = (guardrails, requireProof)
        self.stepStartedAt = now
        if self.pausedAt != nil { self.pausedAt = now }
        self.revision = revision
    }

    /// Stops its clock; does nothing when it does not run.
    package mutating func pause(at now: Timestamp, revision: Revision) {
        guard self.state == .running else { return }
        self.state = .paused
        self.pausedAt = now
        self.revision = revision
    }

    /// Ends it for a reason that is not its own: its flag was rolled back, or is gone.
    ///
    /// Does nothing when it has ended before.
    package mutating func end(_ state: State, at now: Timestamp, revision: Revision) {
        guard self.isUnfinished else { return }
        self.finish(state, at: now)
        self.revision = revision
    }
}

extension Release {
    /// The step that it is at as people count, from 1.
    package var number: Phrase { .position(UInt64(self.step) + 1, self.plan.steps.count) }

    private func check(step: UInt32) throws(ReleasesError) {
        guard self.isUnfinished else { throw self.wrongState(.toChange, resumable: false) }
        guard step == self.step else {
            throw ReleasesError(.wrongStep, .wrongStep(self.flag, self.number, UInt64(step) + 1))
        }
    }

    private func wrongState(_ verb: Phrase, resumable: Bool) -> ReleasesError {
        let state: Phrase =
            switch self.state {
            case .running: .running
            case .paused: .paused
            case .completed: .completed
            case .aborted: .aborted
            case .rolledBack: .rolledBack
            }
        let problem = Phrase.wrongReleaseState(self.flag, state, verb)
        return ReleasesError(
            .wrongState,
            resumable && self.state == .paused ? .resumeFirst(problem) : problem
        )
    }

    private mutating func approve(
        by principal: Principal,
        at now: Timestamp,
        _ identities: some Identities
    ) throws(ReleasesError) {
        if !self.isStepManual {
            try identities.demandAnother(
                than: self.starter,
                for: principal,
                who: .startedRelease(self.flag),
                to: .toApprove
            )
        }
        try self.checkApprovesOnce(principal, identities)
        guard self.gate(evaluations: self.evaluationsBefore).approvalsMissing > 0 else {
            throw ReleasesError(.approvedAlready, .enoughApprovals(self.number, self.flag))
        }
        self.approvals.append(
            Approval(step: self.step, actor: principal.actor, time: now, token: principal.token)
        )
    }

    /// To skip a step is to approve it, too: it stands for one approval and for no more.
    private func checkSkip(
        by principal: Principal,
        evaluations: UInt64,
        _ identities: some Identities
    ) throws(ReleasesError) {
        let missing = self.gate(evaluations: evaluations).approvalsMissing
        guard missing > 0, !self.isStepManual else { return }
        try identities.demandAnother(
            than: self.starter,
            for: principal,
            who: .startedRelease(self.flag),
            to: .approveOrSkip(self.number)
        )
        try self.checkApprovesOnce(principal, identities)
        guard missing == 1 else {
            throw ReleasesError(
                .approvalsMissing,
                .approvalsMissing(self.number, self.flag, missing)
            )
        }
    }

    private func checkApprovesOnce(
        _ principal: Principal,
        _ identities: some Identities
    ) throws(ReleasesError) {
        for approval in self.approvals
        where approval.step == self.step && identities.canBeOne(approval.principal, principal) {
            throw ReleasesError(
                .approvedAlready,
                .stepApprovedBefore(identities.naming(principal), self.number, self.flag)
            )
        }
    }

    /// Begins steps until one has something to wait for, or all have been begun.
    private mutating func proceed(
        at now: Timestamp,
        evaluations: UInt64,
        revision: Revision
    ) -> StepEffect {
        var effect = StepEffect.none
        repeat {
            let startsAt = self.currentStep.flatMap { step -> Timestamp? in
                // When people, evaluations or working hours opened a gate is not known: it is now.
                guard step.approvalsNeeded == 0, step.evaluationsMin == 0, !self.isGuarded,
                    self.plan.hours.isEmpty
                else {
                    return nil
                }
                return self.gate(evaluations: evaluations).holdsUntil
            }
            let step = self.begin(
                Int(self.step) + 1,
                startedAt: startsAt ?? now,
                at: now,
                evaluations: evaluations,
                revision: revision
            )
            effect.append(step)
        } while !self.isGuarded && self.isDue(now: now, evaluations: evaluations)
        return effect
    }

    /// Begins step `next`, or ends when there is none.
    private mutating func begin(
        _ next: Int,
        startedAt: Timestamp,
        at now: Timestamp,
        evaluations: UInt64,
        revision: Revision
    ) -> StepEffect {
        self.revision = revision
        guard next < self.plan.steps.count else {
            self.finish(.completed, at: now)
            return .none
        }
        self.step = UInt32(next)
        self.stepStartedAt = startedAt
        self.evaluationsBefore = evaluations
        return StepEffect(self.plan.steps[next], of: self.plan)
    }

    private mutating func finish(_ state: State, at now: Timestamp) {
        self.state = state
        self.pausedAt = nil
        self.finishedAt = now
    }
}
