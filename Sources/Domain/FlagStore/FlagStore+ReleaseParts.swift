package import BanderaReleases
internal import BanderaUsage
package import Flags

extension FlagStore: Identities {
    /// How many evaluations of a flag were ever reported.
    func evaluations(of key: FlagKey, in environment: EnvironmentID) -> UInt64 {
        self.states[environment]?.totals[key]?.evaluations ?? 0
    }

    /// Who acts in an actor's name, as far as that is known.
    ///
    /// Whoever created a token that is no member's acts in the token's name. A member's tokens all
    /// act in the member's name already.
    ///
    /// What cannot be known: whether a member and the holder of a certificate are one person. A token
    /// that was forgotten stands for itself.
    package func person(behind actor: String) -> String {
        var person = actor
        // A token may have been created with a token; a cycle would need one older than itself.
        for _ in 0..<FlagStoreLimits.actorChainMax {
            guard let token = self.token(named: person), token.member.isEmpty,
                !token.createdBy.isEmpty
            else { break }
            person = token.createdBy
        }
        guard self.rules.knowsReturningMembers, case .member(let owner, let name) = ActorID(person),
            let member = self.member(named: name, of: owner)
        else { return person }
        return ActorID.member(organization: owner, name: member.name).name
    }

    /// Who created the token that a principal showed, who created a token of that member, and so on: each may hold the
    /// secrets that follow.
    ///
    /// Operators count only for tokens that they created themselves: the first one of each organization is theirs.
    package func makers(of principal: Principal) -> Set<String> {
        guard self.rules.followsTokenCreators else { return [] }
        let actor = ActorID(principal.actor)
        let id: String
        switch actor {
        case .token(_, let own): id = own
        case .member, .sdk: id = principal.token
        default: return []
        }
        guard !id.isEmpty, let token = self.tokens[actor.organization, id], !token.createdBy.isEmpty
        else {
            return []
        }
        var makers: Set<String> = [self.person(behind: token.createdBy)]
        var open = Array(makers)
        let tokens = self.tokens.all(of: actor.organization)
        // Ends: nobody is followed twice.
        while let member = open.popLast() {
            for token in tokens
            where ActorID.member(organization: actor.organization, name: token.member).name
                == member
            {
                let maker = self.person(behind: token.createdBy)
                if ActorID.isMember(maker), makers.insert(maker).inserted { open.append(maker) }
            }
        }
        makers.remove(principal.actor)
        return makers
    }

    /// The token that an actor of this name uses.
    private func token(named actor: String) -> AccessToken? {
        guard case .token(let organization, let id) = ActorID(actor) else { return nil }
        return self.tokens[organization, id]
    }

    package func release(_ id: Revision, of organization: String) -> Release? {
        self.tenants[organization]?.releases[id]?.release
    }

    /// The release that a flag is under.
    func runningRelease(
        of key: FlagKey,
        in environment: EnvironmentID
    ) throws(Refusal) -> Release {
        guard let flag = self.flag(environment, key)?.flag,
            let id = flag.release, let release = self.release(id, of: environment.organization)
        else {
            // Nodes of earlier releases must store the same text.
            if self.rules.hasLevel3Refusals,
                let last = self.releases(in: environment, flag: key)?.first,
                last.state == .rolledBack
            {
                throw Refusal(code: .notFound, message: .releaseRolledBack(last.id, key))
            }
            throw Refusal(code: .notFound, message: .noRunningRelease(key, environment))
        }
        return release
    }

    /// Stores a release and puts it on the agenda; gives the ended one that had to go for it.
    mutating func store(_ release: Release) -> Revision? {
        let organization = release.environment.organization
        let previous = self.tenants[organization]?.releases[release.id]
        let due = release.nextDue(
            evaluations: self.evaluations(of: release.flag, in: release.environment)
        )
        self.agenda.move(
            .release,
            of: release.flag,
            in: release.environment,
            from: previous?.due,
            to: due
        )
        let stored = StoredRelease(release: release, due: due)
        self.tenants[organization]?.releases.set(stored, for: release.id)
        guard !release.isUnfinished else { return nil }
        return self.tenants[organization]?.releases.end(
            release.id,
            keeping: self.limits.endedReleasesMax
        )
    }
}

extension Flag {
    /// A flag is released to those who are asked for it: it must be switched on.
    func checkServing() throws(Refusal) {
        guard !self.isServing else { return }
        let state = self.status == .active ? .notEnabled : self.status.phrase
        throw Refusal(code: .illegalTransition, message: .releaseNeedsServing(self.key, state))
    }

    /// Refuses a change of what the release decides; to take the flag away is always possible.
    func checkRelease(_ release: Revision, since before: Flag) throws(Refusal) {
        guard self.status != .rolledBack else { return }
        let isFinal = self.status != before.status && self.status == .completed
        guard
            self.rollout != before.rollout || self.audience != before.audience
                || self.targeting.weights != before.targeting.weights
                || !self.targeting.hasHashings(of: before.targeting) || isFinal
        else { return }
        throw .releaseRuns(release, self.key)
    }
}

extension Release {
    /// Refuses what would make of `flag`, which it is the release of, something that the steps to
    /// come cannot be made for.
    func checkRest(of flag: Flag, at time: Timestamp, movesGroups: Bool) throws(Refusal) {
        let begun = Int(self.step) + 1
        guard self.isUnfinished, begun < self.plan.steps.count else { return }
        let rest = ReleasePlan(steps: Array(self.plan.steps[begun...]))
        do throws(Refusal) {
            try rest.checkSteps(of: flag, at: time, movesGroups: movesGroups)
        } catch {
            throw Refusal(
                code: error.code,
                message: "release \(self.id) of flag \(flag.key) could not go on: \(error.message)"
            )
        }
    }
}

extension ReleasePlan {
    /// Refuses a plan that would make of `flag` what it may not be.
    func checkSteps(of flag: Flag, at time: Timestamp, movesGroups: Bool) throws(Refusal) {
        // Only the flag's own audience counts, at every format level.
        var plain = flag
        plain.targeting.rules = []
        for preview in self.preview(from: plain, startingAt: time) {
            var patch = FlagPatch()
            patch.plans = preview.audience.plans
            patch.roles = preview.audience.roles
            patch.companies = preview.audience.companies
            patch.regions = preview.audience.regions
            try Refusal.checking { () throws(FlagsError) in _ = try patch.applied(to: flag) }
        }
        var last = flag
        guard
            !movesGroups
                || self.steps.allSatisfy({
                    StepEffect($0, of: self).apply(to: &last, movesGroups: true)
                })
        else {
            throw Refusal(code: .limitExceeded, message: .tooManyPercentages(flag.key))
        }
    }
}

extension Refusal {
    static func releaseRuns(_ release: Revision, _ key: FlagKey) -> Refusal {
        Refusal(code: .illegalTransition, message: .releaseRuns(release, key))
    }

    /// Runs a release and words its error as a refusal.
    static func releasing<Result>(
        _ body: () throws(ReleasesError) -> Result
    ) throws(Refusal) -> Result {
        do {
            return try body()
        } catch {
            let code: Code =
                switch error.code {
                case .wrongStep: .stale
                case .ownApproval: .permissionDenied
                case .wrongState, .approvedAlready, .approvalsMissing, .notDue: .illegalTransition
                }
            throw Refusal(code: code, message: error.phrase)
        }
    }
}

extension Targeting {
    /// Whether the rollout and the weights have the same hashings as in `other`.
    func hasHashings(of other: Targeting) -> Bool {
        self.hashing == other.hashing && self.weightsHashing == other.weightsHashing
    }
}
