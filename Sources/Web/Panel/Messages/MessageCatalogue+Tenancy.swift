extension MessageCatalogue {
    /// Organizations, environments, plans, companies, branding and quotas.
    static let tenancy: KeyValuePairs<String, String> = [
        "the primary colour": "el color principal",
        "the accent colour": "el color de acento",
        "{0:phrase} \"{1:text}\" is not a colour such as #1a2b3c":
            "{0} «{1}» no es un color como #1a2b3c",
        "the locale \"{0:text}\" is not a language tag such as es-MX":
            "el idioma «{0}» no es una etiqueta como es-MX",
        "the host \"{0:text}\" is not a name such as flags.example.com":
            "el host «{0}» no es un nombre como flags.example.com",
        "the logo": "el logo",
        "the logo \"{0:text}\" is not an address such as https://example.com/logo.svg":
            "el logo «{0}» no es una dirección como https://example.com/logo.svg",
        "the logo has more than {0} bytes: use a smaller image or an https URL":
            "el logo ocupa más de {0} bytes: usa una imagen más pequeña o una URL https",
        "the data URL of the logo is not valid base64":
            "la URL de datos del logo no es base64 válido",
        "the organization's id": "el identificador de la organización",
        "the environment's id": "el identificador del entorno",
        "the organization's name": "el nombre de la organización",
        "the time zone \"{0:text}\" is not a name such as America/Mexico_City":
            "la zona horaria «{0}» no es un nombre como America/Mexico_City",
        "\"{0:text}\" is not organization/environment":
            "«{0}» no tiene la forma organización/entorno",
        "the environment's name": "el nombre del entorno",
        "an environment can ask for at most {0} approvals":
            "un entorno puede requerir como máximo {0} aprobaciones",
        "an environment can name at most {0} origins":
            "un entorno puede tener como máximo {0} orígenes",
        "\"{0:text}\" is not an origin such as https://shop.example: a scheme, a host in lower case and a port other than the usual one, without a path":
            "«{0}» no es un origen como https://shop.example: esquema, host en minúsculas y puerto si no es el habitual, sin ruta",
        "the plan's id": "el identificador del plan",
        "the plan's name": "el nombre del plan",
        "the company's id": "el identificador de la empresa",
        "the company's name": "el nombre de la empresa",
        "the company's plan": "el plan de la empresa",
        "the company's region": "la región de la empresa",
        "attributes of a company": "atributos de una empresa",
        "an attribute of the company has no name": "un atributo de la empresa no tiene nombre",
        "the name of an attribute of the company": "el nombre de un atributo de la empresa",
        "the company's attributes": "los atributos de la empresa",
        "plans": "planes",
        "roles": "roles",
        "companies": "empresas",
        "regions": "regiones",
        "{0} may change {1} things in a second: wait for the next one, or ask for a greater quota of writes":
            "la organización {0} puede hacer {1} cambios por segundo: espera un momento o pide una cuota de escrituras mayor",
        "companies of {0}": "empresas en {0}",
        "flags that are not archived": "flags sin archivar",
        "{0} has {1} {2:phrase}, and its quota is {3}":
            "la organización {0} tiene {1} {2} y su cuota es {3}",
        "environment {0}": "el entorno {0}",
        "organization {0}": "la organización {0}",
        "the host {0} is taken: choose another name":
            "el host {0} ya está en uso: elige otro nombre",
        "environments of {0}": "entornos en {0}",
        "plan {0}": "el plan {0}",
        "plans of {0}": "planes en {0}",
        "plan {0} of {1} is that of {2:phrase}: give them another one first":
            "el plan {0} de {1} está asignado a {2}: asigna otro plan primero",
        "1 company": "1 empresa",
        "{0} companies": "{0} empresas",
        "company {0}": "la empresa {0}",
        "organization {0} has no |plan| '{1:text}'": "la organización {0} no tiene el plan «{1}»",
        "organization {0} has no |company| '{1:text}'":
            "la organización {0} no tiene la empresa «{1}»",
        "{0:phrase}; did you mean '{1:text}'?": "{0}; ¿quisiste decir «{1}»?",
        "no other flag and no company has the |role| '{0:text}'":
            "ningún otro flag ni empresa tiene el rol «{0}»",
        "no other flag and no company has the |region| '{0:text}'":
            "ningún otro flag ni empresa tiene la región «{0}»",
        "no organization {0}": "no existe la organización {0}",
        "no environment {0}": "no existe el entorno {0}",
        "there is no environment {0}": "no existe el entorno {0}",
        "no {0:phrase} in {1}": "no existe {0} en {1}",
        "there may not be more than {0} {1:phrase}": "no puede haber más de {0} {1}",
    ]
}
