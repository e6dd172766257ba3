package import Flags

/// Refusals and warnings of the service layer.
extension Phrase {
    static let olderClients = Phrase(
        en:
            "this needs SDKs of evaluation level {0}, but some connected clients have level {1} and cannot evaluate it correctly; upgrade them first. Older clients: {2}",
        es:
            "esto requiere SDK con el nivel de evaluación {0}, pero algunos clientes conectados tienen el nivel {1} y no pueden evaluarlo correctamente; actualízalos primero. Clientes anteriores: {2}"
    )
    static let sessionEnded = Phrase(
        en: "the session has ended; sign in again",
        es: "la sesión terminó; vuelve a iniciar sesión"
    )
    package static let callerRefused = Phrase(
        en: "{0} is refused: {1}",
        es: "se denegó el acceso a {0}: {1}"
    )
    static let noRevisionYet = Phrase(
        en: "there is no revision {0} yet: the last one is {1}",
        es: "la revisión {0} aún no existe: la última es {1}"
    )
    static let nodeBehind = Phrase(
        en: "this node is cut off from the cluster or behind it; use another node",
        es: "este nodo está aislado del clúster o atrasado; usa otro nodo"
    )
    package static let recordsUnreadable = Phrase(
        en: "the records cannot be read: {0}",
        es: "no se pueden leer los datos: {0}"
    )
    static let upgradeNodesFirst = Phrase(
        en:
            "the cluster's format level is too low for this command; upgrade all nodes first, and then run 'bandera cluster finalize-upgrade'",
        es:
            "el nivel de formato del clúster no admite este cambio; actualiza todos los nodos primero, y luego ejecuta 'bandera cluster finalize-upgrade'"
    )
    package static let noFlag = Phrase(
        en: "there is no flag {0} in {1}",
        es: "no existe el flag {0} en {1}"
    )
    static let noFlagAtRevision = Phrase(
        en: "there was no flag {0} in {1} at revision {2}",
        es: "el flag {0} no existía en {1} en la revisión {2}"
    )
    static let unknownEnvironment = Phrase(
        en: "there is no environment {0}",
        es: "no existe el entorno {0}"
    )
    static let nodeStopping = Phrase(
        en: "this node is stopping; ask another",
        es: "este nodo se está deteniendo; usa otro"
    )
    static let tooManyEvaluations = Phrase(
        en: "too many costly evaluations are waiting",
        es: "hay demasiadas evaluaciones costosas en espera"
    )
    static let contextTooCostly = Phrase(
        en:
            "the rules take too long for this context: send shorter attributes, or evaluate fewer flags at once",
        es:
            "las reglas tardan demasiado con este contexto: envía atributos más cortos o evalúa menos flags a la vez"
    )
    package static let tooManyLists = Phrase(
        en: "too many lists of this organization wait on this node; try again, or ask another node",
        es:
            "esta organización tiene demasiadas listas en espera en este nodo; reintenta o usa otro nodo"
    )
    static let tooManyRecordReads = Phrase(
        en: "too many reads of the records wait on this node; try again, or ask another node",
        es: "este nodo tiene demasiadas lecturas en espera; reintenta o usa otro nodo"
    )
}
