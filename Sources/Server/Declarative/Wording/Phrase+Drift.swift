package import Flags

/// Messages about drift and named sources.
extension Phrase {
    static let fieldsOfObject = Phrase(en: "{0} of {1}", es: "{0} de {1}")
    static let driftOfSource = Phrase(
        en:
            "drift in {0}: not applied, because the files have not changed it; to apply it, use overwrite",
        es:
            "drift en {0}: no se aplica, porque los archivos no lo cambiaron; para aplicarlo, usa overwrite"
    )
    static let driftInList = Phrase(
        en:
            "drift in {0}: what others have added or removed stays; to end the drift, copy it into the files, or discard it with overwrite",
        es:
            "drift en {0}: se conserva lo que otros agregaron o quitaron; para terminar el drift, cópialo a los archivos o descártalo con overwrite"
    )
    static let editedListStays = Phrase(
        en:
            "drift in {0}: not removed, because others have added or removed IDs; to remove it, use 'segment remove' or overwrite",
        es:
            "drift en {0}: no se elimina, porque otros agregaron o quitaron ID; para eliminarlo, usa 'segment remove' u overwrite"
    )
    static let endsStop = Phrase(
        en: "{0}, which ends what revision {1} turned off",
        es: "{0}, lo que vuelve a encender lo que apagó la revisión {1}"
    )
    static let setHasNotRun = Phrase(
        en:
            "the files sent {0} in change set {1}, which has not run; to schedule it again, send the same files with another --at, or, if a change of that flag stopped it or you have scheduled other files since, revert your commit and make it again; to write only that object now, use overwrite with a file that has no other",
        es:
            "los archivos enviaron {0} en el conjunto de cambios {1}, que no se ejecutó; para programarlo de nuevo, envía los mismos archivos con otro --at o, si un cambio de ese flag lo detuvo o programaste otros archivos después, revierte tu commit y repítelo; para escribir ahora solo ese objeto, usa overwrite con un archivo que no tenga otros"
    )
    /// The warning about the edits of a lost schedule that return.
    package static let sendsScheduleAgain = Phrase(
        en:
            "change set {0} was cancelled or stopped, and these files send edits of it again: {1}",
        es:
            "el conjunto de cambios {0} se canceló o se detuvo, y estos archivos envían de nuevo cambios suyos: {1}"
    )
    static let setAwaitsApproval = Phrase(
        en: "the files sent {0} in proposal {1}, which still waits for approval",
        es: "los archivos enviaron {0} en la propuesta {1}, que aún espera aprobación"
    )
    static let filesEndStop = Phrase(
        en: "the files change {0}, which ends what revision {1} turned off",
        es: "los archivos cambian {0}, lo que vuelve a encender lo que apagó la revisión {1}"
    )
    static let driftOfRollback = Phrase(
        en:
            "drift in {0}: not applied, because it would reverse the rollback or undo of revision {1}; correct the file, or use overwrite",
        es:
            "drift en {0}: no se aplica, porque revertiría el rollback o undo de la revisión {1}; corrige el archivo o usa overwrite"
    )
    static let driftOfStop = Phrase(
        en:
            "drift in {0}: what revision {1} turned off stays off; to end that, {2}, or use overwrite",
        es:
            "drift en {0}: lo que apagó la revisión {1} sigue apagado; para cambiarlo, {2} o usa overwrite"
    )
    static let endByTurningOn = Phrase(en: "turn the flag on", es: "enciende el flag")
    static let endException = Phrase(
        en: "run 'flag remove-exception' for an exception, remove an override or a named rule",
        es:
            "ejecuta 'flag remove-exception' para una excepción, quita un override o una regla con nombre"
    )
    static let endInSegment = Phrase(
        en: "edit the segment or its flag",
        es: "edita el segmento o su flag"
    )
    static let driftOfAudience = Phrase(
        en:
            "drift in {0}: not applied, because other users would get the rollout that is for the audience of revision {1}; copy that audience into the file, or use overwrite",
        es:
            "drift en {0}: no se aplica, porque otros usuarios recibirían el rollout que es para la audiencia de la revisión {1}; copia esa audiencia al archivo o usa overwrite"
    )
    static let audienceIsGroup = Phrase(
        en:
            "{0}: not applied, because that audience is now one of several groups; use 'flag on' for the users that you mean",
        es:
            "{0}: no se aplicó, porque esa audiencia es ahora uno de varios grupos; usa 'flag on' para los usuarios que quieras"
    )
    static let driftOfEmergency = Phrase(
        en:
            "drift in {0}: not applied, because the flag was rolled back; to release it again, use 'flag on --after-rollback', which keeps its exceptions",
        es:
            "drift en {0}: no se aplica, porque se hizo un rollback del flag; para lanzarlo de nuevo, usa 'flag on --after-rollback', que conserva sus excepciones"
    )
    static let driftOfSchedule = Phrase(
        en:
            "drift in {0}: not applied, because change set {1} is scheduled to make this change; to make it earlier, use 'schedule move' or overwrite",
        es:
            "drift en {0}: no se aplica, porque el conjunto de cambios {1} tiene programado este cambio; para adelantarlo, usa 'schedule move' u overwrite"
    )
    static let staysForSchedule = Phrase(
        en: "drift in {0}: it stays for change set {1}, which uses or removes it later",
        es:
            "drift en {0}: se conserva para el conjunto de cambios {1}, que lo usa o lo elimina después"
    )
    static let driftAwaitsSchedule = Phrase(
        en:
            "drift in {0}: some edits of the files wait for change set {1}, and what others have changed stays; to make them earlier, use 'schedule move'",
        es:
            "drift en {0}: algunos cambios de los archivos esperan al conjunto de cambios {1}, y se conserva lo que otros cambiaron; para adelantarlos, usa 'schedule move'"
    )
    static let editIgnored = Phrase(
        en:
            "the edit of {0} is not applied, because the file lists it under 'ignore'; change the flag directly",
        es:
            "la edición de {0} no se aplica, porque el archivo la incluye en 'ignore'; cambia el flag directamente"
    )
    static let rolloutHasOtherGroup = Phrase(
        en:
            "{0} is not written: the rollout is now the share of another group than in the file; export the flag again, and repeat your edit",
        es:
            "{0} no se escribe: el rollout es ahora el porcentaje de un grupo distinto al del archivo; exporta el flag de nuevo y repite tu cambio"
    )
    static let changedOnBothSides = Phrase(
        en:
            "both the files and the cluster have changed {0}: the value in the files replaces the other",
        es:
            "tanto los archivos como el clúster cambiaron {0}: el valor de los archivos reemplaza al otro"
    )
    static let elementChangedOnBothSides = Phrase(
        en:
            "both the files and the cluster have changed one element in {0}: the files decide it, but what somebody has turned off stays off",
        es:
            "tanto los archivos como el clúster cambiaron un elemento en {0}: lo deciden los archivos, pero lo que alguien apagó sigue apagado"
    )
    static let takenFromSource = Phrase(
        en: "the source {0} last applied {1}; keep each object in one source",
        es: "la fuente {0} fue la última en aplicar {1}; mantén cada objeto en una sola fuente"
    )
    static let driftDoesNotFit = Phrase(
        en:
            "nothing was changed: the changes in the files do not fit the drift in the cluster: {0}",
        es:
            "no se cambió nada: los cambios de los archivos no son compatibles con el drift del clúster: {0}"
    )
    static let resolveDrift = Phrase(
        en: "copy the cluster's values into the files, or use overwrite",
        es: "copia los valores del clúster a los archivos o usa overwrite"
    )
    /// The refusal of a source's name.
    package static let invalidSourceName = Phrase(
        en: "the name of a source has at most {0} ASCII letters, digits and characters of . _ - /",
        es:
            "el nombre de una fuente tiene como máximo {0} letras ASCII, dígitos y caracteres de . _ - /"
    )
    /// The refusal of an import with a source's name.
    package static let importHasNoSource = Phrase(
        en: "an import cannot have a source name: it keeps later edits without one",
        es:
            "una importación no admite un nombre de fuente: conserva las ediciones posteriores sin él"
    )
    /// The refusal of too many records.
    package static let tooManySourceObjects = Phrase(
        en:
            "the sources of an organization can have at most {0} objects; apply these files without a source name",
        es:
            "las fuentes de una organización admiten como máximo {0} objetos; aplica estos archivos sin nombre de fuente"
    )
    /// The warning that the records were not written after a change set.
    package static let sourceNotRecorded = Phrase(
        en:
            "the changes were accepted, but the source {0} was not updated ({1}); apply the same files again",
        es:
            "se aceptaron los cambios, pero no se actualizó la fuente {0} ({1}); vuelve a aplicar los mismos archivos"
    )
    /// The warning about a source's open proposal.
    package static let replacesProposal = Phrase(
        en: "these files replace proposal {0} of the same source",
        es: "estos archivos reemplazan la propuesta {0} de la misma fuente"
    )
    /// The same warning, if the files need no change set.
    package static let withdrawsProposal = Phrase(
        en: "these files withdraw proposal {0} of the same source, because no change remains",
        es:
            "estos archivos retiran la propuesta {0} de la misma fuente, porque no queda ningún cambio"
    )
    static let overrulesSchedule = Phrase(
        en:
            "these files overrule change set {0}, in which the same source scheduled other values for {1}: {2}",
        es:
            "estos archivos prevalecen sobre el conjunto de cambios {0}, en el que la misma fuente programó otros valores para {1}: {2}"
    )
    static let scheduleCancelled = Phrase(
        en: "applying them cancels it",
        es: "al aplicarlos, se cancela"
    )
    static let restIsScheduled = Phrase(
        en: "a new change set makes its remaining changes at the same time",
        es: "un conjunto nuevo hace sus demás cambios a la misma hora"
    )
    static let restIsProposed = Phrase(
        en: "its remaining changes are proposed for the same time, and need new approvals",
        es: "sus demás cambios se proponen para la misma hora y necesitan nuevas aprobaciones"
    )
    static let restIsLost = Phrase(
        en:
            "these files cancelled change set {0}, and its remaining changes ({1}) cannot be scheduled again: {2}; correct that, and schedule them with overwrite",
        es:
            "estos archivos cancelaron el conjunto de cambios {0}, y sus demás cambios ({1}) no se pueden programar de nuevo: {2}; corrígelo y prográmalos con overwrite"
    )
    /// The warning that names the replacement of an overruled schedule.
    package static let replacesSchedule = Phrase(
        en: "change set {0} replaces change set {1}",
        es: "el conjunto de cambios {0} reemplaza al conjunto {1}"
    )
    /// An effect of such a change set.
    package static let replacementGives = Phrase(
        en: "with change set {0}, {1}",
        es: "con el conjunto de cambios {0}, {1}"
    )
    /// The advice for a pipeline that may not remove overrides.
    package static let filesRemoveOverrides = Phrase(
        en:
            "the files remove overrides of {0}; to keep them, name a source or add 'ignore: [overrides]'",
        es:
            "los archivos eliminan overrides de {0}; para conservarlos, indica una fuente o agrega 'ignore: [overrides]'"
    )
}
