internal import BanderaClientProtocol
internal import FlagStore
internal import Flags
internal import Markup

/// Verifies the hash chain of the history on this node.
///
/// It is an action without writes, because a live page would read the whole history after each change.
struct VerifyHistoryAction: PanelAction {
    static let name = "verify-history"
    static let right = AccessAction.readHistory

    let context: PanelContext

    func change(_ form: PanelForm) async throws -> PanelChange {
        let result = try await self.context.ask(
            VerifyHistoryRequest(organization: form["organization"])
        )
        let altered = self.format.revision(HistoryRowID(result.firstBad).revision)
        var facts = [
            (
                self.say("Entries verified", "Entradas verificadas"),
                self.format.whole(result.rows - min(result.pruned, result.rows))
            ),
            (
                self.say("Up to revision", "Hasta la revisión"),
                self.format.revision(result.revision)
            ),
            (self.say("Node", "Nodo"), String(result.node)),
        ]
        if result.erased > 0 {
            facts.append(
                (
                    self.say("Entries with an erased name", "Entradas con un nombre borrado"),
                    self.format.whole(result.erased)
                )
            )
        }
        return PanelChange(
            title: result.firstBad == 0
                ? self.say("The hash chain is intact", "La cadena de hashes está intacta")
                : self.say(
                    "The history was altered at \(altered)",
                    "El historial fue alterado en \(altered)"
                ),
            verb: "",
            writes: [],
            effect: self.say(
                "Store this hash of the last entry outside the cluster. To compare all nodes, run “bandera history verify”.",
                "Guarda este hash de la última entrada fuera del clúster. Para comparar todos los nodos, ejecuta “bandera history verify”."
            ),
            summary: """
                <dl class="facts wide">\(each: facts, { "<div><dt>\($0.0)</dt><dd>\($0.1)</dd></div>" })</dl>
                <p class="secret"><code>\(result.head)</code></p>
                """
        )
    }
}
