internal import Flags

/// Overload, lost leaders and changes of leadership.
extension Phrase {
    static let slowDown = Phrase(
        en: "{0}; slow down and try again",
        es: "{0}; espera un momento y reintenta"
    )
    static let tooManyChanges = Phrase(
        en: "this node has too many changes waiting",
        es: "este nodo tiene demasiados cambios en espera"
    )
    static let tooManyWrites = Phrase(
        en: "this node has too many writes waiting",
        es: "este nodo tiene demasiadas escrituras en espera"
    )
    static let tooManyReads = Phrase(
        en: "this node has too many reads waiting",
        es: "este nodo tiene demasiadas lecturas en espera"
    )
    static let leaderOverloaded = Phrase(
        en: "the leader, node {0}, has too many writes waiting",
        es: "el líder, el nodo {0}, tiene demasiadas escrituras en espera"
    )
    static let clockAhead = Phrase(
        en:
            "the clock of node {0} is {1} s ahead of that of the leader, node {2}; nothing was written; set both right (NTP), or write through another node",
        es:
            "el reloj del nodo {0} va {1} s por delante del líder, el nodo {2}; no se guardó nada; ajusta ambos (NTP) o usa otro nodo"
    )
    static let writeTooLarge = Phrase(
        en:
            "the write has {0} bytes, but no more than {1} can be replicated at once; nothing was written; write less at a time",
        es:
            "el cambio ocupa {0} bytes y solo se pueden replicar {1} a la vez; no se guardó nada; divídelo"
    )
    static let noLeader = Phrase(
        en:
            "the cluster has no leader: fewer than a majority of its nodes can reach each other; nothing was written",
        es:
            "el clúster no tiene líder: no hay una mayoría de nodos conectados entre sí; no se guardó nada"
    )
    static let cannotForward = Phrase(
        en:
            "this node cannot hand the write to the leader: its link to it is down, or its record store is far behind; nothing was written; try another node",
        es:
            "este nodo no puede enviar el cambio al líder: perdió la conexión o está muy atrasado; no se guardó nada; usa otro nodo"
    )
    static let writeOutcomeUnknown = Phrase(
        en:
            "the leader was lost before it answered: the write may or may not have been made; read before you repeat it, or write with an idempotency key or within a session",
        es:
            "se perdió el líder antes de que respondiera: comprueba si el cambio se guardó antes de repetirlo"
    )
    static let readUnconfirmed = Phrase(
        en:
            "this node could not confirm in time how far the cluster has got: it hears no leader, or is far behind; try another node, or read without a guarantee",
        es:
            "este nodo no pudo confirmar a tiempo el estado del clúster: no tiene contacto con un líder o está muy atrasado; usa otro nodo"
    )
    static let changeOutcomeUnknown = Phrase(
        en:
            "the leader did not say in time what became of the change: it may or may not be made; `bandera cluster status` shows what is so, and asking again is safe",
        es:
            "el líder no confirmó el cambio a tiempo: revisa el estado del clúster; puedes repetirlo sin riesgo"
    )
    static let transferFailed = Phrase(
        en:
            "node {0} did not take over within an election timeout, and this node leads on; look at that node and try again",
        es:
            "el nodo {0} no asumió el liderazgo a tiempo y el líder no cambió; revisa ese nodo y reintenta"
    )
    static let unknownNode = Phrase(
        en: "node {0} does not belong to this cluster; `bandera cluster status` lists who does",
        es: "el nodo {0} no pertenece a este clúster"
    )
    static let notAVoter = Phrase(
        en: "node {0} has no vote, so it cannot lead; promote it first",
        es: "el nodo {0} no es votante y no puede ser líder; promuévelo primero"
    )
    static let nodeSilent = Phrase(
        en: "the leader does not hear from node {0}; look at that node",
        es: "el líder no recibe respuesta del nodo {0}; revisa ese nodo"
    )
    static let linkBroken = Phrase(
        en: "node {0} cannot reach node {1}, which would have no leader; repair that link first",
        es: "el nodo {0} no alcanza al nodo {1}, que se quedaría sin líder; repara antes ese enlace"
    )
    static let nodeDiskFull = Phrase(
        en: "the disk of node {0} is full; free some, or choose another node",
        es: "el disco del nodo {0} está lleno; libera espacio o elige otro nodo"
    )
    static let nodeLagging = Phrase(
        en: "node {0} lacks the last {1} entries, allowed are {2}; try again when it has caught up",
        es:
            "al nodo {0} le faltan las últimas {1} entradas y se permiten {2}; reintenta cuando esté al día"
    )
}
