internal import BanderaClientProtocol
internal import BanderaReleases
internal import Flags
internal import Markup

/// Adds a comment to a proposal.
struct ProposalCommentAction: PanelAction {
    static let name = "proposal-comment"
    static let right = AccessAction.prepare
    let context: PanelContext

    /// The comments on a proposal, and the form for another one.
    func html(_ proposal: Proposal) -> HTML {
        guard self.hasChangeSets else { return "" }
        let comments = proposal.comments.map { comment -> HTML in
            "<p class=\"remark\"><span class=\"any\">\(self.person(comment.actor)), \(self.format.time(comment.time)):</span> \(comment.body)</p>"
        }
        let label = self.say("Add a comment", "Agrega un comentario")
        let form: HTML = """
            <form class="acts remark" id="comment-\(proposal.id.description)" method="post" action="\(self.link(to: Self.self))">\
            \(HTML.hidden([("proposal", proposal.id.description)]))\
            <input name="comment" required maxlength="500" autocomplete="off" aria-label="\(label)" placeholder="\(label)">\
            <button class="button">\(self.say("Comment", "Comentar"))</button></form>
            """
        return "<div>\(comments)</div>\(if: self.context.may(Self.right), form)"
    }

    func change(_ form: PanelForm) throws -> PanelChange {
        let command = TenancyCommand(
            kind: .commentOnProposal(
                self.environment,
                try form.revision("proposal"),
                form["comment"]
            )
        )
        return PanelChange(
            title: self.say("Comment added", "Comentario agregado"),
            verb: "",
            writes: [WriteRequest(command: .tenancy(command))],
            isImmediate: true
        )
    }
}
