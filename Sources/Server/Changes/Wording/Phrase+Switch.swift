package import Flags

/// Turning a flag on and off.
extension Phrase {
    static let isOnFor = Phrase(en: "{0} is on for {1}", es: "{0} está encendido para {1}")
    static let willBeOnFor = Phrase(
        en: "{0} will be on for {1}",
        es: "{0} estará encendido para {1}"
    )
    static let isOffNow = Phrase(
        en: "{0} is off: everybody gets {1}",
        es: "{0} está apagado: todos reciben {1}"
    )
    static let willBeOff = Phrase(
        en: "{0} will be off: everybody gets {1}",
        es: "{0} estará apagado: todos reciben {1}"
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
            "the earlier users of flag {0} cannot be brought back: say who gets it, as in 'bandera flag on {1} 100% -e {2}'",
        es:
            "no se pueden recuperar los usuarios anteriores del flag {0}: indica quién lo recibe, como en 'bandera flag on {1} 100% -e {2}'"
    )
    package static let alsoForOthers = Phrase(
        en:
            "flag {0} is off, and would also come on for {1}; to include them, run 'bandera flag on {2} -e {3}' first; to remove them, add --only",
        es:
            "el flag {0} está apagado, y también se encendería para {1}; para incluirlos, ejecuta antes 'bandera flag on {2} -e {3}'; para quitarlos, agrega --only"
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
    static let overrideDecides = Phrase(
        en:
            "an override decides for {0}; to end it, run 'bandera flag override remove {1} --for {2} -e {3}'",
        es:
            "un override decide para {0}; para quitarlo, ejecuta 'bandera flag override remove {1} --for {2} -e {3}'"
    )
    static let ruleExcludes = Phrase(
        en:
            "a rule excludes these users; to end it, run 'bandera flag update {0} --remove-rule {1} -e {2}'",
        es:
            "una regla excluye a estos usuarios; para quitarla, ejecuta 'bandera flag update {0} --remove-rule {1} -e {2}'"
    )
    static let othersKeepFlag = Phrase(
        en: "flag {0} is already at 100 %; to take it from all other users, add --only",
        es: "el flag {0} ya está al 100 %; para quitárselo a los demás usuarios, agrega --only"
    )
}
