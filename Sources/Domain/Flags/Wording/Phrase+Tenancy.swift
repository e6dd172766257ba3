package import BanderaValues

/// Organizations, environments, plans, companies, branding and quotas.
extension Phrase {
    static let primaryColor = Phrase(en: "the primary colour", es: "el color principal")
    static let accentColor = Phrase(en: "the accent colour", es: "el color de acento")
    static let invalidColor = Phrase(
        en: "{0} \"{1}\" is not a colour such as #1a2b3c",
        es: "{0} «{1}» no es un color como #1a2b3c"
    )
    static let invalidLocale = Phrase(
        en: "the locale \"{0}\" is not a language tag such as es-MX",
        es: "el idioma «{0}» no es una etiqueta como es-MX"
    )
    static let invalidHost = Phrase(
        en: "the host \"{0}\" is not a name such as flags.example.com",
        es: "el host «{0}» no es un nombre como flags.example.com"
    )
    static let theLogo = Phrase(en: "the logo", es: "el logo")
    static let invalidLogoURL = Phrase(
        en: "the logo \"{0}\" is not an address such as https://example.com/logo.svg",
        es: "el logo «{0}» no es una dirección como https://example.com/logo.svg"
    )
    static let logoTooLarge = Phrase(
        en: "the logo has more than {0} bytes: use a smaller image or an https URL",
        es: "el logo ocupa más de {0} bytes: usa una imagen más pequeña o una URL https"
    )
    static let invalidLogoData = Phrase(
        en: "the data URL of the logo is not valid base64",
        es: "la URL de datos del logo no es base64 válido"
    )
    static let organizationName = Phrase(
        en: "the organization's name",
        es: "el nombre de la organización"
    )
    static let invalidTimeZone = Phrase(
        en: "the time zone \"{0}\" is not a name such as America/Mexico_City",
        es: "la zona horaria «{0}» no es un nombre como America/Mexico_City"
    )
    static let environmentName = Phrase(en: "the environment's name", es: "el nombre del entorno")
    static let tooManyApprovals = Phrase(
        en: "an environment can ask for at most {0} approvals",
        es: "un entorno puede requerir como máximo {0} aprobaciones"
    )
    static let tooManyOrigins = Phrase(
        en: "an environment can name at most {0} origins",
        es: "un entorno puede tener como máximo {0} orígenes"
    )
    static let invalidOrigin = Phrase(
        en:
            "\"{0}\" is not an origin such as https://shop.example: a scheme, a host in lower case and a port other than the usual one, without a path",
        es:
            "«{0}» no es un origen como https://shop.example: esquema, host en minúsculas y puerto si no es el habitual, sin ruta"
    )
    static let planID = Phrase(en: "the plan's id", es: "el identificador del plan")
    static let memberFullName = Phrase(
        en: "the member's full name",
        es: "el nombre completo del miembro"
    )
    static let planName = Phrase(en: "the plan's name", es: "el nombre del plan")
    static let companyID = Phrase(en: "the company's id", es: "el identificador de la empresa")
    static let companyName = Phrase(en: "the company's name", es: "el nombre de la empresa")
    static let companyPlan = Phrase(en: "the company's plan", es: "el plan de la empresa")
    static let companyRegion = Phrase(en: "the company's region", es: "la región de la empresa")
    static let attributesOfCompany = Phrase(
        en: "attributes of a company",
        es: "atributos de una empresa"
    )
    static let unnamedAttribute = Phrase(
        en: "an attribute of the company has no name",
        es: "un atributo de la empresa no tiene nombre"
    )
    static let companyAttributeName = Phrase(
        en: "the name of an attribute of the company",
        es: "el nombre de un atributo de la empresa"
    )
    static let companyAttributes = Phrase(
        en: "the company's attributes",
        es: "los atributos de la empresa"
    )
    static let plans = Phrase(en: "plans", es: "planes")
    static let roles = Phrase(en: "roles", es: "roles")
    package static let companies = Phrase(en: "companies", es: "empresas")
    static let regions = Phrase(en: "regions", es: "regiones")
    static let invalidSize = Phrase(
        en:
            "the quota '{0}' is not a size: write it with a unit, like 500MB, 1.5GB or 2GiB, up to 1000TB",
        es:
            "la cuota '{0}' no es un tamaño: escríbela con una unidad, como 500MB, 1.5GB o 2GiB, hasta 1000TB"
    )
}
