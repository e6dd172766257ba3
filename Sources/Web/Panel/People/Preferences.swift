internal import BanderaWire
internal import Flags
internal import Gateway
internal import Markup
internal import TimeZones

/// The reader's language, theme and time zone, which cookies keep.
struct Preferences: PanelView {
    /// Suggestions; the field takes every IANA name.
    private static let zones = [
        "UTC", "America/Argentina/Buenos_Aires", "America/Bogota", "America/Lima",
        "America/Los_Angeles",
        "America/Mexico_City", "America/New_York", "America/Santiago", "America/Sao_Paulo",
        "Europe/London", "Europe/Madrid",
    ]

    let context: PanelContext

    var html: HTML {
        let visit = self.context.visit
        let automatic = ("", self.say("As in the browser", "Como en el navegador"))
        let languages = [automatic, ("en", "English"), ("es", "Español")]
        let themes = [
            automatic, ("light", self.say("Light", "Claro")), ("dark", self.say("Dark", "Oscuro")),
        ]
        let (zone, clock) = (self.format.zone.name, self.format.clock(self.context.now))
        let hint = self.say("It is \(clock) in \(zone).", "Hora actual en \(zone): \(clock).")
        let rejected = self.context.parameter("unknown_zone")
        let problem = self.say(
            "This time zone is unknown. Use a name such as America/Bogota.",
            "Esta zona horaria no existe. Usa un nombre como America/Bogota."
        )
        let attributes: HTML =
            "list=\"zones\" maxlength=\"\(PanelLimits.timeZoneBytesMax)\" placeholder=\"\(automatic.1)\""
        return """
            <form id="preferences" method="post" action="\(self.link(.settings))">
            \(HTML.choice(self.say("Language", "Idioma"), "language", languages, chosen: visit[.language]))
            \(HTML.choice(self.say("Theme", "Tema"), "appearance", themes, chosen: visit.theme))
            \(HTML.field(self.say("Time zone", "Zona horaria"), "zone", rejected.isEmpty ? visit[.timeZone] : rejected, attributes, hint: hint))
            \(HTML.datalist("zones", Self.zones))\(if: !rejected.isEmpty, .notice(.bad, "\(problem)"))
            <button class="button go">\(self.say("Save in this browser", "Guardar en este navegador"))</button></form>
            """
    }

    /// Takes the form; only known values reach a cookie.
    func save() throws(Status) -> WebResponse {
        let (form, visit) = (try PanelForm(self.context.request), self.context.visit)
        var cookies = [
            visit.set(.language, Language(rawValue: form["language"])?.rawValue ?? ""),
            visit.set(.theme, ["light", "dark"].first { $0 == form["appearance"] } ?? ""),
        ]
        let zone = String(
            decoding: form["zone"].utf8.prefix(PanelLimits.timeZoneBytesMax),
            as: UTF8.self
        )
        let isKnown = zone.isEmpty || self.context.hasTimeZone(named: zone)
        if isKnown { cookies.append(visit.set(.timeZone, zone)) }
        return .redirect(
            to: self.link(.settings, query: [("unknown_zone", isKnown ? "" : zone)]),
            cookies
        )
    }
}
