internal import BanderaWire
internal import Changes
internal import Flags
internal import Markup

/// Sets an override of a flag; without a variation, removes it.
struct FlagOverrideAction: PanelAction {
    static let name = "flag-override"
    static let right = AccessAction.overrideBelow
    static let isProposable = true
    let context: PanelContext

    func change(_ form: PanelForm) throws -> PanelChange {
        guard let level = OverrideLevel(rawValue: form["level"]) else {
            throw Status.unreadableForm
        }
        let flag = try self.flag(named: form["key"])
        var subject =
            level == .platform || level == .organization ? "" : ValueText.string(form["subject"])
        if form.has("variation"), subject == form["subject"],
            let kind = NameKind(attribute: level.rawValue)
        {
            subject = self.directory.id(for: subject, kind)
        }
        var definition = flag.definition
        definition.targeting.overrides.removeAll {
            $0.level == level && $0.subject.isSame(as: subject)
        }
        if let variation = form.all("variation").last {
            definition.targeting.overrides.append(
                Override(
                    level: level,
                    subject: subject,
                    variation: variation,
                    isLocked: form.has("locked")
                )
            )
            definition.targeting.overrides.sort { $0.precedes($1) }
        }
        return try self.change(
            of: flag,
            to: definition,
            title: self.say(
                "Change the overrides of \(flag.key)",
                "Cambiar los overrides de \(flag.key)"
            )
        )
    }

    /// The overrides, each with a button that removes it.
    func list(of flag: Flag) -> HTML {
        let all = flag.targeting.overrides
        let pagination = Pagination(self.context, total: all.count)
        let rows = all[pagination.range].map { override -> HTML in
            let fields = [
                ("key", flag.key.rawValue), ("level", override.level.rawValue),
                ("subject", ValueText.line(override.subject)),
            ]
            let remove = self.button(
                self.tell("Remove…", "Quitar…"),
                Self.self,
                fields,
                class: "link",
                needs: self.proposable(override.accessAction)
            )
            return "<li><span>\(self.flagWords.override(override))</span>\(remove)</li>"
        }
        return """
            <ul class="pins">\(rows)</ul>\(if: all.count > PanelLimits.rowsMax, pagination.footer(csv: nil))
            <p class="any">\(self.say(
                "The most specific level wins, unless a level above it is locked.",
                "Gana el nivel más específico, salvo que un nivel superior esté bloqueado."
            ))</p>
            \(self.opener("\(icon: .plus)\(self.say("Add an override", "Agregar un override"))", dialog: "override", needs: self.right(for: Self.self), class: "link"))
            """
    }

    func dialog(for flag: Flag) -> HTML {
        let levels = OverrideLevel.allCases.filter {
            self.context.may(self.proposable(Override(level: $0, variation: "").accessAction))
        }
        let lock: HTML = """
            <label><input type="checkbox" name="locked"> \(self.say("Lock: lower levels cannot override it", "Bloquear: los niveles inferiores no pueden cambiarlo"))</label>
            """
        return self.dialog(
            "override",
            title: self.say("Add an override", "Agregar un override"),
            Self.self,
            """
            \(HTML.hidden([("key", flag.key.rawValue)]))
            \(HTML.choice(self.say("Level", "Nivel"), "level", levels.map { ($0.rawValue, self.flagWords.name($0)) }, chosen: "company"))
            \(HTML.field(self.say("Plan, company or user", "Plan, empresa o usuario"), "subject", "", "data-suggest data-suggest-by=\"level\""))
            \(FlagFields(context: self.context, flag: flag).variation(self.say("Serve", "Dar"), "variation", flag.onVariation))
            \(if: self.context.may(.overrideOrganization), lock)
            """
        )
    }
}
