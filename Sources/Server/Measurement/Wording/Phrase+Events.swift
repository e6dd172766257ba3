internal import Advice
internal import FlagStore
package import Flags

/// The messages about raw events and saved metrics.
extension Phrase {
    static let invalidEventReaders = Phrase(
        en: "readers must be viewer, developer, release_manager or organization_admin",
        es: "readers debe ser viewer, developer, release_manager u organization_admin"
    )
    static let eventsWithheld = Phrase(
        en: "reading the raw events of {0} requires the role {1}: ask an administrator",
        es: "ver los eventos sin procesar de {0} requiere el rol {1}: consulta a un administrador"
    )
    static let tooManyEventQueries = Phrase(
        en: "too many queries of events run on this node: try again, or ask another node",
        es: "hay demasiadas consultas de eventos en este nodo: reintenta o pregunta a otro nodo"
    )
    static let engineFailed = Phrase(
        en:
            "the event engine did not answer the query: try again or choose a shorter period; the log of node {0} has the cause",
        es:
            "el motor de eventos no respondió la consulta: reintenta o elige un período más corto; el log del nodo {0} tiene la causa"
    )
    static let engineUnusable = Phrase(
        en:
            "node {0} cannot use the event engine, which is down or configured wrongly; new events wait on the nodes: an operator finds the cause in the log of that node",
        es:
            "el nodo {0} no puede usar el motor de eventos, que está caído o mal configurado; los eventos nuevos esperan en los nodos: un operador encuentra la causa en el log de ese nodo"
    )
    static let tooManyQueryChecks = Phrase(
        en: "too many Prometheus queries are being checked; try again",
        es: "se están revisando demasiadas consultas de Prometheus; vuelve a intentarlo"
    )
    static let eventsNotKept = Phrase(
        en:
            "{0} keeps no events: an administrator can turn that on with 'bandera events keep --days 30 -e {1}'",
        es:
            "{0} no guarda eventos: un administrador puede activarlo con 'bandera events keep --days 30 -e {1}'"
    )
    static let emptyEventPeriod = Phrase(
        en: "the period is empty: its start must be before its end",
        es: "el período está vacío: su inicio debe ser anterior a su fin"
    )
    static let invalidEventPosition = Phrase(
        en: "after must be the next of an earlier response of the same kind",
        es: "after debe ser el next de una respuesta anterior del mismo tipo"
    )
    static let tooManyEventRows = Phrase(
        en: "a page has at most {0} events: ask for the next page, or export them",
        es: "una página tiene hasta {0} eventos: pide la página siguiente o expórtalos"
    )
    static let unknownEventFormat = Phrase(
        en: "{0} is no format of events: use csv or jsonl",
        es: "{0} no es un formato de eventos: usa csv o jsonl"
    )
    static let incompleteExport = Phrase(
        en:
            "the export may lack the events of node {0} ({1}): try again later, or accept that with --partial (partial=true)",
        es:
            "a la exportación pueden faltarle los eventos del nodo {0} ({1}): reintenta más tarde o acéptalo con --partial (partial=true)"
    )
    static let tooManyJoinedUnits = Phrase(
        en:
            "the period has more than {0} units, the limit without an event engine: choose a shorter one",
        es:
            "el período tiene más de {0} unidades, el límite sin un motor de eventos: elige uno más corto"
    )
    static let conflictingBreakdown = Phrase(
        en:
            "name only one of a flag, an experiment and a holdout, and no period with an experiment",
        es: "indica solo un flag, un experimento o un holdout, y ningún período con un experimento"
    )
    static let noExperimentToBreakDown = Phrase(
        en: "there is no experiment {0} in {1}",
        es: "no existe el experimento {0} en {1}"
    )
    static let tooManyBreakdownMetrics = Phrase(
        en: "a breakdown has at most {0} metrics",
        es: "un desglose tiene hasta {0} métricas"
    )
    static let banditBreakdown = Phrase(
        en:
            "the weights of a bandit change, so its arms cannot be compared: break down its flag instead",
        es:
            "los pesos de un bandit cambian, así que sus grupos no se pueden comparar: desglosa su flag"
    )
    static let unitNotKept = Phrase(
        en: "events have a user and a company, but not the unit {0}",
        es: "los eventos tienen usuario y empresa, pero no la unidad {0}"
    )
    static let noCohortEvents = Phrase(
        en:
            "no events match; SDKs of earlier releases send no raw events, and events without a user do not count",
        es:
            "ningún evento coincide; los SDK de versiones anteriores no envían eventos, y los eventos sin usuario no cuentan"
    )
    static let noMetricEvents = Phrase(
        en:
            "no unit has the event {0} with a count or value: check its name, and that the application tracks it",
        es:
            "ninguna unidad tiene el evento {0} con un conteo o valor: verifica su nombre y que la aplicación lo registre"
    )
    static let mixedUnits = Phrase(
        en: "{0} units had several variations, and are excluded",
        es: "{0} unidades tuvieron varias variaciones y se excluyen"
    )
    static let brokenCohortSplit = Phrase(
        en: "the sizes of the groups contradict their weights, so the comparison cannot be trusted",
        es:
            "los tamaños de los grupos contradicen sus pesos, así que la comparación no es confiable"
    )
    static let eventsBeginLater = Phrase(
        en: "events are kept only from {0} on, after the start of the experiment",
        es: "los eventos se guardan solo desde {0}, después del inicio del experimento"
    )
    static let breakdownHasClients = Phrase(
        en: "the figures include outcomes from client_sdk tokens, which the experiment excludes",
        es: "las cifras incluyen resultados de tokens client_sdk, que el experimento excluye"
    )
    static let openWindows = Phrase(
        en: "the figures are provisional: they include units whose conversion window has not ended",
        es:
            "las cifras son provisionales: incluyen unidades cuya ventana de conversión no ha terminado"
    )
    static let plannedUnitsNeedEngine = Phrase(
        en:
            "more than {0} planned units need an event engine, and an environment that keeps events: plan for a larger effect",
        es:
            "más de {0} unidades planificadas requieren un motor de eventos y un entorno que guarde eventos: planifica un efecto mayor"
    )
    static let tooManyEventDays = Phrase(
        en: "events can be kept for at most {0} days",
        es: "los eventos se pueden guardar hasta {0} días"
    )
    static let deletesAllEvents = Phrase(
        en: "this deletes all events of {0}",
        es: "esto elimina todos los eventos de {0}"
    )
    static let deletesOlderEvents = Phrase(
        en: "this deletes the events of {0} that are older than {1} days",
        es: "esto elimina los eventos de {0} de más de {1} días"
    )
    static let confirmDiscard = Phrase(
        en:
            "{0} and cannot be undone: confirm it with the option discard (--discard on the command line)",
        es:
            "{0} y no se puede deshacer: confírmalo con la opción discard (--discard en la línea de comandos)"
    )
    static let erasedUsersOutOfRange = Phrase(
        en: "name 1 to {0} users or companies, none of them empty",
        es: "indica de 1 a {0} usuarios o empresas, ninguno vacío"
    )
    static let erasedUserWithoutEvents = Phrase(
        en:
            "no events were found for this user; the ID must match exactly, and several IDs need separate arguments or elements",
        es:
            "no se encontraron eventos de este usuario; el ID debe coincidir exactamente, y varios ID requieren argumentos o elementos separados"
    )
    static let erasedUsersWithoutEvents = Phrase(
        en:
            "no events were found for the users at these positions in your list: {0}; an ID must match exactly",
        es:
            "no se encontraron eventos de los usuarios en estas posiciones de tu lista: {0}; el ID debe coincidir exactamente"
    )
    static let erasedCompaniesWithoutEvents = Phrase(
        en: "no events were found for these companies: {0}; a name must match exactly",
        es: "no se encontraron eventos de estas empresas: {0}; el nombre debe coincidir exactamente"
    )
    static let formerEngineKeepsEvents = Phrase(
        en:
            "an event engine that the nodes used before keeps its copies, unless an operator has dropped its tables or configured it again",
        es:
            "un motor de eventos que los nodos usaron antes conserva sus copias, salvo que un operador haya eliminado sus tablas o lo haya vuelto a configurar"
    )
    static let erasesForgottenEvents = Phrase(
        en:
            "this also deletes any events of the organization that have been unreadable since the cluster was restored, whoever their users are",
        es:
            "esto también elimina los eventos de la organización que no se puedan leer desde que se restauró el clúster, sean de quien sean"
    )
    static let lostNodeKeepsEvents = Phrase(
        en:
            "the disk of a node that the cluster has lost keeps its copies, unless an operator has wiped it",
        es:
            "el disco de un nodo que el clúster perdió conserva sus copias, salvo que un operador lo haya borrado"
    )
    static let eventsLeftBehind = Phrase(
        en:
            "node {0} could not be reached, so any raw events that only it had are lost; wipe its data folder, because no erasure reaches it",
        es:
            "no se pudo alcanzar el nodo {0}, así que se pierden los eventos sin agregar que solo él tuviera; borra su carpeta de datos, porque ningún borrado la alcanza"
    )
    static let handsOverEvents = Phrase(
        en:
            "node {0} is still handing over its raw events, for which it must reach another node with free disk space, and any engine: repeat the request, as --wait 10m does; to remove it without them, stop it first",
        es:
            "el nodo {0} todavía está entregando sus eventos sin agregar, y para eso debe alcanzar otro nodo con espacio en disco y el motor, si lo hay: repite la solicitud, como hace --wait 10m; para quitarlo sin ellos, detenlo primero"
    )
    static let stepWithoutRelease = Phrase(
        en:
            "a step needs the experiment of a release with guardrails that ran with version 0.4 or later",
        es:
            "un paso requiere el experimento de un lanzamiento con guardrails ejecutado con la versión 0.4 o posterior"
    )
    static let stepNotMeasured = Phrase(
        en: "the release has not measured step {0}: choose among {1}",
        es: "el lanzamiento no ha medido el paso {0}: elige entre {1}"
    )
    static let stepWithoutControl = Phrase(
        en: "this step has no control group: choose an earlier step to compare",
        es: "este paso no tiene grupo de control: elige un paso anterior para comparar"
    )
    static let holdoutEnded = Phrase(
        en: "the holdout has ended, so the comparison stops at its last change, {0}",
        es: "el holdout terminó, así que la comparación llega hasta su último cambio, {0}"
    )
    static let noHoldoutEvents = Phrase(
        en:
            "no evaluation in this period was behind this holdout: it is the flag that an experiment names with --holdout",
        es:
            "ninguna evaluación de este período estuvo detrás de este holdout: es el flag que un experimento nombra con --holdout"
    )
    static let erasurePending = Phrase(
        en:
            "a node or the event engine does not answer: it keeps its copies until it returns, and then deletes them",
        es:
            "un nodo o el motor de eventos no responde: conserva sus copias hasta que vuelva, y entonces las elimina"
    )
    static let reasonNamesErasedUser = Phrase(
        en:
            "the reason names an erased user, and the history would keep it: use a ticket number instead",
        es:
            "el motivo nombra a un usuario borrado y el historial lo conservaría: usa un número de ticket"
    )
    static let metricsOfNobody = Phrase(
        en: "there is no organization {0}",
        es: "no existe la organización {0}"
    )
    static let invalidMetricName = Phrase(
        en: "the name {0} must have 1 to 60 lowercase letters, digits, _ and -",
        es: "el nombre {0} debe tener de 1 a 60 minúsculas, dígitos, _ y -"
    )
    static let metricDescription = Phrase(
        en: "the description",
        es: "la descripción"
    )
    static let tooManySavedMetrics = Phrase(
        en: "an organization can save at most {0} metrics: remove one first",
        es: "una organización puede guardar hasta {0} métricas: elimina una primero"
    )

