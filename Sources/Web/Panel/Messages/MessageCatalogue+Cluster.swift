extension MessageCatalogue {
    /// Conflicts, history, overload and failures of nodes.
    static let cluster: KeyValuePairs<String, String> = [
        "{0:phrase} was removed, or never there, but this is based on what it was at revision {1}: look again":
            "{0} se eliminó o nunca existió, pero este cambio se basa en su revisión {1}: revísalo de nuevo",
        "{0:phrase} was changed| by {1:text} at {2}, at revision {3}, after revision {4} that this is based on: look at it again":
            "{0} cambió en la revisión {3} ({1}, {2}), pero tu cambio se basa en la {4}: revísalo de nuevo",
        "{0:phrase} was changed|, at revision {1}, after revision {2} that this is based on: look at it again":
            "{0} cambió en la revisión {1}, pero tu cambio se basa en la {2}: revísalo de nuevo",
        "revision {0} was lost in a recovery of the cluster: read the object again":
            "la revisión {0} se perdió en una recuperación del clúster: vuelve a leer el objeto",
        "revision {0} was lost in a recovery or restore: the last one kept is {1}":
            "la revisión {0} se perdió en una recuperación o restauración: la última conservada es {1}",
        "there is no revision {0} yet: the last one is {1}":
            "la revisión {0} aún no existe: la última es {1}",
        "this node is cut off from the cluster or behind it; use another node":
            "este nodo está aislado del clúster o atrasado; usa otro nodo",
        "the records cannot be read: {0:phrase}": "no se pueden leer los datos: {0}",
        "{0}: more than {1} changes were made since revision {2}: read single flags, or choose a later revision":
            "{0}: hubo más de {1} cambios desde la revisión {2}: consulta flags individuales o elige una revisión posterior",
        "the history up to revision {0} was pruned: choose a later revision or time":
            "el historial hasta la revisión {0} se depuró: elige una revisión o una hora posterior",
        "the time of revision {0} was pruned: choose a revision that the history lists, or a time":
            "la hora de la revisión {0} se depuró: elige una revisión del historial o una hora",
        "the environment {0} was removed at revision {1}: choose a later one":
            "el entorno {0} se eliminó en la revisión {1}: elige una posterior",
        "some nodes run an earlier release that does not know this command; upgrade all nodes first":
            "algunos nodos ejecutan una versión anterior que no admite este cambio; actualiza todos los nodos primero",
        "the cluster has not answered in time": "el clúster no respondió a tiempo",
        "too many reads of the records wait on this node; try again, or ask another node":
            "este nodo tiene demasiadas lecturas en espera; reintenta o usa otro nodo",
        "the record store of this node is being replaced, or the node stops; try again, or ask another node":
            "este nodo está reemplazando su base de datos o se está deteniendo; reintenta o usa otro nodo",
        "too many lists of this organization wait on this node; try again, or ask another node":
            "esta organización tiene demasiadas listas en espera en este nodo; reintenta o usa otro nodo",
        "this node is stopping; ask another": "este nodo se está deteniendo; usa otro",
        "too many comparisons of this node are going on; try again later":
            "este nodo tiene demasiadas comparaciones en curso; reintenta más tarde",
        "this organization has too many pages open on this node; try again":
            "esta organización tiene demasiadas páginas abiertas en este nodo; reintenta",
        "{0:phrase}; slow down and try again": "{0}; espera un momento y reintenta",
        "this node has too many changes waiting": "este nodo tiene demasiados cambios en espera",
        "this node has too many writes waiting": "este nodo tiene demasiadas escrituras en espera",
        "this node has too many reads waiting": "este nodo tiene demasiadas lecturas en espera",
        "the leader, node {0}, has too many writes waiting":
            "el líder, el nodo {0}, tiene demasiadas escrituras en espera",
        "the clock of node {0} is {1} s ahead of that of the leader, node {2}; nothing was written; set both right (NTP), or write through another node":
            "el reloj del nodo {0} va {1} s por delante del líder, el nodo {2}; no se guardó nada; ajusta ambos (NTP) o usa otro nodo",
        "the write has {0} bytes, but no more than {1} can be replicated at once; nothing was written; write less at a time":
            "el cambio ocupa {0} bytes y solo se pueden replicar {1} a la vez; no se guardó nada; divídelo",
        "the cluster has no leader: fewer than a majority of its nodes can reach each other; nothing was written":
            "el clúster no tiene líder: no hay una mayoría de nodos conectados entre sí; no se guardó nada",
        "this node cannot hand the write to the leader: its link to it is down, or its record store is far behind; nothing was written; try another node":
            "este nodo no puede enviar el cambio al líder: perdió la conexión o está muy atrasado; no se guardó nada; usa otro nodo",
        "the leader was lost before it answered: the write may or may not have been made; read before you repeat it, or write within a session":
            "se perdió el líder antes de que respondiera: comprueba si el cambio se guardó antes de repetirlo",
        "this node could not confirm in time how far the cluster has got: it hears no leader, or is far behind; try another node, or read without a guarantee":
            "este nodo no pudo confirmar a tiempo el estado del clúster: no tiene contacto con un líder o está muy atrasado; usa otro nodo",
        "the leader did not say in time what became of the change: it may or may not be made; `bandera cluster status` shows what is so, and asking again is safe":
            "el líder no confirmó el cambio a tiempo: revisa el estado del clúster; puedes repetirlo sin riesgo",
        "this node has no such drill report": "este nodo no tiene ese informe de simulacro",
        "the form cannot be read; reload the page and send it again":
            "no se puede leer el formulario; recarga la página y envíalo de nuevo",
        "a form can have at most {0} bytes and {1} fields":
            "un formulario puede tener como máximo {0} bytes y {1} campos",
        "node {0} did not take over within an election timeout, and this node leads on; look at that node and try again":
            "el nodo {0} no asumió el liderazgo a tiempo y el líder no cambió; revisa ese nodo y reintenta",
        "node {0} does not belong to this cluster; `bandera cluster status` lists who does":
            "el nodo {0} no pertenece a este clúster",
        "node {0} has no vote, so it cannot lead; promote it first":
            "el nodo {0} no es votante y no puede ser líder; promuévelo primero",
        "the leader does not hear from node {0}; look at that node":
            "el líder no recibe respuesta del nodo {0}; revisa ese nodo",
        "the disk of node {0} is full; free some, or choose another node":
            "el disco del nodo {0} está lleno; libera espacio o elige otro nodo",
        "node {0} lacks the last {1} entries, allowed are {2}; try again when it has caught up":
            "al nodo {0} le faltan las últimas {1} entradas y se permiten {2}; reintenta cuando esté al día",
    ]
}
