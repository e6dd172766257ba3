internal import BanderaClientProtocol
internal import Flags
internal import Markup

/// Brings a flag from another environment into this one.
struct FlagPromoteAction: PanelAction {
    static let name = "flag-promote"
    static let right = AccessAction.prepare
    /// The fields that stay with the target unless the form names them.
    static let optionalFields = ["enabled", "status", "rollout_percentage", "overrides"]
    let context: PanelContext

    func change(_ form: PanelForm) -> PanelChange {
        let (key, organization) = (form["key"], self.environment.organization)
        let source = self.placeName(
            EnvironmentID(organization: organization, environment: form["from"])
        )
        let target = self.placeName(self.environment)
        return PanelChange(
            title: self.say(
                "Promote \(key) from \(source) to \(target)",
                "Promover \(key) de \(source) a \(target)"
            ),
            verb: self.say("Promote to \(target)", "Promover a \(target)"),
            writes: [],
            request: PromoteRequest(
                organization: organization,
                from: form["from"],
                to: self.environment.environment,
                flags: [key],
                include: Self.optionalFields.filter(form.all("include").contains),
                replaceSegments: form.has("segments"),
                terms: ChangeTerms(isDryRun: true)
            ),
            destination: { _ in self.link(.flags, key) }
        )
    }
}

/// Creates a draft with the definition of a flag.
struct FlagCloneAction: PanelAction {
    static let name = "flag-clone"
    static let right = AccessAction.prepare
    let context: PanelContext

    func dialog(for flag: Flag) -> HTML {
        let label = self.say("Key of the copy", "Clave de la copia")
        let everywhere = self.say(
            "In every environment that has this flag",
            "En cada entorno que tenga este flag"
        )
        return self.dialog(
            "clone",
            title: self.say("Clone \(flag.key)", "Clonar \(flag.key)"),
            Self.self,
            """
            \(HTML.hidden([("key", flag.key.rawValue)]))\
            \(HTML.field(label, "copy", "", "class=\"code\" required spellcheck=\"false\""))
            <label><input type="checkbox" name="everywhere"> \(everywhere)</label>
            """
        )
    }

    func change(_ form: PanelForm) throws -> PanelChange {
        let (key, copy) = (try self.flag(named: form["key"]).key, form["copy"])
        return PanelChange(
            title: self.say("Clone \(key) as \(copy)", "Clonar \(key) como \(copy)"),
            verb: form.has("everywhere")
                ? self.say("Clone in all environments", "Clonar en todos los entornos")
                : self.here("Clone", "Clonar"),
            writes: [],
            request: CloneFlagRequest(
                organization: self.environment.organization,
                environment: self.environment.environment,
                key: key,
                newKey: FlagKey(copy),
                allEnvironments: form.has("everywhere"),
                terms: ChangeTerms()
            ),
            destination: { _ in self.link(.flags, copy) }
        )
    }
}
