internal import BanderaClientProtocol
internal import BanderaWire
internal import Changes
internal import FlagStore
internal import Flags
internal import Gateway
internal import Markup
internal import Service
internal import Views

/// The steps of every change: merge, dry run, review, commit.
///
/// The node keeps nothing between two steps. The review carries the form and a fingerprint of the
/// difference, and the commit happens only if the same form still gives the same difference.
struct ChangeFlow: PanelView {
    let context: PanelContext

    func response() async -> WebResponse {
        guard self.context.request.verb == "POST" else {
            return .redirect(to: PanelAddress.link([self.environment.organization]))
        }
        let step: ChangeStep
        do {
            step = try await self.step(PanelForm(self.context.request))
        } catch {
            step = ChangeOutcome(context: self.context).failure(error)
        }
        if step.status == 403 { self.context.countDeniedWrite() }
        return PanelFrame(context: self.context).response(
            title: step.title,
            step.html(in: self.context),
            status: step.status
        )
    }

    private func step(_ form: PanelForm) async throws -> ChangeStep {
        guard let action = PanelActions.all.first(where: { [$0.name] == self.context.address.rest })
        else { throw Status(code: .notFound) }
        if let advice = self.whoMay(self.right(for: action)) {
            return ChangeOutcome(context: self.context).forbidden(advice)
        }
        let change: PanelChange
        do {
            change = try await action.init(context: self.context).change(form)
        } catch let conflict as MergeConflict {
            return ConflictView(context: self.context, conflict: conflict).step(form)
        }
        if change.call != nil || (change.followUp != nil && change.writes.isEmpty) {
            guard !self.needsRenewal(for: change) else {
                return ChangeOutcome(context: self.context).renewal(before: change)
            }
            return await ChangeOutcome(context: self.context).followed(
                change,
                at: try await change.call?() ?? .zero
            )
        }
        guard !change.isImmediate || self.needsRenewal(for: change) else {
            return await self.commit(change, change.writes, form)
        }
        return try await self.review(change, form)
    }

    private func review(_ change: PanelChange, _ form: PanelForm) async throws -> ChangeStep {
        var request: (any ChangeSetRequest)? = change.request ?? self.changeSet(of: change.writes)
        var run: PlanView
        if let request, change.writes.count != 1 {
            run = try await self.context.plan(request)
        } else {
            run = try self.context.plan(change.writes)
        }
        // A change that has no effect today can still take back a scheduled one.
        let last = self.lastSchedule(
            of: change.flag.map { [$0] } ?? change.writes.compactMap(\.command.changedFlag)
        )
        let mustWait = run.plan.writes.isEmpty && last != nil
        let form = mustWait && !change.namesUsers ? form.adding("_when", "later") : form
        var timeProblem: PanelFailure?
        if mustWait || change.mayMatterLater || self.canSchedule(change, run) {
            timeProblem = await ScheduleField(context: self.context)
                .plan(&request, &run, at: form, orAfter: last)
        }
        let warnings = try await self.context.checkQueries(of: run.plan.writes)
        let review = ChangeReview(self.context, change, run, form, queryWarnings: warnings)
        // A button of a summary named `_again` asks for the review with its new inputs.
        guard form.has("_seen"), !form.has("_again"), run.plan.hasWork else {
            return review.step()
        }
        if let timeProblem { return review.step(timeProblem: timeProblem) }
        if self.context.wantsFragment, let mistake = review.typingMistake { throw mistake }
        if let objection = review.objection { return review.step(objection: objection) }
        guard let request, run.plan.isAtomic else {
            return await self.commit(change, run.plan.writes, form)
        }
        return await self.commit(request, of: change, after: run, form)
    }

    private func commit(
        _ request: some ChangeSetRequest,
        of change: PanelChange,
        after run: PlanView,
        _ form: PanelForm
    ) async -> ChangeStep {
        let outcome = ChangeOutcome(context: self.context)
        let commit = ChangeCommit(context: self.context, reason: form["_reason"])
        // A task of its own, so that a confirmed change is completed even if the browser leaves.
        let task = Task(executorPreference: self.context.runtime.executor) {
            try await commit.send(request, after: run)
        }
        do {
            return outcome.step(change, run, try await task.value)
        } catch {
            return outcome.failure(error, of: run.plan.writes.count)
        }
    }

    private func commit(
        _ change: PanelChange,
        _ writes: [WriteRequest],
        _ form: PanelForm
    ) async -> ChangeStep {
        let outcome = ChangeOutcome(context: self.context)
        let commit = ChangeCommit(context: self.context, reason: form["_reason"])
        // A task of its own, so that a confirmed change is completed even if the browser leaves.
        let result = await Task(executorPreference: self.context.runtime.executor) {
            [together = change.isUnordered] in
            await commit.send(writes, together: together)
        }.value
        if let failure = result.failure {
            return outcome.failure(failure, saved: result.count, of: writes.count)
        }
        if writes.contains(where: \.isProposal) { return outcome.proposed() }
        return await outcome.followed(change, at: result.revision)
    }
}

/// What one step shows: in a dialog, or as a page in a browser without JavaScript.
struct ChangeStep {
    let title: String
    var status = 200
    let contents: HTML

    func html(in context: PanelContext) -> HTML {
        let tag: HTML = context.wantsFragment ? "h2" : "h1"
        return """
            <section class="step"><\(tag) id="review-title" tabindex="-1">\(self.title)</\(tag)>
            \(self.contents)</section>
            """
    }
}

extension PanelView {
    /// Leaves a step of a change.
    func backButton(_ label: String) -> HTML {
        let home = self.context.may(open: .flags) ? self.link(.flags) : PanelAddress.home
        return self.context.wantsFragment
            ? "<button class=\"button\" type=\"button\" commandfor=\"review\" command=\"close\">\(label)</button>"
            : "<a class=\"button\" href=\"\(home)\">\(label)</a>"
    }
}

extension Command {
    fileprivate var changedFlag: FlagKey? {
        if case .updateFlag(_, let key, _) = self { key } else { nil }
    }
}
