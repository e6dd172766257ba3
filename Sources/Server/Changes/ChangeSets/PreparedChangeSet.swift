internal import Advice
package import BanderaClientProtocol
internal import BanderaCrypto
package import BanderaWire
internal import Declarative
package import FlagStore
package import Flags
internal import Measurement
internal import Service

/// A planned change set, cut into the log entries that commit it.
package struct PreparedChangeSet: Sendable {
    /// The answer so far; the last one for a dry run, and if nothing changes.
    package var answer: ChangeResponse
    /// The writes whose Prometheus queries the node runs first.
    package let queried: [WriteRequest]
    let growth: Growth
    private let terms: ChangeTerms
    private var submission: ChangeSubmission
    /// The portions that are not written yet, the next one last.
    private var portions: [ChangeSetPortion] = []
    /// For each listed object, the position of the part with its last change.
    private var listedParts: [Int]
    /// Whether its entry only records a decision, which the answer does not show.
    private(set) var onlyConfirms = false

    /// Prepares a plan; refuses it if the state machine is sure to.
    package init(_ plan: ChangePlan, _ terms: ChangeTerms) throws(Status) {
        self.terms = terms
        self.growth = plan.growth(isProposal: terms.isProposal)
        self.listedParts = plan.listed(terms).map(\.part)
        self.queried = plan.writes.filter { !$0.command.queries.isEmpty }
        self.submission = ChangeSubmission(
            organization: plan.organization,
            portion: ChangeSetPortion(organization: plan.organization),
            home: plan.home?.environment ?? "",
            at: plan.at,
            source: plan.source,
            undoes: plan.undoes,
            replaces: plan.replaces,
            sourceName: plan.sourceName,
            isMergeable: plan.isMergeable,
            intent: plan.intent
        )
        self.answer = ChangeResponse(plan, terms)
        let packed = self.cut(plan.parts)
        self.answer.digest = SHA256.hex(packed)
        try Status.refusing { () throws(Refusal) in
            try FlagStore.checkSize(parts: plan.writes.count, bytes: UInt64(packed.count))
            guard terms.digest.isEmpty || terms.digest == self.answer.digest else {
                throw Refusal(code: .stale, message: .planOutdated)
            }
            if !terms.isDryRun, !terms.isProposal, let environment = plan.environmentToAsk {
                throw plan.before.approvalRefusal(in: environment)
            }
        }
        if self.portions.isEmpty, !plan.confirmation.isEmpty {
            (self.onlyConfirms, self.submission.source) = (true, ChangeSet.confirmationSource)
            _ = self.cut(plan.confirmation)
        }
        if terms.isDryRun { self.portions = [] }
    }

    /// Lists other changes than those of the plan, each with the position of its last part.
    mutating func list(_ changes: [ObjectChange], endingAt parts: [Int]) {
        self.answer.changes = changes
        self.listedParts = parts
    }

    /// Cuts parts into portions, and returns all of them packed.
    private mutating func cut(_ parts: [ChangePart]) -> [UInt8] {
        var packed: [UInt8] = []
        let arena = Arena()
        for (index, part) in parts.enumerated() {
            let bytes = WriteRequest(command: part.command, basedOn: part.basedOn).encode(
                using: arena
            )
            packed += bytes
            let hasRoom = self.portions.last.map {
                $0.parts.count < ChangeSetLimits.portionPartsMax
                    && Int($0.bytes) + bytes.count <= ChangeSetLimits.portionBytes
            }
            if hasRoom != true {
                self.portions.append(
                    ChangeSetPortion(
                        organization: self.submission.organization,
                        offset: UInt32(index)
                    )
                )
            }
            self.portions[self.portions.count - 1].parts.append(part)
            self.portions[self.portions.count - 1].bytes += UInt32(bytes.count)
        }
        self.portions.reverse()
        return packed
    }

    /// The next entry to commit; `nil` when the answer is complete.
    package var next: WriteRequest? {
        guard var portion = self.portions.last else { return nil }
        portion.id = self.answer.id
        guard self.portions.count == 1 else {
            return WriteRequest(command: .tenancy(TenancyCommand(kind: .stageChanges(portion))))
        }
        var submission = self.submission
        submission.portion = portion
        return WriteRequest(
            session: self.onlyConfirms ? .zero : self.terms.session,
            sequence: self.onlyConfirms ? 0 : self.terms.sequence,
            command: .tenancy(TenancyCommand(kind: .submitChanges(submission))),
            reason: self.terms.reason,
            isProposal: self.terms.isProposal && !self.onlyConfirms
        )
    }

    /// Whether the next entry only stages parts, so that its failure changes nothing.
    package var isStaging: Bool { self.portions.count > 1 }

    /// The write that discards what was staged, after a refusal; `nil` if nothing was.
    package var discarding: WriteRequest? {
        guard self.answer.id != .zero else { return nil }
        let kind = TenancyCommand.Kind.cancelChangeSet(self.submission.organization, self.answer.id)
        return WriteRequest(command: .tenancy(TenancyCommand(kind: kind)))
    }

    /// Notes that `next` was committed with this result; `store` has applied it.
    package mutating func committed(as result: Revision, in store: FlagStore) {
        self.portions.removeLast()
        guard self.portions.isEmpty else {
            if self.answer.id == .zero { self.answer.id = result }
            return
        }
        guard !self.onlyConfirms else {
            self.answer.id = .zero
            return
        }
        self.answer = self.pendingAnswer
        self.answer.commit(
            as: result,
            store.changeSet(result, of: self.submission.organization)?.set
        )
    }

    /// The answer before its commit: each listed object has the position of its last part in place of a revision.
    package var pendingAnswer: ChangeResponse {
        var answer = self.answer
        for (index, part) in self.listedParts.enumerated() {
            answer.changes[index].revision = Revision(UInt64(part))
        }
        return answer
    }
}

extension ChangeResponse {
    /// The answer for a plan that is not committed.
    package init(_ plan: ChangePlan, _ terms: ChangeTerms) {
        self.init(
            revision: plan.before.applied,
            state: plan.writes.isEmpty ? Self.unchanged : Self.planned,
            at: plan.at,
            counts: plan.objects.counts,
            // Released methods, which have no summary, list whole objects.
            changes: plan.listed(terms).map {
                (plan.summary == nil ? $0.change : $0.abridgedChange).brief
            },
            warnings: plan.warnings.map(\.english),
            effects: (terms.isProposal ? plan.impact.onceApproved : plan.impact).effects,
            rights: plan.requiredRights,
            approvals: UInt32(plan.approvals),
            summary: plan.summary?.english ?? ""
        )
    }
}
