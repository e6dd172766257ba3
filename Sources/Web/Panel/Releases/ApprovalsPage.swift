internal import BanderaReleases
internal import FlagStore
internal import Flags
internal import Markup
internal import Views

/// Everything that waits for an approval, here and in other environments, and the last decisions.
struct ApprovalsPage: PanelPage {
    let context: PanelContext

    init(_ context: PanelContext) { self.context = context }

    var contents: HTML {
        let (proposals, inbox) = (ProposalsView(self.context), ApprovalInbox(context: self.context))
        let steps = AttentionList(self.context).unapproved.prefix(PanelLimits.rowsMax).map {
            inbox.row($0, self.context)
        }
        let releases: HTML = """
            <section id="steps"><h2>\(self.say("Steps of releases", "Pasos de lanzamientos"))</h2><ul class="todo requests">\(steps)</ul></section>
            """
        let waiting: HTML = "\(proposals.open)\(if: !steps.isEmpty, releases)\(inbox.html)"
        let nothing = self.empty(
            self.say("Nothing waits for approval", "Nada espera aprobación"),
            self.say(
                "In an environment that requires approvals, changes wait here for somebody else to review them.",
                "En un entorno que requiere aprobaciones, los cambios esperan aquí a que otra persona los revise."
            )
        )
        return
            "<div class=\"head\"><h1>\(self.title)</h1></div>\(waiting.text.isEmpty ? nothing : waiting)\(proposals.decided)"
    }
}

extension Release {
    /// Whether it is running, and its step lacks an approval.
    var lacksApproval: Bool {
        self.state == .running && self.gate(evaluations: 0).approvalsMissing > 0
    }
}
