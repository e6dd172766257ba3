internal import BanderaClientProtocol
internal import FlagStore
internal import Flags
internal import Markup

/// Sets how long the cluster keeps history and usage.
struct RetentionAction: PanelAction {
    static let name = "retention"
    static let right = AccessAction.managePlatform

    let context: PanelContext

    private var title: String { self.say("Change the retention", "Cambiar la retención") }

    private var periods: [(name: String, path: WritableKeyPath<Retention, UInt32>)] {
        [
            ("history_days", \.historyDays), ("usage_minutes", \.usageMinutes),
            ("usage_hours", \.usageHours), ("usage_days", \.usageDays),
        ]
    }

    func change(_ form: PanelForm) async throws -> PanelChange {
        let current = try await self.context.ask(RetentionRequest()).retention
        var retention = current
        for (name, path) in self.periods where form.has(name) {
            retention[keyPath: path] = try self.wholeNumber(name, in: form)
        }
        retention = try form.merge(retention, with: current)
        var change = PanelChange(
            title: self.title,
            verb: self.title,
            writes: [
                WriteRequest(command: .tenancy(TenancyCommand(kind: .setRetention(retention))))
            ]
        )
        if retention.isShorter(than: current) {
            change.effect = self.say(
                "The cluster deletes older rows of all organizations, without an archive. This cannot be undone.",
                "El clúster elimina las filas más antiguas de todas las organizaciones, sin archivarlas. No se puede deshacer."
            )
            (change.isDestructive, change.isSensitive) = (true, true)
        }
        return change
    }

    /// The current retention, with the form that changes it.
    func section(_ retention: Retention) -> HTML {
        let words = FieldWords(context: self.context)
        let facts = self.periods.map { name, path -> HTML in
            let count = retention[keyPath: path]
            let text = count == 0 ? self.say("no limit", "sin límite") : self.format.whole(count)
            return "<div><dt>\(words.label(name))</dt><dd>\(text)</dd></div>"
        }
        let inputs = self.periods.map { name, path -> HTML in
            let isHistory = path == \Retention.historyDays
            return .field(
                words.label(name),
                name,
                String(retention[keyPath: path]),
                "type=\"number\" min=\"\(isHistory ? "0" : "1")\" required",
                hint: isHistory ? self.say("0 keeps all.", "0 lo conserva todo.") : ""
            )
        }
        let scope = self.say(
            "The limits for usage apply to its rows by company, plan, role and region. Totals do not change.",
            "Los límites del uso se aplican a sus filas por empresa, plan, rol y región. Los totales no cambian."
        )
        let fields: HTML = "\(PanelForm.base(retention))\(inputs)<p>\(scope)</p>"
        return """
            <section aria-labelledby="kept"><h2 id="kept">\(self.say("Retention", "Retención"))</h2>
            <dl class="facts wide">\(facts)</dl>
            <p>\(self.opener("\(self.title)…", dialog: Self.name, needs: Self.right))</p></section>
            \(self.dialog(Self.name, title: self.title, Self.self, fields))
            """
    }
}
