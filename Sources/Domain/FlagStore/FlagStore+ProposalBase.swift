package import BanderaReleases
internal import Flags
internal import HashTreeCollections

/// Whether what a proposal changes is still as it was.
extension FlagStore {
    /// The proposal as it is shown: whether it can still be approved.
    package func current(_ proposal: Proposal) -> Proposal {
        var current = proposal
        if proposal.state == .open, self.change(since: proposal) != nil {
            current.state = .outdated
        }
        return current
    }

    /// What has changed since a proposal was made, of what it changes and of the segments that this uses, such as
    /// `flag new_checkout was changed`; `nil` if nothing has.
    func change(since proposal: Proposal) -> String? {
        let environment = proposal.environment
        let now: Revision?
        var segments = proposal.flag?.targeting.segmentKeys ?? proposal.segment?.segmentKeys ?? []
        var kind = proposal.kind
        switch kind {
        case "segment": now = self.segment(environment, proposal.subject)?.revision
        case "environment": now = self.states[environment]?.environment.revision
        default:
            let flag = self.flag(environment, FlagKey(proposal.subject))?.flag
            (now, kind) = (flag?.revision, "flag")
            if proposal.plan != nil { segments = flag?.targeting.segmentKeys ?? [] }
        }
        if (now ?? .zero) != proposal.basedOn {
            return "\(kind) \(proposal.subject) was changed"
        }
        var reached = Set(segments)
        // Ends: nothing is followed twice.
        while let key = segments.popLast() {
            guard let segment = self.segment(environment, key) else {
                return "segment \(key) was removed"
            }
            if segment.revision > proposal.id { return "segment \(key) was changed" }
            for next in segment.definition.segmentKeys where reached.insert(next).inserted {
                segments.append(next)
            }
        }
        return nil
    }
}
