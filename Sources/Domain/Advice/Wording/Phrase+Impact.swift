internal import FlagStore
package import Flags

/// The impact of changes on users.
extension Phrase {
    static let allUsers = Phrase(en: "all users", es: "todos los usuarios")
    static let someUsers = Phrase(en: "some users", es: "algunos usuarios")
    static let percentOfUsers = Phrase(en: "{0} % of users", es: "{0} % de los usuarios")
    static let usersLose = Phrase(en: "{0} lose flag {1}", es: "{0} pierden el flag {1}")
    static let usersGain = Phrase(en: "{0} get flag {1}", es: "{0} reciben el flag {1}")
    static let usersGetOtherValue = Phrase(
        en: "{0} get another value of flag {1}",
        es: "{0} reciben otro valor del flag {1}"
    )
    static let usersGetCodeDefault = Phrase(
        en: "{0} get the default in your code instead of flag {1}",
        es: "{0} reciben el valor predeterminado de tu código en lugar del flag {1}"
    )
    static let usersMayLose = Phrase(
        en: "some users may lose flag {0}",
        es: "algunos usuarios pueden perder el flag {0}"
    )
    static let usersMayGain = Phrase(
        en: "some users may get flag {0}",
        es: "algunos usuarios pueden recibir el flag {0}"
    )
    static let usersMayGetOtherValue = Phrase(
        en: "some users may get another value of flag {0}",
        es: "algunos usuarios pueden recibir otro valor del flag {0}"
    )
    static let andGetValue = Phrase(
        en: "{0} and get the value {1}",
        es: "{0} y reciben el valor {1}"
    )
    static let withValue = Phrase(en: "{0} with the value {1}", es: "{0} con el valor {1}")
    static let namelyValue = Phrase(en: "{0}: {1}", es: "{0}: {1}")
    static let eitherOf = Phrase(en: "{0} or {1}", es: "{0} o {1}")
    static let bothOf = Phrase(en: "{0} and {1}", es: "{0} y {1}")
    static let shareBefore = Phrase(en: "{0} (before: {1} %)", es: "{0} (antes: {1} %)")
    static let someBefore = Phrase(en: "{0} (before: some)", es: "{0} (antes: algunos)")
    static let shareKeeps = Phrase(en: "{0} ({1} % keep it)", es: "{0} ({1} % lo conserva)")
    static let nobodyKeeps = Phrase(en: "{0}; then nobody has it", es: "{0}; nadie lo conserva")
    static let rolloutMoves = Phrase(
        en: "{0} (its rollout goes from {1} % to {2} %)",
        es: "{0} (su rollout pasa de {1} % a {2} %)"
    )
    static let namedUsers = Phrase(en: "named users ({0})", es: "usuarios nombrados ({0})")
    static let liveGroup = Phrase(
        en: "a group of flag {0} goes live at {1} %: {2}",
        es: "un grupo del flag {0} entra en vigor al {1} %: {2}"
    )
    static let liveRule = Phrase(
        en: "{0} of flag {1} goes live and serves {2}, regardless of the rollout, to: {3}",
        es:
            "{0} del flag {1} entra en vigor y entrega {2}, sin importar el rollout, a: {3}"
    )
    static let liveTarget = Phrase(
        en: "a target of flag {0} goes live and serves {1}, regardless of the rollout, to: {2}",
        es:
            "una lista de usuarios del flag {0} entra en vigor y entrega {1}, sin importar el rollout, a: {2}"
    )
    static let liveOverride = Phrase(
        en: "an override of flag {0} goes live and serves {1}, regardless of the rollout, to: {2}",
        es: "un override del flag {0} entra en vigor y entrega {1}, sin importar el rollout, a: {2}"
    )
    static let liveSegment = Phrase(
        en: "segment {0} in the rules of flag {1} includes: {2}",
        es: "el segmento {0} de las reglas del flag {1} incluye: {2}"
    )
    static let valueUntilThen = Phrase(
        en: "until then, all users get {0}",
        es: "hasta entonces, todos los usuarios reciben {0}"
    )
    static let flagInverted = Phrase(
        en:
            "flag {0} is inverted: its off variation '{1}' is {3}, so users get that value outside its rollout, while it is disabled, and after an emergency rollback; unless you mean that, {2}",
        es:
            "el flag {0} está invertido: su variación de apagado '{1}' es {3}, así que los usuarios reciben ese valor fuera de su rollout, mientras está apagado y tras un rollback de emergencia; si no es tu intención, {2}"
    )
    static let swapVariations = Phrase(
        en:
            "swap its on and off variations (bandera flag update {0} --on-variation {1} --off-variation {2})",
        es:
            "intercambia sus variaciones de encendido y apagado (bandera flag update {0} --on-variation {1} --off-variation {2})"
    )
    static let addFalseVariation = Phrase(
        en: "give it an off variation that is false",
        es: "dale una variación de apagado que sea false"
    )
    static let offVariationNamedOn = Phrase(
        en:
            "the off variation of flag {0} is named 'on' and is {1}: users get it while the flag is off; rename it, or choose another off variation",
        es:
            "la variación de apagado del flag {0} se llama 'on' y es {1}: los usuarios la reciben mientras el flag está apagado; cámbiale el nombre o elige otra variación de apagado"
    )
    static let fromDate = Phrase(en: "{0} from {1}", es: "{0} desde {1}")
    static let untilDate = Phrase(en: "{0} until {1}", es: "{0} hasta {1}")
    static let throughDependency = Phrase(
        en: "{0}, because it depends on {1}",
        es: "{0}, porque usa {1}"
    )
    package static let onceApproved = Phrase(
        en: "once approved, {0}",
        es: "tras la aprobación, {0}"
    )
    static let atReleaseStep = Phrase(
        en: "{0} at step {1} of the release",
        es: "{0} en el paso {1} del lanzamiento"
    )
    static let withRollout = Phrase(en: "{0} (rollout: {1} %)", es: "{0} (rollout: {1} %)")
    static let afterHolds = Phrase(
        en: "{0}, after {1} at the earliest",
        es: "{0}, después de al menos {1}"
    )
    static let afterStepApproval = Phrase(
        en: "{0}, after a further approval",
        es: "{0}, tras otra aprobación"
    )
    static let withoutStepApproval = Phrase(
        en: "{0}, without a further approval",
        es: "{0}, sin otra aprobación"
    )
    static let stepWaitsForNothing = Phrase(
        en:
            "step {0} waits for nothing, so the release goes on to step {1} ({2} %) at once; add a hold, such as '5%:1h', or wait for a person with '5%:manual'",
        es:
            "el paso {0} no espera nada, así que el lanzamiento pasa de inmediato al paso {1} ({2} %); agrega una duración, como '5%:1h', o espera a una persona con '5%:manual'"
    )
    static let betweenWrites = Phrase(
        en: "{0} for a moment, while the changes are made",
        es: "{0} por un momento, mientras se hacen los cambios"
    )
    static let stillServed = Phrase(
        en: "all users still get {1} from flag {0}, because that is the value of its off variation",
        es:
            "todos los usuarios siguen recibiendo {1} del flag {0}, porque es el valor de su variación de apagado"
    )
    static let moreEffects = Phrase(
        en: "further effects that are not listed: {0}",
        es: "otros efectos que no se muestran: {0}"
    )
    static let uncheckedFlags = Phrase(
        en: "further flags that may be affected and were not checked: {0}",
        es: "otros flags que pueden verse afectados y no se revisaron: {0}"
    )
    static let sameValues = Phrase(
        en: "no user gets another value of flag {0}",
        es: "ningún usuario recibe otro valor del flag {0}"
    )
    static let sameValuesOfSegment = Phrase(
        en: "no user gets another value of the flags that use segment {0}",
        es: "ningún usuario recibe otro valor de los flags que usan el segmento {0}"
    )
    static let unusedSegment = Phrase(
        en: "segment {0} has no effect yet: no flag uses it",
        es: "el segmento {0} aún no tiene efecto: ningún flag lo usa"
    )
    static let noEffectYet = Phrase(
        en: "flag {0} has no effect yet: {1}",
        es: "el flag {0} aún no tiene efecto: {1}"
    )
    package static let nextReason = Phrase(en: "{0}; {1}", es: "{0}; {1}")
    static let mustBeActivated = Phrase(
        en: "it is a draft",
        es: "es un borrador"
    )
    static let mustBeActivatedDespiteDate = Phrase(
        en: "it is a draft, and stays one after its start date",
        es: "es un borrador, y lo seguirá siendo tras su fecha de inicio"
    )
    static let hasStatus = Phrase(en: "it is {0}", es: "está {0}")
    static let mustBeEnabled = Phrase(
        en: "it is disabled",
        es: "está apagado"
    )
    static let startsLater = Phrase(en: "it starts at {0}", es: "empieza en {0}")
    static let endedEarlier = Phrase(en: "it ended at {0}", es: "terminó en {0}")
    static let mustBeRolledOut = Phrase(
        en: "its rollout is 0 %",
        es: "su porcentaje es 0 %"
    )
    package static let turnItOn = Phrase(en: "turn it on", es: "enciéndelo")
    static let forAllOrSome = Phrase(
        en: "{0} for everybody, or for a share or a group",
        es: "{0} para todos, o para un porcentaje o un grupo"
    )
    static let forAudienceOrShare = Phrase(
        en: "{0} for its whole audience, or add a percentage",
        es: "{0} para toda su audiencia, o agrega un porcentaje"
    )
    static let isOverridden = Phrase(
        en: "an override turns it off for all users",
        es: "un override lo apaga para todos los usuarios"
    )
    static let prerequisiteUnmet = Phrase(
        en: "no user meets its prerequisite {0}",
        es: "ningún usuario cumple su prerrequisito {0}"
    )
}
