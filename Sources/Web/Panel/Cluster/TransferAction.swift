internal import BanderaClientProtocol
internal import Flags
internal import Markup

/// Transfers the leadership to the node in the field `to`.
struct TransferAction: PanelAction {
    static let name = "cluster-transfer"
    static let right = AccessAction.manageCluster

    let context: PanelContext

    private var title: String { self.say("Transfer leadership", "Transferir el liderazgo") }

    func change(_ form: PanelForm) async throws -> PanelChange {
        guard let node = UInt64(form["to"]), node > 0 else {
            throw InputError(self.say("Choose the new leader.", "Elige el nuevo líder."))
        }
        var change = PanelChange(title: self.title, verb: self.title, writes: [])
        let request = AdministerRequest(command: .transfer(to: node))
        change.call = { try await self.context.ask(request).revision }
        return change
    }

    /// Asks for the new leader, and is the confirmation.
    func dialog(_ successors: [NodeStatus]) -> HTML {
        let choices = successors.map { (String($0.id), "\($0.name), \($0.region)") }
        let effect = self.say(
            "Writes of all organizations wait until the new leader takes over. Evaluations continue.",
            "Las escrituras de todas las organizaciones esperan al nuevo líder. Las evaluaciones continúan."
        )
        return """
            <dialog id="transfer" aria-labelledby="transfer-title">
            <form method="post" action="\(self.link(to: Self.self))"><h2 id="transfer-title">\(self.title)</h2>
            <p>\(effect)</p>\(HTML.choice(self.say("New leader", "Nuevo líder"), "to", choices, chosen: ""))
            <div class="acts">\(self.cancelButton(dialog: "transfer"))<button class="button go">\(self.title)</button></div>
            </form></dialog>
            """
    }
}
