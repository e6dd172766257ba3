package import Flags

/// Experiments, their metrics, and guardrails.
extension Phrase {
    static let shareCannotShrink = Phrase(
        en:
            "experiment {0} decides who gets flag {1}: its share can only grow; to lower it, stop it first (experiment stop), or roll the flag back",
        es:
            "el experimento {0} decide quién recibe el flag {1}: su parte solo puede crecer; para bajarla, primero detenlo, o haz rollback del flag"
    )
    static let experimentNeedsOneGroup = Phrase(
        en:
            "an experiment cannot measure the groups of flag {0}: put them into one segment, and turn the flag on only for a percentage of that",
        es:
            "un experimento no puede medir los grupos del flag {0}: reúnelos en un segmento y enciende el flag solo para un porcentaje de él"
    )
    package static let experimentRuns = Phrase(
        en:
            "experiment {0} decides who gets flag {1}: stop it first (experiment stop), or roll the flag back",
        es:
            "el experimento {0} decide quién recibe el flag {1}: primero detenlo, o haz rollback del flag"
    )
    package static let experimentNeedsServing = Phrase(
        en: "flag {0} must be active and enabled for an experiment",
        es: "el flag {0} debe estar activo y encendido para un experimento"
    )
    static let runningExperiment = Phrase(
        en: "running experiment of flag {0}",
        es: "un experimento en curso del flag {0}"
    )
    static let unknownWinner = Phrase(
        en: "the winner must be a variation of the experiment: {0}",
        es: "la ganadora debe ser una variación del experimento: {0}"
    )
    static let experimentsInOrganization = Phrase(
        en: "running experiments and guarded releases in an organization",
        es: "experimentos y lanzamientos con guardrails en curso en una organización"
    )
    static let experimentsInCluster = Phrase(
        en: "running experiments and guarded releases in a cluster",
        es: "experimentos y lanzamientos con guardrails en curso en un clúster"
    )
    static let unfitGate = Phrase(
        en:
            "as a group or holdout, flag {0} must be active, enabled, rolled out and bucketed by {1}",
        es:
            "para servir de grupo o de holdout, el flag {0} debe estar activo, encendido, con más de 0 % y repartido por {1}"
    )
    static let alreadyPrerequisite = Phrase(
        en: "flag {0} is already a prerequisite of flag {1}",
        es: "el flag {0} ya es un prerrequisito del flag {1}"
    )
    static let noFreeSlot = Phrase(
        en: "group {0} has no free slot: each of its weighted variations holds one experiment",
        es:
            "el grupo {0} no tiene lugar libre: cada una de sus variaciones con peso admite un experimento"
    )
    static let experimentChanged = Phrase(
        en: "experiment {0} has changed since it was analyzed",
        es: "el experimento {0} cambió después del análisis"
    )
    static let unfitWeights = Phrase(
        en: "the weights do not fit experiment {0}",
        es: "los pesos no corresponden al experimento {0}"
    )
}
