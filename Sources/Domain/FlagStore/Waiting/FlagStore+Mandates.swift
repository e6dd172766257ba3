package import BanderaReleases
package import Flags

/// Everything that has waited runs with the permissions that its author and its reviewers have at that moment.
extension FlagStore {

    /// The stamp with which a waiting change runs; throws if its author or its approvals are no longer valid.
    ///
    /// Locks and other permissions are checked against this stamp, as in a direct change.
    package func stamp(
        under mandate: Mandate,
        reason: String = "",
        _ stamp: CommandStamp
    ) throws(Refusal) -> CommandStamp {
        let author = mandate.author
        guard let authority = self.authority(under: mandate) else {
            let advice: Phrase =
                self.rules.checksMandates ? .proposalNeedsAuthor : .proposerLostRight
            let message = mandate.kind == .proposal ? advice : .authorLostRight
            throw Refusal(code: .illegalTransition, message: message(author.actor))
        }
        let needed =
            mandate.isReviewed
            ? self.approvalsNeeded(in: mandate.places) : self.approvals(of: mandate.places[0])
        if let given = mandate.approvals?.count(where: { self.isValid($0, in: mandate.places) }),
            given < needed
        {
            throw Refusal(code: .illegalTransition, message: .approvalsLapsed(given, needed))
        }
        var own = CommandStamp(
            revision: stamp.revision,
            time: stamp.time,
            actor: author.actor,
            authority: authority,
            reason: reason
        )
        own.reserved = stamp.reserved
        own.isApproved = mandate.isReviewed
        own.approvals = mandate.approvals ?? []
        if ActorID.isMember(author.actor) { own.memberToken = author.token }
        return own
    }

    /// The mandate of a proposal, or of its change set.
    func mandate(of proposal: Proposal) -> Mandate {
        self.changeSet(of: proposal).map { Mandate(of: $0.set) } ?? Mandate(of: proposal)
    }

    /// The permissions of a caller within a change that others must approve.
    package func proposing(as authority: Authority) -> Authority {
        self.rules.letsDevelopersPropose ? authority.proposing : authority
    }

    /// The stamp with those permissions, if it proposes.
    package func proposing(with stamp: CommandStamp) -> CommandStamp {
        var stamp = stamp
        if stamp.isProposal { stamp.authority = self.proposing(as: stamp.authority) }
        return stamp
    }

    /// Whether a waiting change may answer a repeated request: not if its credentials were revoked.
    func canStandIn(_ mandate: Mandate) -> Bool {
        !self.rules.checksProposalAuthors || self.authority(under: mandate) != nil
    }

    /// The number of approvals that a proposal needs: that of its strictest environment.
    package func approvalsNeeded(in places: [EnvironmentID]) -> Int {
        places.reduce(1) { max($0, self.approvals(of: $1)) }
    }

    /// Whether an approval still counts.
    package func isValid(_ approval: Release.Approval, in places: [EnvironmentID]) -> Bool {
        let signature = Mandate.Signature(
            actor: approval.actor,
            token: approval.token,
            time: approval.time
        )
        let authority =
            self.rules.checksMandates
            ? self.authority(of: signature, outlastsToken: true)
            : self.authority(of: approval.actor)
        return places.allSatisfy { authority?.permits(.release, in: $0) == true }
    }

    /// The permissions with which the author would make the change; `nil` if they may not.
    func authority(under mandate: Mandate) -> Authority? {
        let home = mandate.places[0]
        if mandate.kind == .proposal, !self.rules.checksProposalAuthors {
            return self.authority(of: mandate.author.actor).permits(.release, in: home)
                ? .platform : nil
        }
        // Pipelines start releases of several days with tokens that last an hour.
        let isRelease = mandate.kind == .release
        guard let own = self.authority(of: mandate.author, outlastsToken: isRelease) else {
            return nil
        }
        let authority = mandate.isReviewed ? self.proposing(as: own) : own
        return !isRelease || authority.permits(.release, in: home) ? authority : nil
    }

    /// A person's token may expire meanwhile, but its limits hold, and revoking it ends the signature.
    ///
    /// - Parameter outlastsToken: whether a token without a member may expire too.
    private func authority(of signature: Mandate.Signature, outlastsToken: Bool) -> Authority? {
        var authority: Authority? = self.authority(of: signature.actor)
        switch ActorID(signature.actor) {
        case .member(let organization, let name)
        where !signature.token.isEmpty && !SignIn.ownCredentials.contains(signature.token):
            authority = self.tokens[organization, signature.token].flatMap { token in
                // The ID of a forgotten token can be given to another member.
                guard token.member == name || !self.rules.checksProposalAuthors else { return nil }
                return self.authority(of: token, now: signature.time)
            }
        case .token(let organization, let id) where outlastsToken:
            authority = self.tokens[organization, id].flatMap {
                self.authority(of: $0, now: signature.time)
            }
        default: break
        }
        let isRevoked = self.cluster.revocations.contains { revocation in
            revocation.certificates == .holder(signature.actor)
                && signature.revision.map { revocation.revision > $0 }
                    ?? (revocation.revokedAt > signature.time)
        }
        return authority?.permits(.openSession) == true && !isRevoked ? authority : nil
    }
}
