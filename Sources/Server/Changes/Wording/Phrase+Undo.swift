internal import Flags

/// Undoing.
extension Phrase {
    static let notRestored = Phrase(
        en: "not restored: flag {0} still differs from revision {1} in {2}",
        es: "sin restaurar: el flag {0} aún difiere de la revisión {1} en {2}"
    )
    static let objectOf = Phrase(
        en: "{0} in {1}",
        es: "{0} de {1}"
    )
    static let nothingUndone = Phrase(
        en: "nothing was undone: {0}",
        es: "no se deshizo nada: {0}"
    )
    static let nothingToUndo = Phrase(
        en:
            "{0} is neither a change set nor a revision that changed a flag, a segment, a plan or a company of this organization",
        es:
            "{0} no es un conjunto de cambios ni una revisión que haya cambiado un flag, un segmento, un plan o una empresa de esta organización"
    )
    static let setStillWaits = Phrase(
        en: "change set {0} is not applied yet: cancel it instead",
        es: "el conjunto de cambios {0} aún no se aplicó: cancélalo"
    )
    static let setNeverApplied = Phrase(
        en: "change set {0} was never applied, so there is nothing to undo",
        es: "el conjunto de cambios {0} nunca se aplicó, así que no hay nada que deshacer"
    )
    static let rowUnreadable = Phrase(
        en: "nothing was undone: the history does not have the earlier values",
        es: "no se deshizo nada: el historial no tiene los valores anteriores"
    )
    static let undoConflict = Phrase(
        en: "{1} of {0} changed again since",
        es: "{0} volvió a cambiar después ({1})"
    )
    static let undoTurnedOffAgain = Phrase(
        en: "revision {1} turned off {0} again; to end that, undo that revision",
        es: "la revisión {1} volvió a apagar {0}; para cambiarlo, deshaz esa revisión"
    )
    static let undoRepeatedOff = Phrase(
        en:
            "{1} has asked for the same \"off\" of {0} since, in change set {2}; to end it for both, use 'flag on'",
        es:
            "{1} pidió después la misma desactivación de {0}, en el conjunto de cambios {2}; para terminarla para ambos, usa 'flag on'"
    )
    static let undoMayReverse = Phrase(
        en:
            "change set {0} has edited {1} since, and found more IDs as it wanted them than it remembers: this can reverse it for those, so repeat that edit",
        es:
            "el conjunto de cambios {0} editó {1} después, y encontró más ID como los quería de los que recuerda: esto puede revertirlo para ellos, así que repite esa edición"
    )
    static let undoAdoptedOff = Phrase(
        en:
            "the files of the source {1} have this \"off\" of {0} too; to end it, take it out of those files",
        es:
            "los archivos de la fuente {1} también tienen este apagado de {0}; para terminarlo, quítalo de esos archivos"
    )
    static let undoPassesBlock = Phrase(
        en:
            "somebody has kept {1} from {0} since, in segment {2}; to keep that, first turn the flag off for it by name",
        es:
            "alguien le quitó después {0} a {1}, en el segmento {2}; para conservarlo, apaga antes el flag para ese ID"
    )
    static let undoPassesRemoval = Phrase(
        en:
            "somebody has kept {1} from {0} since, in segment {2}; take that back first, or use 'flag on'",
        es:
            "alguien le quitó después {0} a {1}, en el segmento {2}; revierte eso primero, o usa 'flag on'"
    )
    static let editedAgain = Phrase(
        en: "this leaves out {0}, which somebody has edited again in {1} since",
        es: "esto omite a {0}, que alguien volvió a editar después en {1}"
    )
    static let undoLeavesConfirmed = Phrase(
        en:
            "change set {0} also named {1} without changing them: they stay as they are, and do not return to a waiting edit that lost them",
        es:
            "el conjunto de cambios {0} también nombró a {1} sin cambiarlos: se quedan como están, y no vuelven a una edición en espera que los perdió"
    )
    static let undoOfUnusedList = Phrase(
        en:
            "no flag uses {0}, so this changes no value; if another segment has its place, edit that one",
        es:
            "ningún flag usa {0}, así que esto no cambia ningún valor; si otro segmento ocupa su lugar, edita ese"
    )
    static let blockStays = Phrase(
        en: "{0} stays off for segment {1}, to which somebody has added",
        es: "{0} sigue apagado para el segmento {1}, al que alguien agregó entradas"
    )
    static let editedListStays = Phrase(
        en: "{0} is not removed, because somebody has edited it since",
        es: "{0} no se elimina, porque alguien lo editó después"
    )
    static let staysAdded = Phrase(
        en: "{1} keeps {0}, which the source {2} has added too",
        es: "{1} conserva a {0}, que la fuente {2} también agregó"
    )
    static let staysRemoved = Phrase(
        en: "{0} does not return to {1}, because the source {2} has removed it since",
        es: "{0} no vuelve a {1}, porque la fuente {2} lo quitó después"
    )
    static let allStayRemoved = Phrase(
        en: "{0} and {3} more do not return to {1}, because the source {2} has removed them since",
        es: "{0} y {3} más no vuelven a {1}, porque la fuente {2} los quitó después"
    )
    static let undoRemoved = Phrase(
        en: "{0} was removed since",
        es: "{0} se eliminó después"
    )
    static let undoDeletion = Phrase(
        en: "{0} was deleted for good: create it again",
        es: "{0} se eliminó definitivamente: créalo de nuevo"
    )
    static let undoRolledBack = Phrase(
        en: "{1} rolled back {0} at revision {2}",
        es: "{1} revirtió {0} en la revisión {2}"
    )
    static let undoRollback = Phrase(
        en: "{0} is rolled back: reopen it, or restore an earlier revision",
        es: "{0} está revertido: reábrelo o restaura una revisión anterior"
    )
    static let undoRelease = Phrase(
        en: "a release of {0} is running: abort it first",
        es: "hay un lanzamiento en curso para {0}: abórtalo primero"
    )
    static let undoExperiment = Phrase(
        en: "an experiment of {0} started or stopped: stop it, or start a new one",
        es: "se inició o se detuvo un experimento para {0}: detenlo o inicia uno nuevo"
    )
    static let notUndone = Phrase(
        en: "{0} stays as it is: only flags, segments, plans and companies are undone",
        es: "{0} queda como está: solo se deshacen flags, segmentos, planes y empresas"
    )
    static let draftNoMore = Phrase(
        en: "{0} cannot become a draft again, so it is turned off instead",
        es: "{0} no puede volver a ser un borrador, así que se apaga"
    )
    static let lastChangeStays = Phrase(
        en: "revision {0} changed no flag, segment, plan or company; name the change to undo",
        es:
            "la revisión {0} no cambió ningún flag, segmento, plan ni empresa; indica el cambio que quieres deshacer"
    )
    static let releaseStepStays = Phrase(
        en:
            "revision {0} steered a release, which no undo takes back: pause or abort the release, or roll the flag back",
        es:
            "la revisión {0} controló un lanzamiento, y eso no se deshace: pausa o aborta el lanzamiento, o haz un rollback del flag"
    )
    static let undoElsewhere = Phrase(
        en: "change {0} was made in {1}, not in {2}",
        es: "el cambio {0} se hizo en {1}, no en {2}"
    )
    static let undoAlsoElsewhere = Phrase(
        en: "change {0} also changed {1}; to undo all of it, name its ID",
        es: "el cambio {0} también modificó {1}; para deshacerlo por completo, indica su ID"
    )
    static let noOwnChange = Phrase(
        en: "the history of {0} has no change of yours that is left to undo; name the change",
        es: "el historial de {0} no tiene cambios tuyos por deshacer; indica el cambio"
    )
    static let noChangeLeft = Phrase(
        en: "flag {0} has no change that is left to undo",
        es: "el flag {0} no tiene cambios por deshacer"
    )
    static let laterStepsStay = Phrase(
        en:
            "this does not undo the later steps of the release of {0}: for that, roll it back to revision {1}",
        es:
            "esto no deshace los pasos posteriores del lanzamiento de {0}: para eso, haz un rollback a la revisión {1}"
    )
    static let releaseStaysEnded = Phrase(
        en: "the release of {0} does not start again",
        es: "el lanzamiento para {0} no se reinicia"
    )
}
