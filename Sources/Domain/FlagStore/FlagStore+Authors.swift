package import BanderaReleases
package import Flags

/// The rights with which a proposed or scheduled change runs: those that its author has then.
extension FlagStore {
    /// The origin of a change that waits.
    struct Author {
        let actor: String
        let token: String
        let organization: String
        let time: Timestamp
        let revision: Revision

        init(of set: ChangeSet) {
            self.actor = set.author
            self.token = set.authorToken
            self.organization = set.organization
            self.time = set.createdAt
            self.revision = set.id
        }

        init(of proposal: Proposal) {
            self.actor = proposal.proposedBy
            self.token = proposal.proposedWith
            self.organization = proposal.environment.organization
            self.time = proposal.proposedAt
            self.revision = proposal.id
        }
    }

    /// Whether a waiting change may answer a repeated request: not if its credentials were revoked.
    func canStandIn(_ author: Author) -> Bool {
        !self.rules.checksProposalAuthors || self.authority(of: author) != nil
    }

    /// The stamp with which a set runs later.
    package func authorStamp(
        of set: ChangeSet,
        reason: String,
        _ stamp: CommandStamp
    ) throws(Refusal) -> CommandStamp {
        let author = Author(of: set)
        guard let authority = self.authority(of: author) else {
            throw Refusal(code: .illegalTransition, message: .authorLostRight(set.author))
        }
        return Self.stamp(of: author, authority, reason: reason, stamp)
    }

    /// The stamp with which the proposal of a single change is applied.
    package func authorStamp(
        of proposal: Proposal,
        reason: String,
        _ stamp: CommandStamp
    ) throws(Refusal) -> CommandStamp {
        let author = Author(of: proposal)
        // Nodes of earlier releases use the platform's rights, and all nodes must get the same result.
        let authority =
            self.rules.checksProposalAuthors ? self.authority(of: author) : .platform
        guard let authority,
            self.authority(of: author.actor).permits(.release, in: proposal.environment)
        else { throw Refusal(code: .illegalTransition, message: .proposerLostRight(author.actor)) }
        var own = Self.stamp(of: author, authority, reason: reason, stamp)
        own.basedOn = proposal.basedOn
        return own
    }

    /// A person's token may expire meanwhile, but its limits hold, and revoking it stops the change.
    private func authority(of author: Author) -> Authority? {
        var authority: Authority? = self.authority(of: author.actor)
        if ActorID.isMember(author.actor), !author.token.isEmpty,
            !SignIn.ownCredentials.contains(author.token)
        {
            authority = self.tokens[author.organization, author.token].flatMap { token in
                // The ID of a forgotten token can be given to another member.
                let isOwn =
                    author.actor
                    == ActorID.member(organization: token.organization, name: token.member).name
                guard isOwn || !self.rules.checksProposalAuthors else { return nil }
                return self.authority(of: token, now: author.time)
            }
        }
        let isRevoked = self.cluster.revocations.contains {
            $0.certificates == .holder(author.actor) && $0.revision > author.revision
        }
        return authority?.permits(.openSession) == true && !isRevoked ? authority : nil
    }

    private static func stamp(
        of author: Author,
        _ authority: Authority,
        reason: String,
        _ stamp: CommandStamp
    ) -> CommandStamp {
        var own = CommandStamp(
            revision: stamp.revision,
            time: stamp.time,
            actor: author.actor,
            authority: authority,
            reason: reason
        )
        own.reserved = stamp.reserved
        if ActorID.isMember(author.actor) { own.memberToken = author.token }
        return own
    }
}
