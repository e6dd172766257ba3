package import BanderaValues

/// Experiments, their metrics, and guardrails.
extension Phrase {
    static let theHypothesis = Phrase(en: "the hypothesis", es: "la hipótesis")
    static let theUnit = Phrase(en: "the unit", es: "la unidad")
    static let plannedUnits = Phrase(en: "planned units", es: "unidades planeadas")
    static let days = Phrase(en: "days", es: "días")
    static let tooFewArms = Phrase(
        en: "an experiment needs at least two different variations, each with a weight above 0",
        es:
            "un experimento necesita al menos dos variaciones distintas, cada una con un peso mayor que 0"
    )
    static let zeroShare = Phrase(
        en: "the share of an experiment must be above 0 %",
        es: "el porcentaje de un experimento debe ser mayor que 0 %"
    )
    static let noGoal = Phrase(
        en: "an experiment needs a goal metric",
        es: "un experimento necesita una métrica objetivo"
    )
    package static let alphaOutOfRange = Phrase(
        en: "alpha must be from 0.0001 to 0.2",
        es: "alfa debe estar entre 0.0001 y 0.2"
    )
    static let groupIsHoldout = Phrase(
        en: "the group and the holdout must be different flags",
        es: "el grupo y el holdout deben ser flags distintos"
    )
    static let windowOutOfRange = Phrase(
        en: "the conversion window must be from 1 second to 366 days",
        es: "la ventana de conversión debe durar entre 1 segundo y 366 días"
    )
    static let banditPeriodOutOfRange = Phrase(
        en: "the period of a bandit must be from 1 second to 30 days",
        es: "el periodo de un bandit debe durar entre 1 segundo y 30 días"
    )
    static let banditFloorOutOfRange = Phrase(
        en: "the floor of a bandit must be at least 1 %, and below an equal share",
        es:
            "el porcentaje mínimo de un bandit debe ser de al menos 1 % y menor que un reparto igual"
    )
    static let unfitBanditGoal = Phrase(
        en: "the goal of a bandit cannot have a covariate or a quantile",
        es: "el objetivo de un bandit no admite covariable ni cuantil"
    )
    static let banditNeedsThresholds = Phrase(
        en: "the guardrails of a bandit need thresholds",
        es: "los guardrails de un bandit necesitan umbrales"
    )
    static let guardrails = Phrase(en: "guardrails", es: "guardrails")
    static let theQuery = Phrase(en: "the query", es: "la consulta")
    static let metricOrQuery = Phrase(
        en: "a guardrail needs either a metric or a query",
        es: "un guardrail necesita una métrica o una consulta, pero no ambas"
    )
    static let offForCompanyNeedsRelease = Phrase(
        en: "only a release's guardrail on a metric can turn the feature off for one company",
        es:
            "solo un guardrail de un lanzamiento sobre una métrica puede apagar la funcionalidad para una empresa"
    )
    static let guardrailWithQuantile = Phrase(
        en: "a guardrail needs a number for a cap, such as latency cap=2s",
        es: "un guardrail necesita un número para un tope, como latency cap=2s"
    )
    static let secondaryGoals = Phrase(en: "secondary goals", es: "objetivos secundarios")
    static let measuredEvents = Phrase(en: "different events", es: "eventos distintos")
    static let unfitSecondaryGoal = Phrase(
        en: "a secondary goal cannot use a percentile, or be part of a bandit",
        es: "un objetivo secundario no admite percentiles ni puede ser parte de un bandit"
    )
    static let queryWithoutThreshold = Phrase(
        en: "a guardrail with a query needs a threshold",
        es: "un guardrail con una consulta necesita un umbral"
    )
    static let thresholdOrMargin = Phrase(
        en: "a guardrail has a threshold or a margin, not both",
        es: "un guardrail tiene un umbral o un margen, pero no ambos"
    )
    static let thresholdTooLarge = Phrase(
        en: "the threshold is too large",
        es: "el umbral es demasiado grande"
    )
    static let marginNotPositive = Phrase(
        en: "the margin must be a positive number",
        es: "el margen debe ser un número positivo"
    )
    static let shareLimitOutOfRange = Phrase(
        en:
            "the limit of a share or an error rate must be above 0% and below 100% (in JSON, between 0 and 1)",
        es:
            "el límite de una proporción o de una tasa de errores debe ser mayor que 0% y menor que 100% (en JSON, entre 0 y 1)"
    )
    static let theEvent = Phrase(en: "the event", es: "el evento")
    static let rateNeedsDivisor = Phrase(
        en: "a rate needs an event to divide by, and other metrics have none",
        es: "una tasa necesita un evento como denominador; las demás métricas no lo admiten"
    )
    static let covariateNotAllowed = Phrase(
        en: "means, rates and quantiles cannot have a covariate",
        es: "los promedios, las tasas y los cuantiles no admiten covariable"
    )
    static let covariateNotSeparate = Phrase(
        en: "a covariate must be a separate event with a value from before the experiment",
        es: "la covariable debe ser otro evento, con un valor anterior al experimento"
    )
    static let capNotAllowed = Phrase(
        en: "shares and quantiles cannot have a cap",
        es: "las proporciones y los cuantiles no admiten un tope"
    )
    static let capNotANumber = Phrase(
        en: "the cap of a mean or a rate must be a number",
        es: "el tope de una media o una tasa debe ser un número"
    )
    static let capNotPositive = Phrase(
        en: "the cap must be a positive number",
        es: "el tope debe ser un número positivo"
    )
    static let shareWithQuantile = Phrase(
        en: "a share has no quantiles",
        es: "una proporción no tiene cuantiles"
    )
    static let quantileOutOfRange = Phrase(
        en: "a quantile must be from 0.001 to 0.999",
        es: "un cuantil debe estar entre 0.001 y 0.999"
    )
}
