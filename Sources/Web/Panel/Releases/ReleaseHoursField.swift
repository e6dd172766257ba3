internal import Flags
internal import Markup

/// The working hours in the form that starts a release.
struct ReleaseHoursField: PanelView {
    let context: PanelContext

    var html: HTML {
        let field = HTML.field(
            self.say("Working hours", "Horario laboral"),
            "hours",
            "",
            "placeholder=\"\(self.say("Mon-Fri", "lun-vie")) 09:00-17:00\" maxlength=\"\(FlagsLimits.hoursBytesMax)\"",
            hint: self.say(
                "For the steps after the first, in the organization's time zone. Guardrails act at any time.",
                "Para los pasos que siguen al primero, en la zona horaria de la organización. Los guardrails actúan a cualquier hora."
            )
        )
        let title = self.say(
            "Begin steps only in working hours",
            "Iniciar pasos solo en horario laboral"
        )
        return "<details class=\"fold\"><summary>\(title)</summary>\(field)</details>"
    }

    /// The plan with the hours of the form, if that has any.
    func apply(_ form: PanelForm, to plan: ReleasePlan) -> ReleasePlan {
        var plan = plan
        if !form["hours"].isEmpty { plan.hours = form["hours"] }
        return plan
    }
}
