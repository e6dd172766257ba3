extension MessageCatalogue {
    /// Members, tokens and permissions.
    static let access: KeyValuePairs<String, String> = [
        "an organization_admin cannot have a lesser role in {0}: administrators can change every role, their own too":
            "un organization_admin no puede tener un rol menor en {0}: los administradores pueden cambiar todos los roles, incluido el suyo",
        "a member cannot be {0}, only {1:text}":
            "un miembro no puede ser {0}; los roles permitidos son: {1}",
        "the member's name": "el nombre del miembro",
        "the token's id": "el identificador del token",
        "a token of a super_admin belongs to no organization":
            "un token de super_admin no pertenece a ninguna organización",
        "a token of a {0} needs its organization": "un token de {0} necesita una organización",
        "a token of a super_admin belongs to no environment":
            "un token de super_admin no pertenece a ningún entorno",
        "a token of a {0} needs its environment": "un token de {0} necesita un entorno",
        "a token with scopes needs its environment": "un token con alcance necesita un entorno",
        "the scope {0} requires the role {1}, not {2}":
            "el alcance {0} requiere el rol {1}, no {2}",
        "the key for contexts must be an Ed25519 key in 64 lower-case hexadecimal digits":
            "la clave para contextos debe ser una clave Ed25519 de 64 dígitos hexadecimales en minúsculas",
        "the token's expiry {0} must be after its creation {1}":
            "el vencimiento del token, {0}, debe ser posterior a su creación, {1}",
        "evaluate flags": "evaluar flags",
        "read flags": "ver flags",
        "read the history": "ver el historial",
        "read releases": "ver lanzamientos",
        "read usage": "ver el uso",
        "read organizations": "ver organizaciones",
        "read members and tokens": "ver miembros y tokens",
        "read the cluster's state": "ver el estado del clúster",
        "change drafts, segments and descriptions": "cambiar borradores, segmentos y descripciones",
        "change what users get": "cambiar lo que reciben los usuarios",
        "roll flags back": "hacer rollback de flags",
        "set overrides": "definir overrides",
        "set overrides of an organization, or locks":
            "definir overrides de organización ni bloqueos",
        "set overrides of the platform": "definir overrides de plataforma",
        "change environments, plans and companies": "cambiar entornos, planes y empresas",
        "change members and tokens": "cambiar miembros y tokens",
        "change organizations, quotas and hosts": "cambiar organizaciones, cuotas y hosts",
        "manage the cluster": "administrar el clúster",
        "the role {0} in {1} may not {2:phrase} here": "el rol {0} de {1} no puede {2} aquí",
        "the role {0} in |the cluster| may not {1:phrase} here":
            "el rol {0} del clúster no puede {1} aquí",
        "the token {0} was revoked, has expired, or is of a member that has gone":
            "el token {0} fue revocado, venció o es de un miembro eliminado",
        "the role {0} may not make anybody {1}": "el rol {0} no puede asignar el rol {1}",
        "{0:phrase}; this requires the role {1}": "{0}; se requiere el rol {1}",
        "{0:phrase}; this requires the role {1}, which the operators of the cluster have":
            "{0}; se requiere el rol {1}, que tienen los operadores del clúster",
        "{0:phrase}; this requires the role {1}, which no member has":
            "{0}; se requiere el rol {1}, que ningún miembro tiene",
        "{0:phrase}; this requires the role {1}: ask {2:text}":
            "{0}; se requiere el rol {1}: pídeselo a {2}",
        "member {0}": "el miembro {0}",
        "members of {0}": "miembros en {0}",
        "member {0} is a {1}, so its token cannot be a {2}'s":
            "el miembro {0} es {1}, así que su token no puede ser de {2}",
        "token {0} already exists in {1}": "el token {0} ya existe en {1}",
        "token {0} already exists in |the platform": "el token {0} ya existe en la plataforma",
        "no {0:phrase} in |the platform": "no existe {0} en la plataforma",
        "tokens of {0}": "tokens en {0}",
        "token {0}": "el token {0}",
        "{0} is the last organization_admin of {1}: afterwards only an operator of the cluster can change its members and tokens":
            "{0} es el último organization_admin de {1}: después, solo un operador del clúster podrá cambiar sus miembros y tokens",
        "a sign-in link needs a person's token or an operator's certificate":
            "un enlace de inicio de sesión requiere el token de una persona o el certificado de un operador",
        "the session has ended; sign in again": "la sesión terminó; vuelve a iniciar sesión",
        "{0} is refused: {1:phrase}": "se denegó el acceso a {0}: {1}",
        "only operators can read drill reports":
            "solo los operadores pueden ver los informes de simulacros",
        "this form was sent by another site": "este formulario se envió desde otro sitio",
    ]
}
