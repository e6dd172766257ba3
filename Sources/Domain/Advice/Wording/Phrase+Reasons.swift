internal import Flags

/// The reasons why a user gets a value.
extension Phrase {
    static let flagNotOnYet = Phrase(
        en: "the flag was not turned on yet",
        es: "el flag aún no se ha encendido"
    )
    static let flagIsOff = Phrase(en: "the flag is off", es: "el flag está apagado")
    static let flagWasRolledBack = Phrase(
        en: "the flag was rolled back",
        es: "el flag tuvo un rollback"
    )
    static let flagStarts = Phrase(en: "the flag starts at {0}", es: "el flag empieza el {0}")
    static let flagEnded = Phrase(en: "the flag ended at {0}", es: "el flag terminó el {0}")
    static let needsFlag = Phrase(
        en: "the flag is on only if {0}",
        es: "el flag solo se entrega si {0}"
    )
    static let needsOtherValue = Phrase(
        en: "the flag is on only if {0}, and this user gets {1}",
        es: "el flag solo se entrega si {0}, y este usuario recibe {1}"
    )
    static let overrideAt = Phrase(
        en: "an override decides, at the level {0}",
        es: "decide un override, en el nivel {0}"
    )
    static let isListed = Phrase(en: "the flag lists {0}", es: "una lista del flag incluye {0}")
    static let flagIsFor = Phrase(en: "the flag is for {0}", es: "el flag es para {0}")
    static let forOthers = Phrase(en: "{0}, not {1}", es: "{0}, no {1}")
    static let caseMatters = Phrase(
        en: "{0} (letter case matters)",
        es: "{0} (las mayúsculas importan)"
    )
    static let contextLacks = Phrase(
        en: "{0}, and the context has no {1}",
        es: "{0}, y el contexto no tiene {1}"
    )
    static let contextHas = Phrase(
        en: "{0}, and the context has {1}",
        es: "{0}, y el contexto tiene {1}"
    )
    static let ruleMatches = Phrase(en: "{0} matches: {1}", es: "se cumple {0}: {1}")
    static let ruleNeeds = Phrase(en: "{0} needs {1}", es: "{0} requiere {1}")
    static let rolloutNeeds = Phrase(en: "the rollout needs {0}", es: "el rollout requiere {0}")
    static let isInGroup = Phrase(
        en: "the share of this user's group decides: {0}",
        es: "decide el porcentaje del grupo de este usuario: {0}"
    )
    static let outsideGroups = Phrase(
        en: "the rollout is for other users",
        es: "el rollout es para otros usuarios"
    )
    static let otherRulesMissed = Phrase(
        en: "no other rule matches ({0})",
        es: "no se cumple ninguna otra regla ({0})"
    )
    static let groupIsAt = Phrase(en: "that group is at {0} %", es: "ese grupo está al {0} %")
    static let rolloutIsAt = Phrase(en: "the rollout is at {0} %", es: "el rollout está al {0} %")
    static let withinRollout = Phrase(
        en: "this user is within the rollout of {0} %",
        es: "este usuario está dentro del rollout del {0} %"
    )
    static let outsideRollout = Phrase(
        en: "{0}, and this user gets the flag from {1} %",
        es: "{0}, y este usuario recibe el flag a partir del {1} %"
    )
    static let unitMissing = Phrase(
        en: "the rollout goes by {0}, which the context lacks",
        es: "el rollout depende de {0}, que falta en el contexto"
    )
    static let splitDecides = Phrase(
        en: "a split assigns the variation",
        es: "un reparto asigna la variación"
    )
}
