internal import Flags

/// The sentences about upgrades.
extension Phrase {
    static let formatLevelIs = Phrase(
        en: "The format level is {0}.",
        es: "El nivel de formato es {0}."
    )
    static let upgradeInProgress = Phrase(
        en: "An upgrade is in progress, and the format level stays {0}: {1}.",
        es: "Hay una actualización en curso, y el nivel de formato sigue en {0}: {1}."
    )
    static let upgradeIsReady = Phrase(
        en: "The format level is {0}, and all nodes support level {1}.",
        es: "El nivel de formato es {0}, y todos los nodos admiten el nivel {1}."
    )
    static let upgradeWaits = Phrase(
        en:
            "An upgrade waits to be finalized. The format level rises from {0} to {1} at {2}, or with 'bandera cluster finalize-upgrade'. Until then, the nodes can return to the previous version.",
        es:
            "Una actualización espera su finalización. El nivel de formato sube de {0} a {1} el {2}, o con 'bandera cluster finalize-upgrade'. Hasta entonces, los nodos pueden volver a la versión anterior."
    )
    static let nodeIsUnreachable = Phrase(
        en: "node {0} is unreachable",
        es: "el nodo {0} no responde"
    )
    static let nodeIsOlder = Phrase(
        en: "node {0} runs an earlier version",
        es: "el nodo {0} ejecuta una versión anterior"
    )
}
