internal import Flags

/// The size of an experiment, and amounts of metrics.
extension Phrase {
    static let guardrailWithoutDirection = Phrase(
        en:
            "a guardrail on a custom event needs a direction: add the word lower if less is better, or higher if more is better",
        es:
            "un guardrail sobre un evento propio necesita una dirección: agrega la palabra lower si menos es mejor, o higher si más es mejor"
    )
    static let armsOutOfRange = Phrase(
        en: "an experiment has 2 to {0} variations, each with a weight above 0",
        es: "un experimento tiene de 2 a {0} variaciones, cada una con un peso mayor que 0"
    )
    static let powerOutOfRange = Phrase(
        en: "the power must be from 50 % to 99.9 %",
        es: "la potencia debe estar entre 50 % y 99.9 %"
    )
    static let unitsPerDayOutOfRange = Phrase(
        en: "the units per day must be from 1 to 1,000,000,000",
        es: "las unidades por día deben estar entre 1 y mil millones"
    )
    static let deviationNotPositive = Phrase(
        en: "the standard deviation must be a positive number",
        es: "la desviación estándar debe ser un número positivo"
    )
    static let baselineTooLarge = Phrase(
        en: "the baseline or the effect is too large",
        es: "el valor actual o el cambio es demasiado grande"
    )
    static let shareOutOfRange = Phrase(
        en: "a share must be between 0 % and 100 %, with and without the effect",
        es: "una proporción debe estar entre 0 % y 100 %, con y sin el cambio"
    )
    static let effectTooSmall = Phrase(
        en: "the effect is too small to be detected",
        es: "el cambio es demasiado pequeño para detectarlo"
    )
    static let notAMetricValue = Phrase(
        en: "{0} is not a value of {1}: write it like {2}",
        es: "{0} no es un valor de {1}: escríbelo como {2}"
    )
    static let notAMetricChange = Phrase(
        en:
            "{0} is not a change of {1}: write 10% for a relative change, or {2} for an absolute one",
        es:
            "{0} no es un cambio de {1}: escribe 10% para un cambio relativo, o {2} para uno absoluto"
    )
}
