internal import Flags

/// The links, the timing, the backups and the group of a cluster.
extension Phrase {
    static let nodeInRegion = Phrase(en: "node {0} ({1})", es: "el nodo {0} ({1})")
    static let linkIsBroken = Phrase(
        en: "The link between {0} and {1} is broken.",
        es: "El enlace entre {0} y {1} está roto."
    )
    static let repairLink = Phrase(
        en: "Check the network and the firewalls between their peer addresses.",
        es: "Revisa la red y los firewalls entre sus direcciones peer."
    )
    static let linkSparesLeader = Phrase(
        en:
            "The leader is at neither end, so writes are not affected. Check the network and the firewalls between their peer addresses.",
        es:
            "El líder no está en ninguno de los extremos, así que no afecta a las escrituras. Revisa la red y los firewalls entre sus direcciones peer."
    )
    static let leadershipWillMove = Phrase(
        en:
            "Until leadership moves, which takes a few seconds, {0} has no leader. If it does not move, run 'bandera cluster transfer --to {1}'. Then repair the link.",
        es:
            "Hasta que cambie el líder, en unos segundos, {0} no tiene líder. Si no cambia, ejecuta 'bandera cluster transfer --to {1}'. Luego repara el enlace."
    )
    static let noVoterReachesAll = Phrase(
        en:
            "No healthy voter reaches all nodes, so {0} has no leader. Repair the network or the firewalls between their peer addresses now.",
        es:
            "Ningún votante sano alcanza a todos los nodos, así que {0} no tiene líder. Repara ahora la red o los firewalls entre sus direcciones peer."
    )
    static let timingTooShort = Phrase(
        en:
            "The election timeout that {0} has configured, {1} ms, is too short for the distance between the voters.",
        es:
            "El timeout de elección que tiene configurado {0}, {1} ms, es demasiado corto para la distancia entre los votantes."
    )
    static let removeTiming = Phrase(
        en:
            "Remove 'timing' from its configuration and restart it; the timing then follows the network.",
        es: "Quita 'timing' de su configuración y reinícialo; los tiempos se adaptarán a la red."
    )
    static let backupsNotConfigured = Phrase(
        en: "No scheduled backups are configured.",
        es: "No hay respaldos programados."
    )
    static let noBackupYet = Phrase(
        en: "No scheduled backup exists yet.",
        es: "Aún no existe ningún respaldo programado."
    )
    static let newestBackup = Phrase(
        en: "The newest backup is {0} old; the interval is {1}.",
        es: "El último respaldo es de hace {0}; el intervalo es de {1}."
    )
    static let backupsFail = Phrase(
        en: "Scheduled backups fail on {0}.",
        es: "Los respaldos programados fallan en {0}."
    )
    static let readBackupLog = Phrase(
        en: "The event 'backup failed' in its log has the cause.",
        es: "El evento 'backup failed' de su log indica la causa."
    )
    static let memoryIsLow = Phrase(
        en: "Memory is nearly used up on {0}, so changes that add data are rejected.",
        es:
            "La memoria está casi agotada en {0}, así que se rechazan los cambios que agregan datos."
    )
    static let addMemory = Phrase(
        en:
            "Give the nodes more memory, or remove data: 'bandera overview --by-organization' shows who uses it.",
        es:
            "Da más memoria a los nodos o elimina datos: 'bandera overview --by-organization' muestra quién la usa."
    )
    static let eventFileFails = Phrase(
        en: "Raw events are lost on {0}: its disk is nearly full, or its file events.sqlite fails.",
        es:
            "Se pierden eventos sin agregar en {0}: su disco está casi lleno, o su archivo events.sqlite falla."
    )
    static let readEventFileLog = Phrase(
        en: "The event 'cannot keep raw events' in its log has the cause.",
        es: "El evento 'cannot keep raw events' de su log indica la causa."
    )
    static let eventEngineFails = Phrase(
        en: "Raw events wait on {0}, which cannot deliver them to {1}.",
        es: "Los eventos sin agregar esperan en {0}, que no puede entregarlos a {1}."
    )
    static let readEventEngineLog = Phrase(
        en: "The event 'cannot deliver raw events' in its log has the cause.",
        es: "El evento 'cannot deliver raw events' de su log indica la causa."
    )
    static let engineReplicaFails = Phrase(
        en: "A replica of the event engine is down or behind.",
        es: "Una réplica del motor de eventos está caída o atrasada."
    )
    static let engineDeletionsWait = Phrase(
        en: "The event engine has not finished deleting erased or expired events.",
        es: "El motor de eventos no ha terminado de eliminar eventos borrados o vencidos."
    )
    static let engineLacksUnicode = Phrase(
        en: "The event engine's database is not in UTF-8, so it rejects some events.",
        es: "La base de datos del motor de eventos no usa UTF-8, así que rechaza algunos eventos."
    )
    static let engineHasUnknownEvents = Phrase(
        en: "The event engine has events that the restored cluster cannot read or expire.",
        es:
            "El motor de eventos tiene eventos que el clúster restaurado no puede leer ni hacer vencer."
    )
    static let engineHasLostEvents = Phrase(
        en: "The event engine was recently restored or replaced, so events may be missing.",
        es:
            "El motor de eventos se restauró o se reemplazó hace poco, así que pueden faltar eventos."
    )
    static let readEngineWarningLog = Phrase(
        en: "The event 'the event engine needs attention' in the log of {0} has the details.",
        es: "El evento 'the event engine needs attention' del log de {0} tiene los detalles."
    )
    static let eventStoragesDiffer = Phrase(
        en: "Queries of raw events are incomplete: {0} uses {1}, but {2} uses {3}.",
        es: "Las consultas de eventos sin agregar están incompletas: {0} usa {1}, pero {2} usa {3}."
    )
    static let alignEventStorages = Phrase(
        en: "Give all nodes the same setting events.engine.",
        es: "Pon el mismo ajuste events.engine en todos los nodos."
    )
    static let leaderLacksBackups = Phrase(
        en: "The leader, {0}, has no schedule, so no backups are made.",
        es: "El líder, {0}, no tiene respaldos programados, así que no se crea ninguno."
    )
    static let configureBackups = Phrase(
        en: "Add 'backup' to the configuration of every voter.",
        es: "Agrega 'backup' a la configuración de cada votante."
    )
    static let backupOverdue = Phrase(
        en: "The newest backup is older than two intervals.",
        es: "El último respaldo tiene más de dos intervalos."
    )
    static let backUpNow = Phrase(
        en: "Make one now with 'bandera cluster backup'.",
        es: "Crea uno ahora con 'bandera cluster backup'."
    )

    static let secondCluster = Phrase(
        en: "{0} has the data of a second cluster, so clients see different flags.",
        es:
            "{0} tiene los datos de un segundo clúster, así que los clientes ven flags distintos."
    )
    static let keepOneCluster = Phrase(
        en:
            "Each can have changes that the other lacks: compare them with 'bandera export --endpoint ADDRESS', and choose one. Stop the nodes of the other, move their data away, and let them join as new nodes.",
        es:
            "Cada uno puede tener cambios que el otro no tiene: compáralos con 'bandera export --endpoint ADDRESS' y elige uno. Detén los nodos del otro, mueve sus datos a otro lugar y únelos como nodos nuevos."
    )
    static let nodeIsNoMember = Phrase(
        en: "{0} is part of the group, but not a member of the cluster.",
        es: "{0} forma parte del grupo, pero no es miembro del clúster."
    )
    static let startOrLowerCount = Phrase(
        en: "Start it and read its log, or lower 'group.count'.",
        es: "Inícialo y lee su log, o reduce 'group.count'."
    )
}
