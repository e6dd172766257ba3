internal import Flags

/// Percentages outside the rollout of a flag.
extension Phrase {
    static let percentageInRules = Phrase(
        en:
            "flag {0} has a percentage in a rule, and its rollout applies only to the users that no rule matches: to change that percentage, edit the rule",
        es:
            "el flag {0} tiene un porcentaje en una regla, y su rollout solo se aplica a los usuarios que no cumplen ninguna regla: para cambiar ese porcentaje, edita la regla"
    )
    static let groupsWaitForUpgrade = Phrase(
        en:
            "the groups of flag {0} follow its rollout only after the cluster's upgrade is finalized",
        es:
            "los grupos del flag {0} solo siguen su rollout cuando se finaliza la actualización del clúster"
    )
    static let stepsChangeOneGroup = Phrase(
        en: "flag {0} has several groups, and the lists of these steps change only this one: {1}",
        es: "el flag {0} tiene varios grupos, y las listas de estos pasos solo cambian este: {1}"
    )
    static let releaseRaisesIdleGroup = Phrase(
        en:
            "this release of flag {0} is only for its group at 0 %: {1}; for a release to all, turn the flag on for everybody at 0 % before it starts",
        es:
            "este lanzamiento del flag {0} es solo para su grupo al 0 %: {1}; para lanzarlo a todos, enciende el flag para todos al 0 % antes de iniciarlo"
    )
    static let groupIsUnmeasured = Phrase(
        en:
            "flag {0} does not measure this group: {1}; to measure it, put the groups into one segment, and turn the flag on only for a percentage of that",
        es:
            "el flag {0} no mide este grupo: {1}; para medirlo, reúne los grupos en un segmento y enciende el flag solo para un porcentaje de él"
    )
    static let audienceLimitsRule = Phrase(
        en:
            "{0} applies only within the audience of flag {1}: {2}; to add other users, turn the flag on for them (flag on --if)",
        es:
            "{0} solo se aplica dentro de la audiencia del flag {1}: {2}; para agregar a otros usuarios, enciende el flag para ellos (flag on --if)"
    )
    static let audienceHasNoShare = Phrase(
        en: "only its targets get flag {0}: its rollout is 0 % of users where {1}",
        es: "solo sus listas reciben el flag {0}: su rollout es el 0 % de los usuarios con {1}"
    )
    static let audienceLimitsGroups = Phrase(
        en:
            "the audience also limits the other groups and the rules of flag {0}; to add users without that, turn the flag on for them",
        es:
            "la audiencia también limita los demás grupos y las reglas del flag {0}; para agregar usuarios sin eso, enciende el flag para ellos"
    )
    static let audienceBecameGroups = Phrase(
        en:
            "flag {0} has no audience to remove: each of its groups and rules has its own condition; to add users, turn the flag on for them",
        es:
            "el flag {0} no tiene audiencia que quitar: cada uno de sus grupos y reglas tiene su propia condición; para agregar usuarios, enciende el flag para ellos"
    )
    static let groupIsUndivided = Phrase(
        en: "the weights of flag {0} divide only the rollout's own group; where {1}, users get {2}",
        es:
            "los pesos del flag {0} solo reparten el grupo del rollout; donde {1}, los usuarios reciben {2}"
    )
    static let releaseRaisesRules = Phrase(
        en:
            "flag {0} has a percentage in a rule, which the release raises too; to hold those users back, turn the flag off for them",
        es:
            "el flag {0} tiene un porcentaje en una regla, que el lanzamiento también sube; para excluir a esos usuarios, apaga el flag para ellos"
    )
    static let percentageInWeights = Phrase(
        en:
            "the weights of flag {0} give the off variation to {1} % of its rollout: to reach more users, keep the rollout at 100 % and change the weights, in the same order",
        es:
            "los pesos del flag {0} dan la variación de apagado al {1} % de su rollout: para llegar a más usuarios, deja el rollout en 100 % y cambia los pesos, en el mismo orden"
    )
}
