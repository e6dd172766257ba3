internal import BanderaValues

/// Dates and times that people write.
extension Phrase {
    static let writtenTime = Phrase(en: "'{0}' {1}", es: "«{0}» {1}")
    static let isOutOfRange = Phrase(en: "is out of range", es: "está fuera de rango")
    static let repeatedTime = Phrase(
        en: "the clocks of {0} show that time twice: write {1} or {2}",
        es: "los relojes de {0} marcan esa hora dos veces: escribe {1} o {2}"
    )
    static let skippedTime = Phrase(
        en: "{0} does not exist in {1}, where clocks are set forward then: choose a later time",
        es: "{0} no existe en {1} porque a esa hora se adelanta el reloj: elige una hora posterior"
    )
    static let dateExample = Phrase(
        en: "write year, month and day, such as 2026-12-24",
        es: "escribe año, mes y día, como 2026-12-24"
    )
    static let isNotADate = Phrase(en: "is not a date: {0}", es: "no es una fecha: {0}")
    static let hasNoMonth = Phrase(
        en: "has no month from 1 to 12: {0}",
        es: "no tiene un mes de 1 a 12: {0}"
    )
    static let hasNoDay = Phrase(en: "has no day: {0}", es: "no tiene día: {0}")
    static let hasImpossibleDay = Phrase(
        en: "has a day that does not exist: the month has {0} days",
        es: "tiene un día que no existe: el mes tiene {0} días"
    )
    static let hasMoreThanDate = Phrase(
        en: "has more than a date: write a time as in 2026-12-24 18:00",
        es: "contiene algo más que una fecha: escribe la hora como en 2026-12-24 18:00"
    )
    static let hasNoHour = Phrase(en: "has no hour from 0 to 23", es: "no tiene una hora de 0 a 23")
    static let hasNoMinutes = Phrase(
        en: "has no minutes: write a time as in 2026-12-24 18:00",
        es: "no tiene minutos: escribe la hora como en 2026-12-24 18:00"
    )
    static let hasNoSeconds = Phrase(
        en: "has no seconds from 0 to 59",
        es: "no tiene segundos de 0 a 59"
    )
    static let hasNoDecimals = Phrase(en: "has no decimals", es: "no tiene decimales")
    static let hasTextAfterTime = Phrase(
        en:
            "has something after the time: expected nothing, Z, or an offset such as -06:00; hours are from 0 to 23",
        es:
            "tiene texto después de la hora: solo se admite Z o un desfase como -06:00; las horas van de 0 a 23"
    )
    static let hasIncompleteOffset = Phrase(
        en: "has an incomplete offset: write it as in -06:00",
        es: "tiene un desfase incompleto: escríbelo como -06:00"
    )
    static let hasTextAfterOffset = Phrase(
        en: "has something after its offset",
        es: "tiene texto después del desfase"
    )
}
