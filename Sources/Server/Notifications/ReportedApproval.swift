internal import Advice
internal import BanderaChecksum
internal import BanderaReleases
internal import FlagStore
package import Flags

/// A request for approval or its decision, for a proposal or for a step of a release.
package struct ReportedApproval: Hashable, Sendable {
    /// The ways in which a request ends.
    enum Decision: String, Sendable {
        case approved, rejected, withdrawn, cancelled
    }

    /// The environment; of several, the first in the scope of the channel.
    package let environment: EnvironmentID
    /// The ID of the proposal or the release.
    let id: Revision
    /// The number of the release's step, from 1; `nil` for a proposal.
    private(set) var step: UInt64?
    /// The kind and the key of the object, as a proposal has them.
    let kind: String
    let subject: String
    let flags: [String]
    let author: String
    /// `nil` for a request.
    private(set) var decision: Decision?

    /// The ID of the proposal; `nil` for a step.
    package var proposal: Revision? { self.step == nil ? self.id : nil }

    /// `nil` unless the row opens or ends a proposal for one of the selected environments.
    init?(proposal row: HistoryLink, in store: FlagStore, selects: (EnvironmentID) -> Bool) {
        guard let proposal = try? Proposal(document: JSONReader.value(row.after)),
            let environment = store.places(of: proposal).first(where: selects)
        else { return nil }
        self.environment = environment
        self.id = proposal.id
        self.kind = proposal.kind
        self.subject = proposal.subject
        self.author = proposal.proposedBy
        if proposal.kind == ChangeSet.kind {
            // The set does not say to which environment a flag belongs.
            let set = store.changeSet(of: proposal)?.set
            self.flags = set?.places.allSatisfy(selects) == true ? set?.flags ?? [] : []
        } else {
            self.flags =
                ["segment", "environment"].contains(proposal.kind) ? [] : [proposal.subject]
        }
        switch HistoryAction(rawValue: row.action) {
        case .create: break
        case .complete: self.decision = .approved
        case .revoke where Principal(proposal.finishedBy).isCluster: self.decision = .cancelled
        case .revoke where Phrase(stored: row.reason, among: [.replacedBy]).id != nil:
            self.decision = .cancelled
        case .revoke: self.decision = proposal.finishedBy == self.author ? .withdrawn : .rejected
        default: return nil
        }
    }

    /// `nil` unless the row begins or ends a step's wait for approvals.
    init?(release row: HistoryLink) {
        guard let release = try? Release(document: JSONReader.value(row.after)) else { return nil }
        self.environment = release.environment
        self.id = release.id
        self.step = UInt64(release.step) + 1
        self.kind = row.kind
        self.subject = release.flag.rawValue
        self.flags = [release.flag.rawValue]
        self.author = release.startedBy
        switch (HistoryAction(rawValue: row.action), release.lacksApprovals) {
        case (.releaseStart, true), (.releaseStep, true), (.releaseSkip, true): break
        // The cluster has removed an approval that no longer counts.
        case (.update, true) where Principal(row.actor).isCluster: break
        case (.releaseAbort, true), (.rollback, true): self.decision = .cancelled
        // Skipping a step stands for its last approval.
        case (.releaseApprove, false), (.releaseComplete, true): self.decision = .approved
        case (.releaseSkip, false) where release.step > 0:
            var before = release
            before.step -= 1
            guard before.lacksApprovals else { return nil }
            self.step = UInt64(release.step)
            self.decision = .approved
        default: return nil
        }
    }

    /// Its members in the `data` of a webhook.
    var document: Value {
        .document([
            self.step == nil ? "proposal" : "release": .whole(self.id.rawValue),
            "step": self.step.map { .whole($0) } ?? .null,
            "kind": .string(self.kind), "subject": .string(self.subject),
            "flags": .texts(self.flags), "requested_by": .text(self.author),
            "decision": .text(self.decision?.rawValue ?? ""),
        ])
    }

    /// The title of its message.
    var title: Phrase {
        let object: Phrase =
            self.step.map { .stepToApprove($0, self.subject) }
            ?? .proposalToApprove(self.id, self.proposed)
        let heading: Phrase =
            switch self.decision {
            case nil: .approvalRequested
            case .approved: .requestApproved
            case .rejected: .requestRejected
            case .withdrawn: .requestWithdrawn
            case .cancelled: .requestCancelled
            }
        return .approvalTitle(heading, object, self.environment)
    }

    private var proposed: Phrase {
        switch self.kind {
        case ChangeSet.kind: .proposedSet
        case "segment": ChangedObject(.segment, self.subject).phrase
        case "environment": .proposedSettings
        case "release": .proposedRelease(self.subject)
        case "experiment": .proposedExperiment(self.subject)
        default: ChangedObject(.flag, self.subject).phrase
        }
    }
}

extension Release {
    fileprivate var lacksApprovals: Bool { self.gate(evaluations: 0).approvalsMissing > 0 }
}
