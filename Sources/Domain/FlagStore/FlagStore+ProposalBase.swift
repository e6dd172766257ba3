package import BanderaReleases
internal import Flags

/// Whether what a proposal changes is still as it was.
extension FlagStore {
    /// The proposal as it is shown: whether it can still be approved.
    package func current(_ proposal: Proposal) -> Proposal {
        var current = self.recounted(proposal)
        if proposal.state == .open, self.change(since: proposal) != nil {
            current.state = .outdated
        }
        return current
    }

    /// The change of a proposal's subject, or of a segment that it uses, since it was made, such as
    /// `flag new_checkout was changed`; `nil` if nothing has.
    func change(since proposal: Proposal) -> Phrase? {
        if let stored = self.changeSet(of: proposal) { return stored.set.conflict?.phrase }
        let environment = proposal.environment
        let now: Revision?
        var segments = proposal.flag?.targeting.segmentKeys ?? proposal.segment?.segmentKeys ?? []
        let kind: Phrase
        switch proposal.kind {
        case "segment":
            (now, kind) = (self.segment(environment, proposal.subject)?.revision, .segment)
        case "environment":
            (now, kind) = (self.states[environment]?.environment.revision, .environment)
        default:
            let flag = self.flag(environment, FlagKey(proposal.subject))?.flag
            (now, kind) = (flag?.revision, .flag)
            if proposal.plan != nil { segments = flag?.targeting.segmentKeys ?? [] }
        }
        if (now ?? .zero) != proposal.basedOn {
            return .wasChanged(kind(proposal.subject))
        }
        // Edits of its own list are merged.
        if self.rules.mergesWaitingChanges, let parts = proposal.segment?.partKeys {
            segments.removeAll(where: parts.contains)
        }
        var reached = Set(segments)
        // Ends: nothing is followed twice.
        while let key = segments.popLast() {
            guard let segment = self.segment(environment, key) else {
                return .segmentRemoved(key)
            }
            if segment.revision > proposal.id, !self.guardsEdits(of: key, in: environment) {
                let name = self.rules.mergesWaitingChanges ? segment.definition.wholeKey : key
                return .wasChanged(Phrase.segment(name))
            }
            for next in segment.definition.segmentKeys where reached.insert(next).inserted {
                segments.append(next)
            }
        }
        return nil
    }

    /// Whether each edit of a segment needs the permission and the approvals of a release, so that a proposal need not vouch for its members.
    func guardsEdits(of segment: String, in environment: EnvironmentID) -> Bool {
        self.rules.mergesWaitingChanges && self.isServed(segment: segment, in: environment)
    }
}
