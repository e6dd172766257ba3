internal import Advice
internal import BanderaClientProtocol
internal import BanderaReleases
internal import BanderaWire
internal import Changes
internal import FlagStore
internal import Flags
internal import Markup
internal import Service
internal import Views

/// Changes that wait for approval, and the last decisions.
struct ProposalsView: PanelView {
    let context: PanelContext
    let proposals: [Proposal]
    /// The reasons why open proposals cannot be approved.
    let problems: [Revision: Phrase]

    private static let decidedMax = 10
    /// The oldest open proposals that show their effects, each of which takes an analysis.
    private static let analyzedMax = 10

    init(_ context: PanelContext) {
        self.context = context
        self.proposals = context.store.proposals(in: context.environment)
        self.problems =
            self.proposals.contains { $0.state == .open }
            ? context.store.problems(in: context.environment) : [:]
    }

    var open: HTML {
        let all = self.proposals.filter { $0.finishedAt == nil }
        guard !all.isEmpty else { return "" }
        let analyzed = all.suffix(Self.analyzedMax).map(\.id)
        return """
            <section id="proposals"><h2>\(self.say("Waiting for approval", "Esperan aprobación"))</h2>
            <ul class="todo requests">\(each: all.reversed().prefix(PanelLimits.rowsMax), { self.row($0, isDetailed: analyzed.contains($0.id)) })</ul>
            \(if: all.count > PanelLimits.rowsMax, "<p>\(self.more(all.count - PanelLimits.rowsMax))</p>")</section>
            """
    }

    /// The cluster gives its reason for ending a change set in English.
    private func finishedReason(of proposal: Proposal) -> String {
        guard Principal(proposal.finishedBy).isCluster else { return proposal.finishedReason }
        return self.cause(ofFailure: proposal.finishedReason)
    }

