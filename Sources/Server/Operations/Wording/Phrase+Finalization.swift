internal import Flags

/// The refusals of finalizing an upgrade.
extension Phrase {
    static let upgradeIsIncomplete = Phrase(
        en: "{0}; repeat the command when all nodes are healthy and run the new version",
        es: "{0}; repite el comando cuando todos los nodos estén sanos y ejecuten la nueva versión"
    )
    static let earlierLevelsAreRising = Phrase(
        en: "the leader has not yet raised the earlier format levels",
        es: "el líder aún no ha subido los niveles de formato anteriores"
    )
}
