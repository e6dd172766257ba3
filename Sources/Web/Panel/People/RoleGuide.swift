internal import Flags
internal import Markup

/// What each role may do.
struct RoleGuide: PanelView {
    /// The roles that a member can have, from the least.
    static let memberRoles: [Role] = [.viewer, .developer, .releaseManager, .organizationAdmin]
    /// The roles that a token of an organization can have.
    static let tokenRoles = Self.memberRoles + [.serverSDK, .clientSDK]

    let context: PanelContext

    var csv: CSVTable {
        CSVTable(
            columns: ["role", "permissions"],
            rows: Self.tokenRoles.map { [$0.rawValue, self.permissions(of: $0)] }
        )
    }

    var html: HTML {
        let rows = Self.tokenRoles.map { role -> HTML in
            "<tr><th scope=\"row\">\(self.name(of: role))<small><code>\(role.rawValue)</code></small></th><td>\(self.permissions(of: role))</td></tr>"
        }
        let note = self.say(
            "Each role of a person includes the roles above it.",
            "Cada rol de una persona incluye los anteriores."
        )
        return """
            <table class="roles"><thead><tr><th>\(self.say("Role", "Rol"))</th>\
            <th>\(self.say("Permissions", "Permisos"))</th></tr></thead><tbody>\(rows)</tbody></table>
            <div class="foot"><span>\(note)</span></div>
            """
    }

    /// What a role adds to the next lesser one.
    func permissions(of role: Role) -> String {
        switch role {
        case .viewer:
            self.say(
                "See flags, releases, metrics and the audit log; raw events unless the environment withholds them.",
                "Ver flags, lanzamientos, métricas y la auditoría; los eventos, salvo que el entorno los restrinja."
            )
        case .developer:
            self.say(
                "Create and change drafts, their segments, and descriptions.",
                "Crear y cambiar borradores, sus segmentos y descripciones."
            )
        case .releaseManager:
            self.say(
                "Change active flags, run releases, approve proposals, emergency rollback.",
                "Cambiar flags activos, ejecutar lanzamientos, aprobar propuestas, rollback de emergencia."
            )
        case .organizationAdmin:
            self.say(
                "Manage people, tokens, environments, plans, companies and branding.",
                "Administrar personas, tokens, entornos, planes, empresas y la marca."
            )
        case .superAdmin:
            self.say(
                "Manage all organizations, their quotas, and the cluster.",
                "Administrar todas las organizaciones, sus cuotas y el clúster."
            )
        case .serverSDK:
            self.say(
                "For servers: read rules, evaluate flags, report usage.",
                "Para servidores: leer reglas, evaluar flags, reportar el uso."
            )
        case .clientSDK:
            self.say(
                "For browsers and apps: receive values, never rules.",
                "Para navegadores y apps: recibir valores, nunca reglas."
            )
        }
    }

    /// A labelled `select` with the name `role`.
    func field(_ roles: [Role], after others: [(String, String)] = []) -> HTML {
        .choice(
            self.say("Role", "Rol"),
            "role",
            others + roles.map { ($0.rawValue, self.name(of: $0)) },
            chosen: ""
        )
    }

    /// The role that a form names.
    func role(_ text: String) throws -> Role {
        guard let role = Role(rawValue: text) else {
            throw InputError(self.say("Choose a role.", "Elige un rol."))
        }
        return role
    }
}

extension PanelView {
    /// A role in the reader's language.
    func name(of role: Role) -> String {
        switch role {
        case .viewer: self.say("Viewer", "Lector")
        case .developer: self.say("Developer", "Desarrollador")
        case .releaseManager: self.say("Release manager", "Responsable de lanzamientos")
        case .organizationAdmin: self.say("Administrator", "Administrador")
        case .superAdmin: self.say("Super admin", "Superadministrador")
        case .serverSDK: self.say("Server SDK", "SDK de servidor")
        case .clientSDK: self.say("Client SDK", "SDK de cliente")
        }
    }
}
