internal import BanderaValues

/// Releases, proposals and approvals.
extension Phrase {
    static let invalidHours = Phrase(
        en:
            "invalid working hours {0}: write days, a span of time, and optionally a time zone, such as Mon-Fri 09:00-17:00 Europe/Madrid",
        es:
            "horario laboral no válido {0}: escribe los días, un intervalo de horas y, si quieres, una zona horaria, como lun-vie 09:00-17:00 Europe/Madrid"
    )
    static let invalidOffsets = Phrase(
        en: "invalid utc_offsets in the release plan: omit them, because the node sets them",
        es: "utc_offsets no válidos en el plan de lanzamiento: omítelos, porque los define el nodo"
    )
    static let noSteps = Phrase(
        en: "a release plan needs at least one step",
        es: "un plan de lanzamiento necesita al menos un paso"
    )
    /// The errors whose first argument is the number of a step or a rule.
    package static var numbered: [Phrase] {
        [.inStep, .stepShrinks, .emptyStep, .inRule, .ruleWithoutClauses]
    }
    static let inStep = Phrase(en: "step {0}: {1}", es: "paso {0}: {1}")
    static let stepShrinks = Phrase(
        en: "step {0} takes the flag away again from some: {1} % after {2} %",
        es: "el paso {0} les quita el flag a algunos usuarios: {1} % después de {2} %"
    )
    static let emptyStep = Phrase(
        en: "step {0} does nothing and waits for nothing",
        es: "el paso {0} no cambia nada ni espera nada"
    )
    static let holdOutOfRange = Phrase(
        en: "the hold of {0} ms is not from 0 to {1}",
        es: "la espera de {0} ms no está entre 0 y {1}"
    )
    static let steps = Phrase(en: "steps", es: "pasos")
    static let approvals = Phrase(en: "approvals", es: "aprobaciones")
}
