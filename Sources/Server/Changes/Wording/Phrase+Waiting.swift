package import Flags

/// Changes that wait for a time or for approvals.
extension Phrase {
    static let filesRunEarlier = Phrase(
        en: "change set {0} makes these changes earlier, at {1}; to postpone it: {2}",
        es: "el conjunto de cambios {0} hace estos cambios antes, el {1}; para posponerlo: {2}"
    )
    static let createsOtherwise = Phrase(
        en:
            "change set {0} will create {1} with other values than these files: withdraw it, and apply them again with --at {2}: {3}",
        es:
            "el conjunto de cambios {0} creará {1} con valores distintos a los de estos archivos: retíralo, y aplícalos de nuevo con --at {2}: {3}"
    )
    static let writesTakenBack = Phrase(
        en:
            "these files replace {0}, and can reverse the rollback or undo of revision {1}; with a source, they write only their own edits",
        es:
            "estos archivos reemplazan {0}, y pueden revertir el rollback o undo de la revisión {1}; con una fuente, solo escriben sus propios cambios"
    )
    static let precedesStoppedFiles = Phrase(
        en:
            "this changes flag {0} now, although the files of change set {1}, which was stopped, were for {2}; to keep that time, use --at",
        es:
            "esto cambia el flag {0} ahora, aunque los archivos del conjunto de cambios {1}, que se detuvo, eran para el {2}; para conservar esa hora, usa --at"
    )
    /// A time as the organization reads it; the second argument has it in RFC 3339, for other formats.
    package static let scheduledTime = Phrase(en: "{0}", es: "{0}")
    static let proposeOneAtATime = Phrase(
        en: "this environment requires approvals: propose one change of {0} at a time",
        es: "este entorno requiere aprobaciones: propón un solo cambio de {0} a la vez"
    )
    static let offUntilStart = Phrase(
        en:
            "flag {0} is on now, and this start date turns it off until {1}: to make a change later instead, schedule it (with “At…” in the panel, or --at in the command line)",
        es:
            "el flag {0} está encendido, y esta fecha de inicio lo apaga hasta el {1}: para hacer un cambio más tarde, prográmalo (con «Más tarde…» en el panel, o --at en la línea de comandos)"
    )
    static let alreadySoThen = Phrase(
        en: "after the earlier schedules, this changes nothing",
        es: "tras los cambios programados antes, esto no cambia nada"
    )
    static let runsEarlier = Phrase(
        en:
            "change set {0} changes {1} first, at {2}: the differences and effects shown here assume that it runs",
        es:
            "el conjunto de cambios {0} cambia {1} antes, el {2}: las diferencias y los efectos mostrados suponen que se ejecuta"
    )
    static let runEarlier = Phrase(
        en: "change sets {0} run first: the differences and effects shown here assume that they do",
        es:
            "los conjuntos de cambios {0} se ejecutan antes: las diferencias y los efectos mostrados lo suponen"
    )
    static let staysUntilApproval = Phrase(
        en: "change set {0} still runs at its time, unless this is approved before that",
        es: "el conjunto de cambios {0} aún se ejecuta a su hora, salvo que esto se apruebe antes"
    )
    static let approvalEnds = Phrase(
        en:
            "this cancels the approved change set {0}: its replacement runs only after new approvals",
        es:
            "esto cancela el conjunto de cambios aprobado {0}: su reemplazo solo se ejecuta con nuevas aprobaciones"
    )
    static let timeKeepsLaterOnes = Phrase(
        en:
            "a proposal without a time precedes no schedule for certain; to keep the later ones, name a time before them, such as --at 1h",
        es:
            "no es seguro que una propuesta sin hora preceda a un cambio programado; para conservar los posteriores, indica una hora anterior a ellos, como --at 1h"
    )
    static let waitsUnderOtherID = Phrase(
        en: "change set {0} was replaced by change set {1}: use that ID",
        es: "el conjunto de cambios {0} fue reemplazado por el conjunto {1}: usa ese ID"
    )
    static let scheduleStaysBlocked = Phrase(
        en: "as things stand, change set {0} will not run: {1}",
        es: "tal como están las cosas, el conjunto de cambios {0} no se ejecutará: {1}"
    )
    static let releaseStaysBlocked = Phrase(
        en:
            "the next step does not start: {0}; a new author or reviewer must resume the release to take it over",
        es:
            "el siguiente paso no comienza: {0}; un nuevo autor o revisor debe reanudar el lanzamiento para asumirlo"
    )
    static let releaseStaysHeld = Phrase(
        en: "the next step does not start: {0}",
        es: "el siguiente paso no comienza: {0}"
    )
    static let outdatedStays = Phrase(
        en: "change {0} is outdated, and would overwrite a later change: make a new one",
        es: "el cambio {0} está desactualizado y sobrescribiría uno posterior: crea uno nuevo"
    )
    static let nothingToRetry = Phrase(
        en:
            "flag {0} has no release to retry: only its last release can be retried, after a rollback",
        es:
            "el flag {0} no tiene un lanzamiento que reintentar: solo se reintenta el último, tras un rollback"
    )
    static let alreadyProposed = Phrase(
        en: "you already proposed this change: it is the same proposal, {0}",
        es: "ya propusiste este cambio: es la misma propuesta, {0}"
    )

    static let endsExceptionLater = Phrase(
        en: "change set {0} will still end the exception for {1}; to stop it: {2}",
        es: "el conjunto de cambios {0} aún terminará la excepción para {1}; para detenerlo: {2}"
    )
    static let changesAdopted = Phrase(
        en:
            "{1} has this edit already, and change set {0} will still change it at {2}; to stop it: {3}",
        es:
            "{1} ya tiene esta edición, y el conjunto de cambios {0} aún lo cambiará el {2}; para detenerlo: {3}"
    )
    static let offNeedsNoProposal = Phrase(
        en:
            "this is off already, so there is nothing to propose; to stop change set {0}, which would end that, send it without a proposal: it needs no approval",
        es:
            "esto ya está apagado, así que no hay nada que proponer; para detener el conjunto de cambios {0}, que lo terminaría, envíalo sin propuesta: no necesita aprobación"
    )
    static let filesStopStart = Phrase(
        en: "this stops change set {0}, which would turn flag {1} on",
        es: "esto detiene el conjunto de cambios {0}, que encendería el flag {1}"
    )
    static let passesWaitingStop = Phrase(
        en:
            "change set {0} will turn {1} off for {2}, but {3} will come first; to change that, turn it off for them too",
        es:
            "el conjunto de cambios {0} apagará {1} para {2}, pero {3} irá antes; para cambiarlo, apágalo también para ellos"
    )
    static let turnsOnAt = Phrase(
        en: "change set {0} will still turn flag {1} on at {2}; to stop it: {3}",
        es: "el conjunto de cambios {0} aún encenderá el flag {1} el {2}; para detenerlo: {3}"
    )
    static let raisesRolloutLater = Phrase(
        en:
            "change set {0} will still raise the rollout of flag {1} to {2} %, which counts once it is on again; to stop it: {3}",
        es:
            "el conjunto de cambios {0} aún subirá el rollout del flag {1} al {2} %, que valdrá cuando se encienda de nuevo; para detenerlo: {3}"
    )
    static let turnsOnLater = Phrase(
        en: "proposal {0} will still turn flag {1} on once it is approved; to stop it: {2}",
        es:
            "la propuesta {0} aún encenderá el flag {1} cuando se apruebe; para detenerlo: {2}"
    )
}
