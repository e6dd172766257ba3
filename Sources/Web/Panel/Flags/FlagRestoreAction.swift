internal import BanderaClientProtocol
internal import BanderaWire
internal import Flags
internal import Views

/// Restores a flag to an earlier revision.
struct FlagRestoreAction: PanelAction {
    static let name = "flag-restore"
    static let right = AccessAction.release
    static let isProposable = true
    let context: PanelContext

    func change(_ form: PanelForm) async throws -> PanelChange {
        let (flag, revision) = (try self.flag(named: form["key"]), try form.revision("revision"))
        let past = try await self.context.ask(
            GetFlagRequest(environment: self.environment, key: flag.key, asOf: revision)
        )
        let command = Command.restoreFlag(
            self.environment,
            flag.key,
            past.flag.definition,
            from: revision
        )
        let name = self.format.revision(revision)
        // A restore that waits for approval is neither urgent nor the cause of an alert.
        let isDirect = self.store.environment(self.environment)?.approvals ?? 0 == 0
        let direct = self.say(
            "It goes ahead of other changes, and raises an alert.",
            "Pasa antes que otros cambios y genera una alerta."
        )
        return PanelChange(
            title: self.say("Restore \(flag.key) to \(name)", "Restaurar \(flag.key) a \(name)"),
            verb: self.here("Restore", "Restaurar"),
            writes: [WriteRequest(command: command, basedOn: flag.revision)],
            effect: isDirect ? direct : ""
        )
    }
}
