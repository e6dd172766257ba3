package import BanderaValues

/// Members, tokens and permissions.
extension Phrase {
    static let lesserAdminRole = Phrase(
        en:
            "an organization_admin cannot have a lesser role in {0}: administrators can change every role, their own too",
        es:
            "un organization_admin no puede tener un rol menor en {0}: los administradores pueden cambiar todos los roles, incluido el suyo"
    )
    static let notAMemberRole = Phrase(
        en: "a member cannot be {0}, only {1}",
        es: "un miembro no puede ser {0}; los roles permitidos son: {1}"
    )
    static let memberName = Phrase(en: "the member's name", es: "el nombre del miembro")
    static let tokenID = Phrase(en: "the token's id", es: "el identificador del token")
    static let superAdminTokenWithOrganization = Phrase(
        en: "a token of a super_admin belongs to no organization",
        es: "un token de super_admin no pertenece a ninguna organización"
    )
    static let tokenWithoutOrganization = Phrase(
        en: "a token of a {0} needs its organization",
        es: "un token de {0} necesita una organización"
    )
    static let superAdminTokenWithEnvironment = Phrase(
        en: "a token of a super_admin belongs to no environment",
        es: "un token de super_admin no pertenece a ningún entorno"
    )
    static let tokenWithoutEnvironment = Phrase(
        en: "a token of a {0} needs its environment",
        es: "un token de {0} necesita un entorno"
    )
    static let scopesWithoutEnvironment = Phrase(
        en: "a token with scopes needs its environment",
        es: "un token con alcance necesita un entorno"
    )
    static let scopeRequiresRole = Phrase(
        en: "the scope {0} requires the role {1}, not {2}",
        es: "el alcance {0} requiere el rol {1}, no {2}"
    )
    static let invalidContextKey = Phrase(
        en: "the key for contexts must be an Ed25519 key in 64 lower-case hexadecimal digits",
        es:
            "la clave para contextos debe ser una clave Ed25519 de 64 dígitos hexadecimales en minúsculas"
    )
    static let expiryBeforeCreation = Phrase(
        en: "the token's expiry {0} must be after its creation {1}",
        es: "el vencimiento del token, {0}, debe ser posterior a su creación, {1}"
    )
    static let evaluateFlags = Phrase(en: "evaluate flags", es: "evaluar flags")
    static let readFlags = Phrase(en: "read flags", es: "ver flags")
    static let readHistory = Phrase(en: "read the history", es: "ver el historial")
    static let readReleases = Phrase(en: "read releases", es: "ver lanzamientos")
    static let readUsage = Phrase(en: "read usage", es: "ver el uso")
    static let readEvents = Phrase(en: "read raw events", es: "ver los eventos sin procesar")
    static let readOrganizations = Phrase(en: "read organizations", es: "ver organizaciones")
    static let readMembersAndTokens = Phrase(
        en: "read members and tokens",
        es: "ver miembros y tokens"
    )
    static let readCluster = Phrase(en: "read the cluster's state", es: "ver el estado del clúster")
    static let changeDrafts = Phrase(
        en: "change drafts, segments and descriptions",
        es: "cambiar borradores, segmentos y descripciones"
    )
    static let changeWhatUsersGet = Phrase(
        en: "change what users get",
        es: "cambiar lo que reciben los usuarios"
    )
    static let rollFlagsBack = Phrase(en: "roll flags back", es: "hacer rollback de flags")
    static let setOverrides = Phrase(en: "set overrides", es: "definir overrides")
    static let setOrganizationOverrides = Phrase(
        en: "set overrides of an organization, or locks",
        es: "definir overrides de organización ni bloqueos"
    )
    static let setPlatformOverrides = Phrase(
        en: "set overrides of the platform",
        es: "definir overrides de plataforma"
    )
    static let changeTenancy = Phrase(
        en: "change environments, plans and companies",
        es: "cambiar entornos, planes y empresas"
    )
    static let changeMembersAndTokens = Phrase(
        en: "change members and tokens",
        es: "cambiar miembros y tokens"
    )
    static let changeOrganizations = Phrase(
        en: "change organizations, quotas and hosts",
        es: "cambiar organizaciones, cuotas y hosts"
    )
    static let manageCluster = Phrase(en: "manage the cluster", es: "administrar el clúster")
    static let roleMayNot = Phrase(
        en: "the role {0} in {1} may not {2} here",
        es: "el rol {0} de {1} no puede {2} aquí"
    )
    static let clusterRoleMayNot = Phrase(
        en: "the role {0} in the cluster may not {1} here",
        es: "el rol {0} del clúster no puede {1} aquí"
    )
    package static let theCluster = Phrase(en: "the cluster", es: "el clúster")
    static let askWhoTheyAre = Phrase(en: "ask who they are", es: "consultar su identidad")
    static let openSession = Phrase(en: "open a session", es: "abrir una sesión")
    static let watchValues = Phrase(en: "watch values", es: "suscribirse a valores")
    static let watchRules = Phrase(en: "watch rules", es: "suscribirse a reglas")
    static let reportUsage = Phrase(en: "report usage", es: "informar el uso")
    static let uploadReferences = Phrase(
        en: "upload code references",
        es: "subir referencias del código"
    )
    static let scopeMayNot = Phrase(
        en: "a token with the scope {0} in {1} may not {2}",
        es: "un token con el alcance {0} en {1} no puede {2}"
    )
}
