internal import BanderaValues

/// Releases, proposals and approvals.
extension Phrase {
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