    var decided: HTML {
        let rows = self.proposals.filter { $0.finishedAt != nil }.prefix(Self.decidedMax).map {
            proposal -> HTML in
            return """
                <li>\(self.format.time(proposal.finishedAt ?? proposal.proposedAt))<span><b>\(self.person(proposal.finishedBy))</b> \(self.decision(on: proposal)) \
                \(self.subject(of: proposal))\(self.sequel(of: proposal)) \
                <span class="any">\(self.finishedReason(of: proposal))</span></span></li>
                """
        }
        return
            "\(if: !rows.isEmpty, "<section id=\"decided\"><h2>\(self.say("Last decisions", "Últimas decisiones"))</h2><ol class=\"log\">\(rows)</ol></section>")"
    }

    /// The words between the person who ended a proposal and its subject.
    private func decision(on proposal: Proposal) -> String {
        let author = self.person(proposal.proposedBy)
        let whose = self.say("the proposal of \(author) for", "la propuesta de \(author) para")
        if proposal.state == .applied { return self.say("approved ", "aprobó ") + whose }
        if Principal(proposal.finishedBy).isCluster {
            return self.say("closed ", "cerró ") + whose
        }
        return proposal.finishedBy == proposal.proposedBy
            ? self.say("withdrew the proposal for", "retiró la propuesta para")
            : self.say("rejected ", "rechazó ") + whose
    }

    /// The state of an approved set that is not applied; empty for other proposals.
    private func sequel(of proposal: Proposal) -> HTML {
        guard proposal.state == .applied, let view = self.changeSet(of: proposal) else { return "" }
        return switch view.set.state {
        case .scheduled:
            self.tell(
                ". It is scheduled for \(view.time).",
                ". Está programada para el \(view.time)."
            )
        case .cancelled: self.tell(". It was cancelled later.", ". Se canceló después.")
        case .failed: self.tell(". It did not run.", ". No se ejecutó.")
        default: ""
        }
    }

    /// The differences that approving it would make.
    func difference(_ proposal: Proposal) -> HTML {
        let (view, id) = (DifferenceView(context: self.context), self.environment)
        if let set = self.changeSet(of: proposal) {
            return self.difference(set, showsEffects: false)
        }
        // Against a later state, the changes of others would look like its own.
        guard proposal.state != .outdated || proposal.flag == nil && proposal.segment == nil else {
            return ""
        }
        if let plan = proposal.experiment {
            return
                "<p class=\"diff\">\(ExperimentStartPage(self.context).title)</p>\(ExperimentPlanView(context: self.context, plan: plan).html)"
        }
        let text: String
        if let plan = proposal.plan, proposal.changesGuardrails {
            text =
                self.sentence(changingTo: plan.guardrails, requireProof: plan.requireProof)
                + self.lost(by: plan.guardrails, of: proposal.subject)
        } else if let plan = proposal.plan {
            text =
                self.say("Start a release: ", "Iniciar un lanzamiento: ")
                + ReleaseWords(context: self.context).plan(plan)
        } else if case .stopExperiment(_, _, winner: "") = proposal.experimentCommand?.kind {
            text = self.say(
                "Stop the experiment without a winner.",
                "Detener el experimento sin ganadora."
            )
        } else if case .stopExperiment(_, let key, let winner) = proposal.experimentCommand?.kind {
            let report = self.store.flag(id, key)?.experiment.map(
                GuardrailsView(context: self.context).reportLink
            )
            return self.tell(
                "<p class=\"diff\">Stop the experiment, and give <b>\(winner)</b> to the audience. \(report ?? "")</p>",
                "<p class=\"diff\">Detener el experimento y entregar <b>\(winner)</b> a la audiencia. \(report ?? "")</p>"
            )
        } else if let flag = proposal.flag {
            return view.lines(
                self.store.flag(id, flag.key)?.definition.document ?? .null,
                flag.document
            )
        } else if let segment = proposal.segment {
            return view.lines(
                self.store.segment(id, segment.key)?.definition.document ?? .null,
                segment.document
            )
        } else if let setting = proposal.setting {
            return view.lines(self.store.environment(id)?.document ?? .null, setting.document)
        } else {
            text = self.say("Archive the flag", "Archivar el flag")
        }
        return "<p class=\"diff\">\(text)</p>"
    }

    private func difference(
        _ set: ChangeSetView,
        showsEffects: Bool,
        planned: PlanView? = nil
    ) -> HTML {
        let time: HTML =
            "<p class=\"diff\">\(icon: .clock)\(self.say("Scheduled for", "Programado para el")) \(set.time)</p>"
        return
            "\(if: set.set.at != nil, time)\(set.difference(showsEffects: showsEffects, planned: planned))"
    }

    /// The differences, effects and warnings of a proposal, as far as they are cheap unless `isDetailed`.
    func details(_ proposal: Proposal, isDetailed: Bool, planned: PlanView? = nil) -> HTML {
        if let set = self.changeSet(of: proposal) {
            return isDetailed
                ? self.difference(set, showsEffects: true, planned: planned) : set.allChanges
        }
        guard isDetailed, let plan = (planned ?? self.plan(of: proposal))?.plan else {
            return self.difference(proposal)
        }
        let effects = self.consequences(plan.impact, isProposed: true, isScheduled: false)
        return
            "\(self.difference(proposal))\(effects)\(self.notices(plan.conflicts + plan.advice))"
    }

    fileprivate func plan(of proposal: Proposal) -> PlanView? {
        self.store.plan(of: proposal, in: self.environment, partsMax: PanelLimits.previewPartsMax)
    }

    /// An open proposal; `place` names its environment in a list of several.
    func row(_ proposal: Proposal, isDetailed: Bool, place: HTML = "") -> HTML {
        let words = ReleaseWords(context: self.context)
        let needed = self.store.approvalsNeeded(for: proposal)
        let conflict = self.changeSet(of: proposal)?.conflict.map {
            self.tell(
                "Outdated. \($0). Reject it, and ask again.",
                "Desactualizada. \($0). Recházala y proponla de nuevo."
            )
        }
        let outdated = self.tell(
            "Outdated: its subject has changed since this proposal. Reject it, and ask again.",
            "Desactualizada: su objeto cambió después de esta propuesta. Recházala y proponla de nuevo."
        )
        let problem = proposal.state == .open ? self.problems[proposal.id] : nil
        let time = self.changeSet(of: proposal)?.set.at
        let takeOver = ChangeResubmitAction(context: self.context).button(
            proposal.id,
            by: proposal.proposedBy,
            at: time,
            isBlocked: problem != nil
        )
        let isOwn = proposal.proposedBy == self.context.caller.actor
        let isLowered =
            proposal.state == .open && problem == nil && proposal.approvals.count >= needed
        let confirm = self.say(
            " It takes effect when a reviewer approves it once more.",
            " Se aplica cuando un revisor la apruebe una vez más."
        )
        let approvers = ApproversView(context: self.context)
        let obstacle = self.store.obstacle(toApproving: proposal)
        // A tooltip is out of reach on a phone.
        let reason = proposal.state == .open && !isOwn ? approvers.reason(obstacle) : nil
        let approve: HTML = """
            <button class="button go" name="approve" value="1"\(approvers.attributes(obstacle))>\(self.say("Approve…", "Aprobar…"))</button>
            """
        return """
            <li id="proposal-\(proposal.id.description)">\(icon: .people)<div><p><b>\(self.changeSet(of: proposal)?.headline ?? self.subject(of: proposal)) \(place)</b>\(self.person(proposal.proposedBy)), \
            \(self.format.time(proposal.proposedAt))\(if: !proposal.reason.isEmpty, ": “\(proposal.reason)”"). \
            \(proposal.approvals.count) \(self.say("of", "de")) \(words.approvals(UInt32(needed))).\(isLowered ? confirm : "")</p>\(self.details(proposal, isDetailed: isDetailed))\
            \(if: proposal.state == .outdated, .notice(.warn, conflict ?? outdated))\
            \(self.notice(ofProblem: problem))\(if: problem != nil || proposal.state == .open && time != nil, takeOver)\(if: isDetailed && problem == nil, approvers.html(proposal))\(if: reason != nil, "<p class=\"any\">\(reason ?? "")</p>")\
            \(ProposalCommentAction(context: self.context).html(proposal))</div>
            <form class="acts" method="post" action="\(self.link(to: ProposalDecideAction.self))">\(HTML.hidden([("proposal", proposal.id.description)]))\
            \(if: proposal.state == .open && (problem == nil || time != nil), approve)<button class="button"\(self.needs(isOwn ? .prepare : .release))>\
            \(isOwn ? self.say("Withdraw…", "Retirar…") : self.say("Reject…", "Rechazar…"))</button></form></li>
            """
    }
}

