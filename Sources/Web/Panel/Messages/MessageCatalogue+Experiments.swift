extension MessageCatalogue {
    /// Experiments, their metrics, and guardrails.
    static let experiments: KeyValuePairs<String, String> = [
        "experiment {0} decides who gets flag {1}: stop it first (experiment stop), or roll the flag back":
            "el experimento {0} decide quién recibe el flag {1}: primero detenlo, o haz rollback del flag",
        "flag {0} must be active and enabled for an experiment":
            "el flag {0} debe estar activo y encendido para un experimento",
        "running experiment of flag {0}": "un experimento en curso del flag {0}",
        "the winner must be a variation of the experiment: {0:text}":
            "la ganadora debe ser una variación del experimento: {0}",
        "running experiments and guarded releases in an organization":
            "experimentos y lanzamientos con guardrails en curso en una organización",
        "running experiments and guarded releases in a cluster":
            "experimentos y lanzamientos con guardrails en curso en un clúster",
        "as a group or holdout, flag {0} must be active, enabled, rolled out and bucketed by {1:text}":
            "para servir de grupo o de holdout, el flag {0} debe estar activo, encendido, con más de 0 % y repartido por {1}",
        "flag {0} is already a prerequisite of flag {1}":
            "el flag {0} ya es un prerrequisito del flag {1}",
        "group {0} has no free slot: each of its weighted variations holds one experiment":
            "el grupo {0} no tiene lugar libre: cada una de sus variaciones con peso admite un experimento",
        "experiment {0} has changed since it was analyzed":
            "el experimento {0} cambió después del análisis",
        "the weights do not fit experiment {0}": "los pesos no corresponden al experimento {0}",

        "the hypothesis": "la hipótesis",
        "the unit": "la unidad",
        "planned units": "unidades planeadas",
        "days": "días",
        "an experiment needs at least two different variations, each with a weight above 0":
            "un experimento necesita al menos dos variaciones distintas, cada una con un peso mayor que 0",
        "the share of an experiment must be above 0 %":
            "el porcentaje de un experimento debe ser mayor que 0 %",
        "an experiment needs a goal metric": "un experimento necesita una métrica objetivo",
        "alpha must be from 0.0001 to 0.2": "alfa debe estar entre 0.0001 y 0.2",
        "the group and the holdout must be different flags":
            "el grupo y el holdout deben ser flags distintos",
        "the period of a bandit must be from 1 second to 30 days":
            "el periodo de un bandit debe durar entre 1 segundo y 30 días",
        "the floor of a bandit must be at least 1 %, and below an equal share":
            "el porcentaje mínimo de un bandit debe ser de al menos 1 % y menor que un reparto igual",
        "the goal of a bandit cannot have a covariate or a quantile":
            "el objetivo de un bandit no admite covariable ni cuantil",
        "the guardrails of a bandit need thresholds":
            "los guardrails de un bandit necesitan umbrales",

        "guardrails": "guardrails",
        "guardrails[{0}]: {1:phrase}": "guardrails[{0}]: {1}",
        "the query": "la consulta",
        "a guardrail needs either a metric or a query":
            "un guardrail necesita una métrica o una consulta, pero no ambas",
        "a guardrail cannot use a quantile: use a cap, or a Prometheus query":
            "un guardrail no admite cuantiles: usa un tope o una consulta de Prometheus",
        "a guardrail with a query needs a threshold":
            "un guardrail con una consulta necesita un umbral",
        "a guardrail has a threshold or a margin, not both":
            "un guardrail tiene un umbral o un margen, pero no ambos",
        "the threshold is too large": "el umbral es demasiado grande",
        "the margin must be a positive number": "el margen debe ser un número positivo",
        "the limit of a share or an error rate must be above 0% and below 100% (in JSON, between 0 and 1)":
            "el límite de una proporción o de una tasa de errores debe ser mayor que 0% y menor que 100% (en JSON, entre 0 y 1)",
        "a guardrail on a custom event needs a direction: add the word lower if less is better, or higher if more is better":
            "un guardrail sobre un evento propio necesita una dirección: agrega la palabra lower si menos es mejor, o higher si más es mejor",

        "the event": "el evento",
        "a rate needs an event to divide by, and other metrics have none":
            "una tasa necesita un evento como denominador; las demás métricas no lo admiten",
        "means, rates and quantiles cannot have a covariate":
            "los promedios, las tasas y los cuantiles no admiten covariable",
        "a covariate must be a separate event with a value from before the experiment":
            "la covariable debe ser otro evento, con un valor anterior al experimento",
        "shares and quantiles cannot have a cap":
            "las proporciones y los cuantiles no admiten un tope",
        "the cap of a mean or a rate must be a number":
            "el tope de una media o una tasa debe ser un número",
        "the cap must be a positive number": "el tope debe ser un número positivo",
        "a share has no quantiles": "una proporción no tiene cuantiles",
        "a quantile must be from 0.001 to 0.999": "un cuantil debe estar entre 0.001 y 0.999",

        "an experiment has 2 to {0} variations, each with a weight above 0":
            "un experimento tiene de 2 a {0} variaciones, cada una con un peso mayor que 0",
        "the power must be from 50 % to 99.9 %": "la potencia debe estar entre 50 % y 99.9 %",
        "the units per day must be from 1 to 1,000,000,000":
            "las unidades por día deben estar entre 1 y mil millones",
        "the standard deviation must be a positive number":
            "la desviación estándar debe ser un número positivo",
        "the baseline or the effect is too large":
            "el valor actual o el cambio es demasiado grande",
        "a share must be between 0 % and 100 %, with and without the effect":
            "una proporción debe estar entre 0 % y 100 %, con y sin el cambio",
        "the effect is too small to be detected": "el cambio es demasiado pequeño para detectarlo",
        "{0} is not a value of {1:text}: write it like {2}":
            "{0} no es un valor de {1}: escríbelo como {2}",
        "{0} is not a change of {1:text}: write 10% for a relative change, or {2} for an absolute one":
            "{0} no es un cambio de {1}: escribe 10% para un cambio relativo, o {2} para uno absoluto",
    ]
}
