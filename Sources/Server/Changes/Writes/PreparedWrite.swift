internal import Advice
package import BanderaClientProtocol
internal import FlagStore
package import Flags
internal import Service

/// A write that has passed the checks of a node, and is ready for the log.
///
/// Its effects and warnings refuse nothing, so they are planned while the log replicates it.
package final class PreparedWrite {
    private enum Answer {
        case unplanned(() -> PlannedAnswer)
        case planned(PlannedAnswer)
    }

    /// The write as it is logged; `nil` if that is the request.
    package let completed: WriteRequest?
    /// See `FlagStore.work(applying:)`.
    package let work: Int
    /// Its room in the organization's budget, until the write has its result.
    private let reservation: GrowthAdmission.Reservation?
    private var answer: Answer

    init(
        completed: WriteRequest?,
        work: Int,
        reservation: GrowthAdmission.Reservation?,
        plan: @escaping () -> PlannedAnswer
    ) {
        self.completed = completed
        self.work = work
        self.reservation = reservation
        self.answer = .unplanned(plan)
    }

    /// Plans the answer on the state in which the write was checked, and releases that state.
    package func plan() { _ = self.planned() }

    /// The answer after the commit.
    package func answer(at revision: Revision) -> WriteResponse {
        self.planned().response(at: revision)
    }

    private func planned() -> PlannedAnswer {
        switch self.answer {
        case .planned(let planned): return planned
        case .unplanned(let plan):
            let planned = plan()
            self.answer = .planned(planned)
            return planned
        }
    }
}

/// The answer to a write, as far as this node's state before it tells.
struct PlannedAnswer: Sendable {
    var response: WriteResponse
    let growth: Growth
    /// A result up to this revision is that of an earlier write with the same sequence number.
    private let replayedThrough: Revision

    init(to write: WriteRequest, growth: Growth, in context: PlanningContext) {
        var answer = WriteResponse(revision: context.store.applied)
        var warnings: [Phrase]
        var impact: ChangeImpact?
        let mayAffectUsers = write.command.mayAffectUsers
        // Only the log refuses a write: this node's state can be behind it.
        if mayAffectUsers || write.needsPlan(in: context.store),
            let plan = try? ChangePlan(writes: [write], in: context)
        {
            warnings = plan.warnings
            if write.isDryRun || mayAffectUsers || plan.impact.affectsUsers { impact = plan.impact }
            if write.isDryRun {
                answer.rights = plan.requiredRights
                answer.approvals = UInt32(plan.approvals)
            }
        } else {
            warnings = write.warnings(on: context.store, at: context.now, in: context)
            warnings += context.node.admission.warnings(about: growth, in: context.store)
        }
        if impact == nil, !mayAffectUsers {
            impact = context.store.impact(ofValuesIn: write.command, at: context.now)
        }
        if let impact { answer.effects = (write.isProposal ? impact.onceApproved : impact).effects }
        answer.warnings = warnings.map(\.english)
        let canReplay = write.session != .zero && !write.isProposal
        self.response = answer
        self.growth = growth
        self.replayedThrough = canReplay ? context.store.applied : .zero
    }

    /// The response after the commit.
    func response(at revision: Revision) -> WriteResponse {
        var response = self.response
        response.revision = revision
        if revision <= self.replayedThrough {
            // The effects were planned for a change that has not been made now.
            response.effects = []
            response.isReplayed = true
        }
        return response
    }
}
