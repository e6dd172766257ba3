package import Flags

/// Turning a flag on and off.
extension Phrase {
    static let isOnIn = Phrase(
        en: "{0} is on in {1} for {2}",
        es: "{0} está encendido en {1} para {2}"
    )
    static let willBeOnIn = Phrase(
        en: "{0} will be on in {1} for {2}",
        es: "{0} estará encendido en {1} para {2}"
    )
    static let isOnFor = Phrase(
        en: "{0} is on for {1} in {2}",
        es: "{0} está encendido para {1} en {2}"
    )
    static let willBeOnFor = Phrase(
        en: "{0} will be on for {1} in {2}",
        es: "{0} estará encendido para {1} en {2}"
    )
    static let isAlsoOnFor = Phrase(
        en: "{0} is also on for {1} in {2}",
        es: "{0} también está encendido para {1} en {2}"
    )
    static let willAlsoBeOnFor = Phrase(
        en: "{0} will also be on for {1} in {2}",
        es: "{0} también estará encendido para {1} en {2}"
    )
    static let isOffFor = Phrase(
        en: "{0} is off for {1} in {2}",
        es: "{0} está apagado para {1} en {2}"
    )
    static let willBeOffFor = Phrase(
        en: "{0} will be off for {1} in {2}",
        es: "{0} estará apagado para {1} en {2}"
    )
    static let isOffNow = Phrase(
        en: "{0} is off in {1}: everybody gets {2}",
        es: "{0} está apagado en {1}: todos reciben {2}"
    )
    static let willBeOff = Phrase(
        en: "{0} will be off in {1}: everybody gets {2}",
        es: "{0} estará apagado en {1}: todos reciben {2}"
    )
    static let staysOnFor = Phrase(
        en: "{0}; it stays on for {1}",
        es: "{0}; sigue encendido para {1}"
    )
    static let staysOffFor = Phrase(
        en: "{0}; it stays off for {1}",
        es: "{0}; sigue apagado para {1}"
    )
    static let nobodyGains = Phrase(
        en: "{0}, but it is not on for them either",
        es: "{0}, pero tampoco está encendido para esos usuarios"
    )
    static let onlyWithin = Phrase(
        en: "{0}; among them, it is on only for {1}",
        es: "{0}; entre ellos, solo está encendido para {1}"
    )
    static let replacesOverride = Phrase(
        en: "this deletes the override of flag {0} for {1}; an undo brings it back",
        es: "esto elimina el override del flag {0} para {1}; vuelve si deshaces el cambio"
    )
    static let replacesPilot = Phrase(
        en:
            "this ends the pilot of flag {0} for {1}; an undo brings it back, but removing the exception does not",
        es:
            "esto termina el piloto del flag {0} para {1}; vuelve si deshaces el cambio, pero no si quitas la excepción"
    )
    static let replacesRule = Phrase(
        en: "this deletes the rule {1} of flag {0}; an undo brings it back",
        es: "esto elimina la regla {1} del flag {0}; vuelve si deshaces el cambio"
    )
    static let lockHoldsUsers = Phrase(
        en: "flag {0} is locked for {1}: if the named users belong to it, they keep that value",
        es:
            "el flag {0} está bloqueado para {1}: si los usuarios indicados pertenecen a ella, conservan ese valor"
    )
    static let pilotIsNotDivided = Phrase(
        en: "the weights of flag {0} do not divide this group: all its users get {1}",
        es: "los pesos del flag {0} no reparten este grupo: todos sus usuarios reciben {1}"
    )
    static let groupIsDivided = Phrase(
        en:
            "these users are already in the rollout of flag {0}, which its weights divide; to give them all one variation, add a rule",
        es:
            "estos usuarios ya están en el rollout del flag {0}, que sus pesos reparten; para darles a todos una variación, agrega una regla"
    )
    static let weightsNeedSegment = Phrase(
        en:
            "flag {0} was not changed: its weights cannot divide this group; put the condition into a segment, and give the percentage to that",
        es:
            "el flag {0} no cambió: sus pesos no pueden repartir este grupo; pon la condición en un segmento, y dale el porcentaje a este"
    )
    static let lacksException = Phrase(
        en: "{0} has no exception for {1} in {2}",
        es: "{0} no tiene una excepción para {1} en {2}"
    )
    static let exceptionOfWhom = Phrase(
        en: "'remove_exception' needs the users of the exception, and 'on' must be false",
        es: "'remove_exception' necesita los usuarios de la excepción, y 'on' debe ser false"
    )
    static let someChangeValue = Phrase(
        en: "{0}; some who had it get another variation",
        es: "{0}; algunos que ya lo tenían reciben otra variación"
    )
    static let standsAgainst = Phrase(
        en: "flag {0} was not changed: {1} stands against it; change or remove that first",
        es: "el flag {0} no cambió: lo impide {1}; cambia o quita eso primero"
    )
    static let onIsOff = Phrase(
        en:
            "flag {0} was not changed: its on and off variations are both '{1}'; change one of them first",
        es:
            "el flag {0} no cambió: sus variaciones de encendido y de apagado son ambas '{1}'; cambia antes una de ellas"
    )
    static let editFlagFirst = Phrase(en: "edit the flag first", es: "edita antes el flag")
    static let wouldMoveOthers = Phrase(
        en:
            "flag {0} was not changed: replacing {1} would affect other users; change or remove that first",
        es:
            "el flag {0} no cambió: reemplazar {1} afectaría a otros usuarios; cambia o quita eso primero"
    )
    static let theOverride = Phrase(en: "the {0} override \"{1}\"", es: "el override de {0} «{1}»")
    static let theTarget = Phrase(en: "the target \"{0}\"", es: "la lista «{0}»")
    static let theRule = Phrase(en: "the rule \"{0}\"", es: "la regla «{0}»")
    static let theSplit = Phrase(
        en: "the split of its rollout among variations",
        es: "el reparto de su rollout entre variaciones"
    )
    static let emptyID = Phrase(
        en: "a list of users, companies, plans, roles or regions has an empty entry",
        es: "una lista de usuarios, empresas, planes, roles o regiones tiene una entrada vacía"
    )
    static let isOnAlready = Phrase(
        en: "flag {0} is already on, and keeps its users",
        es: "el flag {0} ya está encendido y conserva sus usuarios"
    )
    static let toGiveItToAll = Phrase(
        en: "{0}; to give it to all, {1}",
        es: "{0}; para dárselo a todos, {1}"
    )
    /// Advice that the panel gives in the words of its own fields.
    package static let runForEverybody = Phrase(
        en: "run 'bandera flag on {0} --everybody -e {1}'",
        es: "ejecuta 'bandera flag on {0} --everybody -e {1}'"
    )
    package static let useEverybody = Phrase(en: "use --everybody instead", es: "usa --everybody")
    package static let addOnly = Phrase(en: "add --only", es: "agrega --only")
    package static let runOnFirst = Phrase(
        en: "run 'bandera flag on {0} -e {1}' first",
        es: "ejecuta antes 'bandera flag on {0} -e {1}'"
    )
    package static let scheduleOnFirst = Phrase(
        en: "schedule 'bandera flag on {0} -e {1}' for an earlier time first",
        es: "programa antes 'bandera flag on {0} -e {1}' para una hora anterior"
    )
    package static let removeException = Phrase(
        en: "remove the exception (flag remove-exception)",
        es: "quita la excepción (flag remove-exception)"
    )
    static let turnsOnStoppedIDs = Phrase(
        en: "flag {0} was turned off for {1}, and this turns it on for them",
        es: "el flag {0} estaba apagado para {1}, y esto lo enciende para ellos"
    )
    static let endsStopOf = Phrase(
        en: "this ends the \"off\" of flag {0} that {1} asked for in change set {2}",
        es: "esto termina el apagado del flag {0} que {1} pidió en el conjunto de cambios {2}"
    )
    static let withItsReason = Phrase(
        en: "{0}, with the reason: {1}",
        es: "{0}, con el motivo: {1}"
    )
    static let wasOffAlready = Phrase(
        en: "flag {0} was off already for {1}",
        es: "el flag {0} ya estaba apagado para {1}"
    )
    static let undoEndsEarlierStop = Phrase(
        en:
            "flag {0} was off already for {1}: an undo of that earlier change ends it, despite this one",
        es:
            "el flag {0} ya estaba apagado para {1}: deshacer ese cambio anterior lo enciende, a pesar de este"
    )
    static let rejectCommand = Phrase(
        en: "bandera proposal reject {0} -e {1}",
        es: "bandera proposal reject {0} -e {1}"
    )
    static let nothingScheduled = Phrase(
        en:
            "flag {0} will be that way by then, so nothing is scheduled; schedule this after the change that it should end",
        es:
            "el flag {0} ya estará así para entonces, por lo que no se programa nada; programa esto después del cambio al que debe poner fin"
    )
    static let comparedWithBefore = Phrase(en: "{0} (was: {1})", es: "{0} (antes: {1})")
    static let comparedWithNow = Phrase(en: "{0} (now: {1})", es: "{0} (ahora: {1})")
    static let invalidCondition = Phrase(
        en: "invalid condition {0}",
        es: "condición no válida {0}"
    )
    static let offTakesNoShare = Phrase(
        en: "a percentage and 'only' say who gets a flag: use them to turn it on",
        es: "un porcentaje y 'only' indican quién recibe un flag: úsalos para encenderlo"
    )
    static let everybodyOrSome = Phrase(
        en: "turn the flag on either for everybody or for some users",
        es: "enciende el flag para todos o para algunos usuarios, no ambas cosas"
    )
    static let onlyForWhom = Phrase(
        en: "'only' needs the users or the percentage that keep the flag",
        es: "'only' necesita los usuarios o el porcentaje que conservan el flag"
    )
    package static let onForWhom = Phrase(
        en:
            "the earlier users of flag {0} cannot be brought back: say who gets it, or give it to all, as in 'bandera flag on {1} --everybody -e {2}'",
        es:
            "no se pueden recuperar los usuarios anteriores del flag {0}: indica quién lo recibe, o dáselo a todos, como en 'bandera flag on {1} --everybody -e {2}'"
    )
    package static let onForGroup = Phrase(
        en:
            "the earlier users of flag {0} cannot be brought back: say who gets it, or give it to all of its present group, as in 'bandera flag on {1} 100% -e {2}'",
        es:
            "no se pueden recuperar los usuarios anteriores del flag {0}: indica quién lo recibe, o dáselo a todo su grupo actual, como en 'bandera flag on {1} 100% -e {2}'"
    )
    static let pinsIDs = Phrase(
        en:
            "flag {0} now names {1}, who will keep it when its groups change; to only end the exception, undo this and use 'flag remove-exception'",
        es:
            "el flag {0} ahora nombra a {1}, que lo conservarán cuando cambien sus grupos; para solo terminar la excepción, deshaz esto y usa 'flag remove-exception'"
    )
    package static let alsoForOthers = Phrase(
        en:
            "flag {0} is off, but still has users: {1}; to include them, {2}; to remove them, {3}",
        es:
            "el flag {0} está apagado, pero aún tiene usuarios: {1}; para incluirlos, {2}; para quitarlos, {3}"
    )
    static let alsoForOthersThen = Phrase(
        en:
            "flag {0} will be off by then, but still has users: {1}; to include them, {2}; to remove them, {3}",
        es:
            "el flag {0} estará apagado para entonces, pero aún tiene usuarios: {1}; para incluirlos, {2}; para quitarlos, {3}"
    )
    static let shareOfWhom = Phrase(
        en:
            "named users take no percentage, and {0} % would change all others: leave it out, or give it in a command of its own",
        es:
            "los usuarios nombrados no llevan porcentaje, y {0} % cambiaría a todos los demás: omítelo, o indícalo en otro comando"
    )
    static let waitingStaysOff = Phrase(
        en: "flag {0} will stay off for {1}",
        es: "el flag {0} seguirá apagado para {1}"
    )
    static let waitingStaysOn = Phrase(
        en: "flag {0} will stay on for {1}",
        es: "el flag {0} seguirá encendido para {1}"
    )
    static let endsEarlierGroups = Phrase(
        en:
            "this sets the earlier percentages of flag {0} to 0 %: {1}; to bring them back later, name them again",
        es:
            "esto pone en 0 % los porcentajes anteriores del flag {0}: {1}; para recuperarlos después, vuelve a indicarlos"
    )
    static let wasRolledBack = Phrase(
        en: "{0} rolled back flag {1} at {2}",
        es: "{0} hizo un rollback del flag {1} el {2}"
    )
    static let withReason = Phrase(en: "{0} ({1})", es: "{0} ({1})")
    static let confirmAfterRollback = Phrase(
        en: "{0}; turning it on again needs a confirmation (--after-rollback)",
        es: "{0}; encenderlo de nuevo requiere una confirmación (--after-rollback)"
    )
    static let widerGroupDecides = Phrase(
        en: "more than {0} % of these users get flag {1}, because it is on for {2}",
        es: "más del {0} % de estos usuarios recibe el flag {1}, porque está encendido para {2}"
    )
    static let toKeepItFromGroup = Phrase(
        en: "{0}; to keep it from them, turn it off for them",
        es: "{0}; para que no lo reciban, apágalo para ellos"
    )
    static let rolloutChangesGroup = Phrase(
        en: "a percentage of flag {0} without a group is now for {1}, and no longer for {2}",
        es: "un porcentaje del flag {0} sin grupo ahora es para {1}, y ya no para {2}"
    )
    static let shareIsOfPilot = Phrase(
        en:
            "{0} % is the new share of {1}; to keep them and add a share of all users, {2}",
        es:
            "el {0} % es el nuevo porcentaje de {1}; para conservarlos y agregar un porcentaje de todos los usuarios, {2}"
    )
    static let isOneUser = Phrase(
        en: "{0} is the ID of one user; separate several users with commas",
        es: "{0} es el ID de un solo usuario; separa varios usuarios con comas"
    )
    static let hasNoGroup = Phrase(
        en: "{0} is no longer turned on for {1} in {2}",
        es: "{0} ya no está encendido para {1} en {2}"
    )
    static let willHaveNoGroup = Phrase(
        en: "{0} will no longer be turned on for {1} in {2}",
        es: "{0} ya no estará encendido para {1} en {2}"
    )
    static let hasNoException = Phrase(
        en: "{0} is no longer turned off for {1} in {2}",
        es: "{0} ya no está apagado para {1} en {2}"
    )
    static let willHaveNoException = Phrase(
        en: "{0} will no longer be turned off for {1} in {2}",
        es: "{0} ya no estará apagado para {1} en {2}"
    )
    static let weightsDivideOneGroup = Phrase(
        en:
            "flag {0} was not changed: its weights divide only one group with one share, now {1}; name that group or a wider one with at least its share, or give one variation with a rule, or {2}",
        es:
            "el flag {0} no cambió: sus pesos reparten un solo grupo con un solo porcentaje, ahora {1}; indica ese grupo o uno más amplio con al menos su porcentaje, o da una variación con una regla, o {2}"
    )
    static let exceptionDecides = Phrase(
        en:
            "this gives flag {0} to nobody while it is off for {1}; to change that, {2}",
        es:
            "esto no le da el flag {0} a nadie mientras esté apagado para {1}; para cambiarlo, {2}"
    )
    static let exceptionHoldsMore = Phrase(
        en:
            "flag {0} was not changed: without their exception, more of these users would get it, because it is on for {1}; to accept that, {2}",
        es:
            "el flag {0} no cambió: sin su excepción, lo recibirían más de estos usuarios, porque está encendido para {1}; para aceptarlo, {2}"
    )
    static let rolloutIsCovered = Phrase(
        en:
            "the rollout of flag {0} is for {1}, where more users have it already; for a share of all users, {2}",
        es:
            "el rollout del flag {0} es para {1}, donde más usuarios ya lo tienen; para un porcentaje de todos los usuarios, {2}"
    )
    static let shareIsOfException = Phrase(
        en:
            "{0} % is the new share of {1}, who get flag {2} when their exception ends; for a share of all users, {3}",
        es:
            "el {0} % es el nuevo porcentaje de {1}, que recibirán el flag {2} cuando termine su excepción; para un porcentaje de todos los usuarios, {3}"
    )
    static let companyPassesRule = Phrase(
        en:
            "a company goes before the rule {1} of flag {0}, which turns it off for {2}; 'flag off' for them would hold in the company too",
        es:
            "una empresa va antes de la regla {1} del flag {0}, que lo apaga para {2}; 'flag off' para ellos valdría también en la empresa"
    )
    static let passesException = Phrase(
        en:
            "flag {0} was not changed: the company would also get it where {1} keeps it off; to give the flag to all its users, run 'bandera flag override set {2} {3} --for company={4} -e {5}'",
        es:
            "el flag {0} no cambió: la empresa también lo recibiría donde {1} lo mantiene apagado; para dar el flag a todos sus usuarios, ejecuta 'bandera flag override set {2} {3} --for company={4} -e {5}'"
    )
    static let replacesSkippedSet = Phrase(
        en:
            "change set {0} changes {1} first, but would fail now: if it runs after all, this would take its edits back",
        es:
            "el conjunto de cambios {0} cambia {1} antes, pero ahora fallaría: si al final se ejecuta, esto revertiría sus ediciones"
    )
    static let settleScheduleFirst = Phrase(
        en: "{0}; cancel that change set, or take it over first",
        es: "{0}; cancela ese conjunto de cambios o asúmelo primero"
    )
    static let needsWholeVersions = Phrase(
        en:
            "{0} matches only versions with three parts, so not 16.4; to match those too, add (lenient), which needs SDK 0.3",
        es:
            "{0} solo coincide con versiones de tres partes, y no con 16.4; para incluirlas, agrega (lenient), que requiere el SDK 0.3"
    )
    static let othersKeepFlag = Phrase(
        en: "flag {0} is already at 100 %; to take it from all other users, {1}",
        es: "el flag {0} ya está al 100 %; para quitárselo a los demás usuarios, {1}"
    )
}
