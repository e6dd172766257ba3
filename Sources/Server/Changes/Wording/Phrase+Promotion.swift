internal import Flags

/// Promotion and cloning.
extension Phrase {
    static let unarchiveFirst = Phrase(
        en: "flag {0} in {1} is archived: unarchive it first",
        es: "el flag {0} de {1} está archivado: desarchívalo primero"
    )
    static let sameEnvironment = Phrase(
        en: "{0} is both the source and the target: name two environments",
        es: "{0} es a la vez el origen y el destino: indica dos entornos"
    )
    static let nothingToPromote = Phrase(
        en: "name at least one flag to promote",
        es: "indica al menos un flag para promover"
    )
    static let includedAndExcluded = Phrase(
        en: "the field {0} is both included and excluded",
        es: "el campo {0} está incluido y excluido a la vez"
    )
    static let noPromotedField = Phrase(
        en: "'{0}' is not a field that can be promoted",
        es: "«{0}» no es un campo que se pueda promover"
    )
    static let nearestField = Phrase(
        en: "{0}; did you mean '{1}'?",
        es: "{0}; ¿quisiste decir «{1}»?"
    )
    static let fieldsAre = Phrase(
        en: "{0}; the fields are {1}",
        es: "{0}; los campos son {1}"
    )
    static let prerequisiteDiffers = Phrase(
        en:
            "the prerequisite {0} differs in {1} ({2}) and stays as it is: promote it too to change it",
        es:
            "el prerrequisito {0} es distinto en {1} ({2}) y queda como está: promuévelo también para cambiarlo"
    )
    static let prerequisiteCreatedOff = Phrase(
        en:
            "the prerequisite {0} is new in {1}, and off: the flags that need it stay off until you turn it on",
        es:
            "el prerrequisito {0} es nuevo en {1} y está apagado: los flags que lo necesitan quedan apagados hasta que lo enciendas"
    )
    static let segmentDiffers = Phrase(
        en:
            "the segment {0} differs in {1} and stays as it is, unless you choose to replace segments",
        es:
            "el segmento {0} es distinto en {1} y queda como está, salvo que elijas reemplazar los segmentos"
    )
    static let bucketingStays = Phrase(
        en: "flag {0} keeps its bucket_by in {1}, because it cannot be changed",
        es: "el flag {0} conserva su bucket_by en {1}, porque no se puede cambiar"
    )
    static let controlledFieldsStay = Phrase(
        en: "flag {0} keeps {2} in {1}, because a release or an experiment is running",
        es: "el flag {0} conserva {2} en {1}, porque hay un lanzamiento o un experimento en curso"
    )
    static let exceptionsStay = Phrase(
        en:
            "flag {0} stays off in {1} for {2}; to change that, remove the exception there (flag remove-exception)",
        es:
            "el flag {0} sigue apagado en {1} para {2}; para cambiarlo, quita allí la excepción (flag remove-exception)"
    )
    static let exceptionsEnd = Phrase(
        en: "this ends the exception of flag {0} in {1} for {2}",
        es: "esto termina la excepción del flag {0} en {1} para {2}"
    )
    static let pilotsEnd = Phrase(
        en:
            "flag {0} is no longer turned on in {1} for {2}; to keep them, first turn it on for them in the source too",
        es:
            "el flag {0} deja de estar encendido en {1} para {2}; para conservarlos, enciéndelo antes para ellos también en el origen"
    )
    static let groupsStartEmpty = Phrase(
        en:
            "the groups of flag {0} start at 0 % in {1}: name a percentage when you turn it on, or include the rollout to take those of the source",
        es:
            "los grupos del flag {0} empiezan en 0 % en {1}: indica un porcentaje al encenderlo, o incluye el porcentaje («rollout») para llevar los del origen"
    )
    static let butNotFor = Phrase(
        en: "{0}, but not for {1}",
        es: "{0}, pero no para {1}"
    )
    static let promotionEndsBlock = Phrase(
        en:
            "a flag is off for segment {0} in {1}, which would lose {2}: to keep that, add them to that segment in the source; to end it, take them out of it in the target first",
        es:
            "un flag está apagado para el segmento {0} en {1}, que perdería a {2}: para evitarlo, agrégalos a ese segmento en el origen; para permitirlo, quítalos antes de él en el destino"
    )
    static let promotionEndsExclusion = Phrase(
        en:
            "segment {0} in {1} would no longer exclude {2}: to keep that, exclude them in the source; to end it, add them to the segment in the target first",
        es:
            "el segmento {0} en {1} dejaría de excluir a {2}: para evitarlo, exclúyelos en el origen; para permitirlo, agrégalos antes al segmento en el destino"
    )
    static let promotionReturnsIDs = Phrase(
        en:
            "this would bring back {0}, which somebody has removed from segment {1} in {2}: to keep that, remove them in the source; to end it, add them to that segment in the target first",
        es:
            "esto traería de vuelta a {0}, que alguien quitó del segmento {1} en {2}: para evitarlo, quítalos en el origen; para permitirlo, agrégalos antes a ese segmento en el destino"
    )
    static let promotionGoesAhead = Phrase(
        en:
            "flag {0} in {1} would have more users ahead of segment {3}, and might no longer be off for {2}: to keep that, first turn the flag off for that segment there with 'flag off --segment'; to end it, include the rules",
        es:
            "el flag {0} en {1} tendría más usuarios antes del segmento {3}, y podría dejar de estar apagado para {2}: para evitarlo, apaga antes allí el flag para ese segmento con 'flag off --segment'; para permitirlo, incluye las reglas («rules»)"
    )
    static let promotionPassesExclusion = Phrase(
        en:
            "flag {0} in {1} would be on for {2}, which somebody has excluded from segment {3}: to keep that, leave them out of the promoted flag and its segments; to end it, add them to that segment in the target first, or include the rules",
        es:
            "el flag {0} en {1} quedaría encendido para {2}, que alguien excluyó del segmento {3}: para evitarlo, déjalos fuera del flag promovido y de sus segmentos; para permitirlo, agrégalos antes a ese segmento en el destino, o incluye las reglas («rules»)"
    )
    static let promotesEarly = Phrase(
        en:
            "change set {0} promotes the same flag at {1}, and this promotion does not wait for it; to keep that time, use --at",
        es:
            "el conjunto de cambios {0} promueve el mismo flag el {1}, y esta promoción no lo espera; para conservar esa hora, usa --at"
    )
    static let promotionPassesBlock = Phrase(
        en:
            "flag {0} in {1} would no longer be off for {2}, from segment {3}: to keep that, add them to the blocklist of the promoted flag in both environments, and name them nowhere ahead of it; to end it, take them out of that segment first, or include the rules",
        es:
            "el flag {0} en {1} dejaría de estar apagado para {2}, del segmento {3}: para evitarlo, agrégalos a la lista de bloqueo del flag promovido en ambos entornos y no los nombres antes de ella; para permitirlo, quítalos antes de ese segmento, o incluye las reglas («rules»)"
    )
    static let overrideEndsExceptions = Phrase(
        en:
            "flag {0} is off in {1} for {2}, and the override for {3} would end that: leave the overrides out, or include the targets and rules too",
        es:
            "el flag {0} está apagado en {1} para {2}, y el override para {3} terminaría esa excepción: omite los overrides, o incluye también las listas («targets») y las reglas («rules»)"
    )
    static let overridePassesExceptions = Phrase(
        en: "flag {0} stays on in {1} for {2}, despite the promoted exception for {3}",
        es:
            "el flag {0} sigue encendido en {1} para {2}, a pesar de la excepción promovida para {3}"
    )
    static let groupsStay = Phrase(
        en:
            "flag {0} keeps its own percentages and their groups in {1}: include the rollout to replace them",
        es:
            "el flag {0} conserva sus propios porcentajes y sus grupos en {1}: incluye el porcentaje («rollout») para reemplazarlos"
    )
    static let sharesStay = Phrase(
        en:
            "flag {0} keeps its own percentages in {1} for {2}: to give it to all of them, turn it on for them there",
        es:
            "el flag {0} conserva sus propios porcentajes en {1} para {2}: para dárselo a todos ellos, enciéndelo allí para ellos"
    )
    static let sharesRise = Phrase(
        en:
            "in {1}, the percentage of flag {0} for {2} does not limit those whom another promoted rule or target includes",
        es:
            "en {1}, el porcentaje del flag {0} para {2} no limita a quienes incluya otra regla o lista promovida"
    )
    static let promotedPassExceptions = Phrase(
        en: "flag {0} is turned on in {1} for {2} ahead of the exception for {3}, as in the source",
        es:
            "el flag {0} se enciende en {1} para {2} por delante de la excepción para {3}, como en el origen"
    )
    static let percentagesStay = Phrase(
        en:
            "flag {0} keeps {2} in {1}, because they decide an imported or rearranged percentage: include the rollout to replace them too",
        es:
            "el flag {0} conserva {2} en {1}, porque deciden un porcentaje importado o reordenado: incluye el rollout para reemplazar también esa parte"
    )
    static let cloneSharesUsers = Phrase(
        en:
            "rules of flag {0} in {1} have their own hashing, so they choose the same users as those of {2}",
        es:
            "hay reglas del flag {0} en {1} con su propio hashing, así que eligen a los mismos usuarios que las de {2}"
    )
}
