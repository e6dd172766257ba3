internal import BanderaClientProtocol
internal import Flags
internal import Markup

/// Raises the format level after an upgrade.
struct FinalizeUpgradeAction: PanelAction {
    static let name = "finalize-upgrade"
    static let right = AccessAction.manageCluster

    let context: PanelContext

    private var title: String { self.say("Finalize the upgrade", "Finalizar la actualización") }

    func change(_: PanelForm) async throws -> PanelChange {
        var change = PanelChange(title: self.title, verb: self.title, writes: [], isSensitive: true)
        change.call = {
            try await self.context.ask(FinalizeUpgradeRequest(isDryRun: false)).revision
        }
        return change
    }

    /// The button, and the dialog that is the confirmation.
    var control: HTML {
        let effect = self.say(
            "This enables the features of the new version.",
            "Esto habilita las funcionalidades de la nueva versión."
        )
        let warning = self.tell(
            "<b>This cannot be undone.</b> Afterwards, the previous version cannot run on the data.",
            "<b>No se puede deshacer.</b> Después, la versión anterior no puede ejecutarse con estos datos."
        )
        let dialog = self.dialog(
            Self.name,
            title: self.title,
            Self.self,
            "<p>\(effect)</p>\(HTML.notice(.warn, warning))",
            verb: self.title
        )
        return """
            <p>\(self.opener("\(self.title)…", dialog: Self.name, needs: Self.right))</p>
            \(if: self.context.may(Self.right), dialog)
            """
    }
}