    /// A warning of a breakdown or an erasure, read back into its entry.
    package static func eventWarning(_ english: String) -> Phrase {
        let entries: [Phrase] = [
            .noCohortEvents, .noMetricEvents, .mixedUnits, .brokenCohortSplit, .eventsBeginLater,
            .breakdownHasClients, .openWindows, .holdoutEnded, .noHoldoutEvents,
            .erasedUsersWithoutEvents, .erasurePending, .erasedCompaniesWithoutEvents,
            .formerEngineKeepsEvents, .lostNodeKeepsEvents, .erasesForgottenEvents,
            .stepWithoutControl, .erasedUserWithoutEvents,
        ]
        return Phrase(stored: english, among: entries)
    }
    static let noPrometheus = Phrase(
        en:
            "no Prometheus server is configured for organization {0}: guardrails with a query cannot pass until an operator adds one",
        es:
            "la organización {0} no tiene un servidor Prometheus: los guardrails con consulta no se cumplirán hasta que un operador configure uno"
    )
    static let queryRejected = Phrase(
        en: "guardrail {0} cannot be checked: {1}; correct its query",
        es: "el guardrail {0} no se puede revisar: {1}; corrige su consulta"
    )
    static let queryUnanswered = Phrase(
        en: "guardrail {0} cannot pass until its query has a complete result: {1}",
        es: "el guardrail {0} no se cumplirá hasta que su consulta tenga un resultado completo: {1}"
    )
    static let queryAlreadyBreached = Phrase(
        en: "the query of guardrail {0} already exceeds its maximum, so it is breached at once",
        es: "la consulta del guardrail {0} ya supera su máximo, así que se incumple de inmediato"
    )
    static let losesGuardrail = Phrase(
        en: "the guardrail '{1}' of {0} no longer applies",
        es: "el guardrail '{1}' de {0} deja de aplicarse"
    )
    static let skipsCheck = Phrase(
        en: "the step is skipped although a check holds it. {0}",
        es: "el paso se salta aunque una revisión lo retiene. {0}"
    )
}
