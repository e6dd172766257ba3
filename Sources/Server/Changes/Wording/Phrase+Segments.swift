internal import Flags

/// Editing the list of a segment.
extension Phrase {
    static let listsNow = Phrase(en: "{0} has {1}: {2}", es: "{0} tiene {1}: {2}")
    static let willList = Phrase(en: "{0} will have {1}: {2}", es: "{0} tendrá {1}: {2}")
    static let excludesNow = Phrase(en: "{0} excludes {1}: {2}", es: "{0} excluye {1}: {2}")
    static let willExclude = Phrase(en: "{0} will exclude {1}: {2}", es: "{0} excluirá {1}: {2}")
    static let newSegment = Phrase(en: "the new segment {0}", es: "el nuevo segmento {0}")
    static let oneID = Phrase(en: "1 ID", es: "1 ID")
    static let someIDs = Phrase(en: "{0} IDs", es: "{0} ID")
    static let idsAdded = Phrase(en: "{0} added", es: "{0} más")
    static let idsRemoved = Phrase(en: "{0} removed", es: "{0} menos")
    static let idsKnown = Phrase(en: "{0} already there", es: "{0} ya en la lista")
    static let idsMissing = Phrase(en: "{0} not found", es: "{0} sin encontrar")
    static let fromFile = Phrase(en: "{0} ({1})", es: "{0} ({1})")
    static let inSheet = Phrase(en: "sheet '{0}'", es: "hoja '{0}'")
    static let inColumnNamed = Phrase(en: "column '{0}'", es: "columna '{0}'")
    static let idsAt = Phrase(en: "{0}: {1}", es: "{0}: {1}")
    static let nextCount = Phrase(en: "{0}, {1}", es: "{0}, {1}")
    static let noSegmentIn = Phrase(
        en: "there is no segment {0} in {1}",
        es: "no existe el segmento {0} en {1}"
    )
    static let keyOfPart = Phrase(
        en: "the key {0} is reserved for storing segment {1}: edit that segment",
        es: "la clave {0} está reservada para guardar el segmento {1}: edita ese segmento"
    )
    static let listIsUnclear = Phrase(
        en:
            "the body repeats {1} of the {2} IDs of segment {0}, and has the rule that keeps them all: to edit the list, read it with …/segments?whole=true",
        es:
            "el cuerpo repite {1} de los {2} ID del segmento {0}, y tiene la regla que los conserva todos: para editar la lista, léela con …/segments?whole=true"
    )
    static let unreadIDsStay = Phrase(
        en:
            "segment {0} keeps {1} other IDs, which its read did not show: to edit the list, read it with …/segments?whole=true",
        es:
            "el segmento {0} conserva otros {1} ID, que su lectura no mostró: para editar la lista, léela con …/segments?whole=true"
    )
    static let idsAreJoined = Phrase(
        en: "the file has lost the line breaks between its IDs: with curl, use --data-binary",
        es: "el archivo perdió los saltos de línea entre sus ID: con curl, usa --data-binary"
    )
    static let idsLookFormatted = Phrase(
        en: "check {0}: a spreadsheet writes numbers like this, and an ID must match exactly",
        es:
            "revisa {0}: así da formato a los números una hoja de cálculo, y un ID debe coincidir exactamente"
    )
    static let nameSomeIDs = Phrase(
        en: "no IDs were given: name some, or a file",
        es: "no se indicó ningún ID: escribe algunos o elige un archivo"
    )
    static let removeOrKeep = Phrase(
        en: "'only' keeps the named IDs, so it cannot be used to remove them",
        es: "'only' conserva los ID indicados, así que no sirve para quitarlos"
    )
    static let removeOrExclude = Phrase(
        en: "a request either removes its IDs or excludes them",
        es: "una solicitud quita sus ID o los excluye, pero no ambas cosas"
    )
    static let listsCompanies = Phrase(
        en: "segment {0} lists companies, as its column says, and includes all their users",
        es:
            "el segmento {0} contiene empresas, como indica su columna, e incluye a todos sus usuarios"
    )
    static let companiesAsUsers = Phrase(
        en:
            "segment {0} lists users, but the column is '{1}': put companies into a new segment with --attribute company",
        es:
            "el segmento {0} contiene usuarios, pero la columna es '{1}': pon las empresas en un segmento nuevo con --attribute company"
    )
    static let companiesAmongUsers = Phrase(
        en:
            "segment {0} lists users, but these are companies: {1}; put them into a segment with --attribute company",
        es:
            "el segmento {0} contiene usuarios, pero estas son empresas: {1}; ponlas en un segmento con --attribute company"
    )
    static let usersAsCompanies = Phrase(
        en: "segment {0} lists companies, but the column is '{1}': put users into a new segment",
        es:
            "el segmento {0} contiene empresas, pero la columna es '{1}': pon los usuarios en un segmento nuevo"
    )
    static let addressesAsUsers = Phrase(
        en:
            "these addresses are compared with the user's ID; if contexts have them as 'email', undo this and use that attribute (--attribute email)",
        es:
            "estas direcciones se comparan con el ID del usuario; si los contextos las tienen en 'email', deshaz esto y usa ese atributo (--attribute email)"
    )
    static let setAddsID = Phrase(
        en: "change set {0} will still add {1} {2}; to stop it: {3}",
        es: "el conjunto de cambios {0} aún agregará {1} {2}; para detenerlo: {3}"
    )
    static let setRemovesID = Phrase(
        en: "change set {0} will still remove {1} {2}; to stop it: {3}",
        es: "el conjunto de cambios {0} aún quitará {1} {2}; para detenerlo: {3}"
    )
    static let setExcludesID = Phrase(
        en: "change set {0} will still exclude {1} {2}; to stop it: {3}",
        es: "el conjunto de cambios {0} aún excluirá {1} {2}; para detenerlo: {3}"
    )
    static let atTime = Phrase(en: "at {0}", es: "el {0}")
    static let afterApproval = Phrase(en: "once it is approved", es: "cuando se apruebe")
    static let withOtherIDs = Phrase(
        en: "{0}, and has other IDs too ({1})",
        es: "{0}, y también tiene otros ID ({1})"
    )
    static let repeatThen = Phrase(
        en: "{0}; to keep your edit, schedule it for the same time too (--at {1})",
        es: "{0}; para conservar tu cambio, prográmalo también para la misma hora (--at {1})"
    )
    static let comesTooLate = Phrase(
        en:
            "change set {0} was to take this back for {1}, and has run already: this change would last",
        es:
            "el conjunto de cambios {0} iba a revertir esto para {1}, y ya se ejecutó: este cambio sería permanente"
    )
    static let otherLetterCase = Phrase(
        en:
            "segment {0} still has {1}: IDs that differ in letter case or leading zeros are different IDs",
        es:
            "el segmento {0} aún tiene a {1}: los ID que difieren en mayúsculas o en ceros iniciales son ID distintos"
    )
    static let exclusionOutlastsAdd = Phrase(
        en:
            "change set {0} adds {1} later, but will not end this exclusion; to end it then, schedule that 'segment add' again",
        es:
            "el conjunto de cambios {0} añade a {1} después, pero no terminará esta exclusión; para terminarla entonces, vuelve a programar ese 'segment add'"
    )
    static let replacementIsOlder = Phrase(
        en:
            "segment {0} has changed in revision {1}, after this replacement was planned: IDs that have joined since will stay",
        es:
            "el segmento {0} cambió en la revisión {1}, después de planear este reemplazo: los ID que entraron desde entonces se quedarán"
    )
    static let outlastReplacement = Phrase(
        en:
            "change set {0} will replace the list, but was planned without {1}, which will stay; to remove them then, send that replacement again",
        es:
            "el conjunto de cambios {0} reemplazará la lista, pero se planeó sin {1}, que se quedarán; para quitarlos entonces, envía de nuevo ese reemplazo"
    )
    static let yieldsToNewer = Phrase(
        en: "this leaves out {0}: change set {1} is newer, and does the opposite at the same time",
        es:
            "esto omite {0}: el conjunto de cambios {1} es más reciente, y hace lo contrario a la misma hora"
    )
    static let nowRunsAfter = Phrase(
        en: "this now runs after change set {0}, which does the opposite for {1}: move that too",
        es:
            "esto ahora se ejecuta después del conjunto de cambios {0}, que hace lo contrario con {1}: muévelo también"
    )
    static let nowRunsBefore = Phrase(
        en: "this now runs before change set {0}, which does the opposite for {1}: move that too",
        es:
            "esto ahora se ejecuta antes del conjunto de cambios {0}, que hace lo contrario con {1}: muévelo también"
    )
    static let namedIDsPass = Phrase(
        en: "flag {0} stays on for {1}, because it names them ahead of segment {2}",
        es:
            "el flag {0} sigue encendido para {1}, porque los nombra antes del segmento {2}"
    )
    static let switchPassesBlock = Phrase(
        en: "this gives flag {0} to {1}, whom segment {2} has kept from it",
        es: "esto da el flag {0} a {1}, a quienes el segmento {2} dejaba fuera"
    )
    static let othersPass = Phrase(
        en:
            "flag {0} stays on for {1}, also where segment {2} matches",
        es:
            "el flag {0} sigue encendido para {1}, también donde coincide el segmento {2}"
    )
    static let othersWillPass = Phrase(
        en: "change set {0} will turn flag {1} on for {2}, also where segment {3} matches",
        es:
            "el conjunto de cambios {0} encenderá el flag {1} para {2}, también donde coincide el segmento {3}"
    )
    static let dropsOffPrerequisite = Phrase(
        en: "flag {0} no longer needs flag {1}, which is off and has kept it off too",
        es: "el flag {0} ya no necesita el flag {1}, que está apagado y también lo mantenía apagado"
    )
    static let dropsPrerequisiteStops = Phrase(
        en:
            "flag {0} no longer needs flag {1}, so the \"off\" of that flag for {2} no longer holds for it",
        es:
            "el flag {0} ya no necesita el flag {1}, así que el apagado de ese flag para {2} ya no vale para él"
    )
    static let targetsStay = Phrase(
        en:
            "flag {0} stays on for {1}, because it also names them in a target, an override or a group",
        es:
            "el flag {0} sigue encendido para {1}, porque también los nombra en un target, un override o un grupo"
    )
    static let putSegmentFirst = Phrase(
        en: "{0}; to put the segment first, turn the flag off for it",
        es: "{0}; para poner primero el segmento, apaga el flag para él"
    )
    static let passesScheduledBlock = Phrase(
        en:
            "flag {0} can stay on for users whom change set {1} will add to segment {2}, because this goes ahead of that segment",
        es:
            "el flag {0} puede seguir encendido para usuarios que el conjunto de cambios {1} agregará al segmento {2}, porque esto va antes de ese segmento"
    )
    static let blocksEnd = Phrase(
        en: "a flag is off for segment {0}, which loses {1}",
        es: "un flag está apagado para el segmento {0}, que pierde a {1}"
    )
    static let removesStrays = Phrase(
        en:
            "segment {1} also loses {0}, which somebody has put there apart from most IDs of the file; to keep that, take it out of the file, or end the addition with 'undo'",
        es:
            "el segmento {1} también pierde {0}, que alguien puso allí aparte de la mayoría de los ID del archivo; para conservarlo, quítalo del archivo, o termina la adición con 'undo'"
    )
    static let exclusionsStay = Phrase(
        en:
            "segment {0} still excludes {1}: to end that, add them by name, without --only (over HTTP: ?ids=…)",
        es:
            "el segmento {0} sigue excluyendo a {1}: para terminar eso, agrégalos por nombre, sin --only (por HTTP: ?ids=…)"
    )
    static let outlastsRemoval = Phrase(
        en:
            "change set {0} will take {1} out of segment {2}, which no longer ends their access, because flag {3} now names them; to only end an exception, undo this and use 'flag remove-exception'",
        es:
            "el conjunto de cambios {0} sacará a {1} del segmento {2}, lo que ya no termina su acceso, porque el flag {3} ahora los nombra; para solo terminar una excepción, deshaz esto y usa 'flag remove-exception'"
    )
    static let namedIDsStayOff = Phrase(
        en: "flag {0} stays off for {1}, because it has an exception for them: {2}",
        es: "el flag {0} sigue apagado para {1}, porque tiene una excepción para ellos: {2}"
    )
    static let namedIDsStay = Phrase(
        en: "flag {0} stays on for {1}, because it also names them outside segment {2}",
        es: "el flag {0} sigue encendido para {1}, porque también los nombra fuera del segmento {2}"
    )
    static let leavesException = Phrase(
        en: "flag {0} can now be on for {1}, who leave segment {2}, for which it is off",
        es:
            "el flag {0} ahora puede estar encendido para {1}, que salen del segmento {2}, para el que está apagado"
    )
    static let ruleLeavesException = Phrase(
        en:
            "flag {0} can now be on for the users who leave a rule of segment {1}, for which it is off",
        es:
            "el flag {0} ahora puede estar encendido para los usuarios que salen de una regla del segmento {1}, para el que está apagado"
    )
    static let narrowsStop = Phrase(
        en: "flag {0} is no longer off for all members of segment {1}",
        es: "el flag {0} ya no está apagado para todos los miembros del segmento {1}"
    )
    static let endsEditOf = Phrase(
        en: "for {0}, this takes back what {1} has scheduled in change set {2}",
        es: "para {0}, esto revierte lo que {1} programó en el conjunto de cambios {2}"
    )
    static let companyIsInStop = Phrase(
        en:
            "flag {0} is off for segment {1}, which has {2} and goes first; take them out of it: {3}",
        es:
            "el flag {0} está apagado para el segmento {1}, que incluye a {2} y va primero; sácalos de él: {3}"
    )
    static let moreUsersAhead = Phrase(
        en: "flag {0} has more users ahead of segment {1}: its members among them get the flag",
        es:
            "el flag {0} tiene más usuarios antes del segmento {1}: los miembros que estén entre ellos reciben el flag"
    )
    static let negationLeaks = Phrase(
        en:
            "members of segment {1} can get flag {0}, because only some of its rules leave them out; to keep it from them: {2}",
        es:
            "los miembros del segmento {1} pueden recibir el flag {0}, porque solo algunas de sus reglas los dejan fuera; para evitarlo: {2}"
    )
    static let keepsOutNoMore = Phrase(
        en: "flag {0} no longer keeps out {1}, from segment {2}",
        es: "el flag {0} ya no deja fuera a {1}, del segmento {2}"
    )
    static let keepsOutNow = Phrase(
        en: "flag {0} now keeps out {1}, which segment {2} lacks",
        es: "el flag {0} ahora deja fuera a {1}, que el segmento {2} no tiene"
    )
    static let listsNoMore = Phrase(
        en: "the segments of flag {0} no longer have {1}, from segment {2}",
        es: "los segmentos del flag {0} ya no tienen a {1}, del segmento {2}"
    )
    static let listsNowToo = Phrase(
        en: "the segments of flag {0} now have {1}, which segment {2} lacks",
        es: "los segmentos del flag {0} ahora tienen a {1}, que el segmento {2} no tiene"
    )
    static let rulesStillInclude = Phrase(
        en:
            "the rules of segment {0} can still include users whom it does not list; to keep somebody out, exclude them ('segment exclude')",
        es:
            "las reglas del segmento {0} aún pueden incluir a usuarios que no están en su lista; para dejar fuera a alguien, exclúyelo ('segment exclude')"
    )
}
