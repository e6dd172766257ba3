internal import Flags

/// Percentages outside the rollout of a flag.
extension Phrase {
    static let percentageInRules = Phrase(
        en:
            "flag {0} has a percentage in a rule, and its rollout applies only to the users that no rule matches: to change that percentage, edit the rule",
        es:
            "el flag {0} tiene un porcentaje en una regla, y su rollout solo se aplica a los usuarios que no cumplen ninguna regla: para cambiar ese porcentaje, edita la regla"
    )
    static let rolloutLimitedByRules = Phrase(
        en:
            "rules limit the rollout of flag {0}, whatever the audience of a step: to reach other users, remove {1}",
        es:
            "unas reglas limitan el rollout del flag {0}, sea cual sea la audiencia de un paso: para llegar a otros usuarios, quita {1}"
    )
    static let percentageInWeights = Phrase(
        en:
            "the weights of flag {0} give the off variation to {1} % of its rollout: to reach more users, keep the rollout at 100 % and change the weights, in the same order",
        es:
            "los pesos del flag {0} dan la variación de apagado al {1} % de su rollout: para llegar a más usuarios, deja el rollout en 100 % y cambia los pesos, en el mismo orden"
    )
}
