package import Flags

/// Organizations, environments, plans, companies, branding and quotas.
extension Phrase {
    static let retentionOutOfRange = Phrase(
        en: "the retention's {0} must be from {1} to {2}",
        es: "{0} de la retención debe estar entre {1} y {2}"
    )
    static let writeQuotaExceeded = Phrase(
        en:
            "{0} may change {1} things in a second: wait for the next one, or ask for a greater quota of writes",
        es:
            "la organización {0} puede hacer {1} cambios por segundo: espera un momento o pide una cuota de escrituras mayor"
    )
    static let idempotencyKeyTaken = Phrase(
        en: "another request with this idempotency key has made its change: use a new key",
        es: "otra solicitud con esta clave de idempotencia ya hizo su cambio: usa una clave nueva"
    )
    static let objectTooLarge = Phrase(
        en: "the change would make a stored object larger than {0} MiB: make the object smaller",
        es: "el cambio haría que un objeto guardado supere {0} MiB: reduce el objeto"
    )
    static let tooManyHistoryRows = Phrase(
        en: "the change would need more than {0} history entries: split it",
        es: "el cambio necesitaría más de {0} entradas del historial: divídelo"
    )
    static let companiesOf = Phrase(en: "companies of {0}", es: "empresas en {0}")
    static let unarchivedFlags = Phrase(en: "flags that are not archived", es: "flags sin archivar")
    static let quotaExceeded = Phrase(
        en: "{0} has {1} {2}, and its quota is {3}",
        es: "la organización {0} tiene {1} {2} y su cuota es {3}"
    )
    package static let environment = Phrase(en: "environment {0}", es: "el entorno {0}")
    package static let organization = Phrase(en: "organization {0}", es: "la organización {0}")
    static let hostTaken = Phrase(
        en: "the host {0} is taken: choose another name",
        es: "el host {0} ya está en uso: elige otro nombre"
    )
    static let environmentsOf = Phrase(en: "environments of {0}", es: "entornos en {0}")
    package static let plan = Phrase(en: "plan {0}", es: "el plan {0}")
    static let plansOf = Phrase(en: "plans of {0}", es: "planes en {0}")
    static let planInUse = Phrase(
        en: "plan {0} of {1} is that of {2}: give them another one first",
        es: "el plan {0} de {1} está asignado a {2}: asigna otro plan primero"
    )
    static let oneCompany = Phrase(en: "1 company", es: "1 empresa")
    static let companyCount = Phrase(en: "{0} companies", es: "{0} empresas")
    package static let company = Phrase(en: "company {0}", es: "la empresa {0}")
    static let noOrganization = Phrase(
        en: "no organization {0}",
        es: "no existe la organización {0}"
    )
    package static let noEnvironment = Phrase(
        en: "no environment {0}",
        es: "no existe el entorno {0}"
    )
    package static let missingIn = Phrase(en: "no {0} in {1}", es: "no existe {0} en {1}")
    static let limitReached = Phrase(
        en: "there may not be more than {0} {1}",
        es: "no puede haber más de {0} {1}"
    )
    static let organizations = Phrase(en: "organizations", es: "organizaciones")
}