extension PanelView {
    /// The change set of a proposal; `nil` if it proposes a single change.
    func changeSet(of proposal: Proposal) -> ChangeSetView? {
        guard proposal.kind == ChangeSet.kind else { return nil }
        return self.store.changeSet(proposal.id, in: self.environment).map {
            ChangeSetView(context: self.context, set: $0)
        }
    }

    /// The name of the object or the objects that a proposal changes.
    func subject(of proposal: Proposal) -> String {
        self.changeSet(of: proposal)?.title ?? proposal.subject
    }
}

/// Approves or rejects a proposal.
struct ProposalDecideAction: PanelAction {
    static let name = "proposal-decide"
    static let right = AccessAction.prepare
    let context: PanelContext

    func change(_ form: PanelForm) async throws -> PanelChange {
        let (view, id) = (ProposalsView(self.context), try form.revision("proposal"))
        guard let proposal = view.proposals.first(where: { $0.id == id }) else {
            throw Status(code: .notFound)
        }
        let refusal =
            proposal.proposedBy == self.context.caller.actor
            ? self.say("Withdraw", "Retirar") : self.say("Reject", "Rechazar")
        let verb = form.has("approve") ? self.say("Approve", "Aprobar") : refusal
        let command = TenancyCommand(
            kind: .decideProposal(self.environment, id, isApproved: form.has("approve"))
        )
        let summary =
            form.has("approve")
            ? self.consequences(of: proposal, view) : view.difference(proposal)
        return PanelChange(
            title: self.changeSet(of: proposal)?.headline.map { "\(verb): \($0)" }
                ?? verb + self.say(" the change of ", " el cambio de ")
                + self.subject(of: proposal),
            verb: self.here(verb, verb),
            writes: [WriteRequest(command: .tenancy(command))],
            summary: "<div class=\"proposed\">\(summary)</div>",
            isSensitive: form.has("approve")
                && self.settings(in: proposal).contains(where: self.lowersApprovals)
        )
    }

    /// The summary of an approval; the review adds the effects itself if the approval applies the change.
    private func consequences(of proposal: Proposal, _ view: ProposalsView) -> HTML {
        let isLast = proposal.approvals.count + 1 >= self.store.approvalsNeeded(for: proposal)
        let set = self.changeSet(of: proposal)?.set
        guard !isLast || set?.at != nil else { return view.difference(proposal) }
        let planned = view.plan(of: proposal)
        let reach = planned.map {
            ReachView(context: self.context).effect(of: $0, $0.previews(seenFrom: self.environment))
        }
        return "\(view.details(proposal, isDetailed: true, planned: planned))\(reach ?? "")"
    }

    /// The settings of environments that a proposal would replace.
    private func settings(in proposal: Proposal) -> [Environment] {
        proposal.setting.map { [$0] } ?? self.store.settings(in: proposal)
    }
}
