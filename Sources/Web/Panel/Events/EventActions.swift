internal import BanderaClientProtocol
internal import BanderaWire
internal import Flags
internal import Markup
internal import Measurement

/// Sets whether an environment keeps raw events.
struct EventSettingsAction: PanelAction {
    static let name = "event-settings"
    static let right = AccessAction.manageTenancy
    let context: PanelContext

    private var title: String { self.say("Keep events", "Guardar eventos") }
    var opener: HTML { self.opener("\(self.title)…", dialog: Self.name, needs: Self.right) }

    func dialog(_ settings: EventSettingsResponse) -> HTML {
        let days = HTML.field(
            self.say("Days", "Días"),
            "days",
            "\(settings.days == 0 ? 30 : settings.days)",
            "type=\"number\" min=\"0\" required",
            hint: self.say("0 turns it off.", "0 lo desactiva.")
        )
        let readers = HTML.choice(
            self.say("Least role that may read them", "Rol mínimo para verlos"),
            "readers",
            RoleGuide.memberRoles.map { ($0.rawValue, self.name(of: $0)) },
            chosen: settings.readers
        )
        let discard: HTML = """
            <label><input type="checkbox" name="discard"> \(self.say(
                "Discard events if necessary: fewer days delete the older ones, and other hashing deletes all",
                "Eliminar eventos si es necesario (discard): menos días eliminan los más antiguos, y otro hashing los elimina todos"
            ))</label>
            """
        let fields: HTML = """
            \(days)\(readers)<label><input type="checkbox" name="hash_users"\(if: settings.hashesUsers, " checked")> \
            \(self.say("Store user IDs as hashes", "Guardar los ID de usuario como hashes"))</label>\(if: settings.days > 0, discard)
            """
        return self.dialog(
            Self.name,
            title: self.title,
            Self.self,
            fields,
            verb: self.say("Save", "Guardar")
        )
    }

    func change(_ form: PanelForm) throws -> PanelChange {
        let request = PutEventSettingsRequest(
            environment: self.environment,
            days: try self.wholeNumber("days", in: form),
            hashesUsers: form.has("hash_users"),
            discards: form.has("discard"),
            readers: form["readers"]
        )
        var change = self.calling(
            request,
            self.say("Settings of events saved", "Ajustes de eventos guardados")
        )
        change.isSensitive = request.discards
        return change
    }
}

/// Erases the raw events of users.
struct EventEraseAction: PanelAction {
    static let name = "event-erase"
    static let right = AccessAction.manageTenancy
    let context: PanelContext

    private var title: String { self.say("Erase users", "Borrar usuarios") }
    var opener: HTML { self.opener("\(self.title)…", dialog: Self.name, needs: Self.right) }

    var dialog: HTML {
        let hint = self.say(
            "Up to 100. Their events are deleted in all environments of the organization. This cannot be undone.",
            "Hasta 100. Sus eventos se eliminan en todos los entornos de la organización. No se puede deshacer."
        )
        let users = HTML.textArea(
            self.say("User IDs, one per line", "ID de usuario, uno por línea"),
            "users",
            "",
            hint: hint
        )
        let companies = HTML.textArea(
            self.say("Companies, one per line", "Empresas, una por línea"),
            "companies",
            ""
        )
        return self.dialog(
            Self.name,
            title: self.title,
            Self.self,
            "\(users)\(companies)\(HTML.field(self.say("Reason, such as a ticket", "Motivo, como un ticket"), "reason"))",
            verb: self.say("Erase their events", "Borrar sus eventos")
        )
    }

    func change(_ form: PanelForm) throws -> PanelChange {
        func lines(_ name: String) -> [String] {
            form[name].split(whereSeparator: \.isNewline).map { String($0).trimmed }.filter {
                !$0.isEmpty
            }
        }
        let request = EraseEventsRequest(
            organization: self.environment.organization,
            users: lines("users"),
            reason: form["reason"],
            companies: lines("companies")
        )
        var change = PanelChange(
            title: self.say("Events erased", "Eventos borrados"),
            verb: self.title,
            writes: []
        )
        change.followUp = { _ in
            let response = try await self.context.ask(request)
            let done = self.say(
                "Any events that matched are erased. Sums and the history stay.",
                "Se borraron los eventos que coincidían. Las sumas y el historial se conservan."
            )
            let notices = response.warnings.map {
                HTML.notice(.warn, .message(.eventWarning($0), in: self.format.language))
            }
            return (response.revision, "<p>\(done)</p>\(notices)")
        }
        change.isSensitive = true
        return change
    }
}

/// Saves a metric.
struct MetricSaveAction: PanelAction {
    static let name = "metric-save"
    static let right = AccessAction.release
    let context: PanelContext

    var title: String { self.say("Save a metric", "Guardar una métrica") }

    var dialog: HTML {
        let fields = [
            HTML.field(
                self.say("Name", "Nombre"),
                "name",
                "",
                "required",
                hint: self.say(
                    "It replaces a metric of the same name.",
                    "Reemplaza a la métrica del mismo nombre."
                )
            ),
            HTML.field(
                self.say("Definition", "Definición"),
                "definition",
                "",
                "required placeholder=\"sum(order) cap=500\""
            ),
            HTML.field(self.say("Description", "Descripción"), "description"),
        ]
        return self.dialog(
            Self.name,
            title: self.title,
            Self.self,
            "\(fields)",
            verb: self.say("Save", "Guardar")
        )
    }

    func change(_ form: PanelForm) throws -> PanelChange {
        let request = SaveMetricRequest(
            organization: self.environment.organization,
            name: form["name"],
            definition: form["definition"],
            description: form["description"]
        )
        return self.calling(request, self.say("Metric saved", "Métrica guardada"))
    }
}

/// Removes a saved metric.
struct MetricRemoveAction: PanelAction {
    static let name = "metric-remove"
    static let right = AccessAction.release
    let context: PanelContext

    func change(_ form: PanelForm) throws -> PanelChange {
        self.calling(
            RemoveMetricRequest(organization: self.environment.organization, name: form["name"]),
            self.say("Metric removed", "Métrica eliminada")
        )
    }
}

extension PanelView {
    fileprivate func calling<Request: MethodRequest>(
        _ request: Request,
        _ title: String
    ) -> PanelChange where Request.Answer == WriteResponse {
        var change = PanelChange(title: title, verb: title, writes: [])
        change.call = { [context] in try await context.ask(request).revision }
        return change
    }
}
