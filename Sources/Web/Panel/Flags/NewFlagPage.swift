internal import Advice
internal import BanderaClientProtocol
internal import Changes
internal import Flags
internal import Markup
internal import Service
internal import TimeZones
internal import Views

/// The form that creates a flag.
struct NewFlagPage: PanelPage {
    let context: PanelContext

    init(_ context: PanelContext) { self.context = context }

    var scripts: [String] { ["edit.js", "values.js"] }

    var contents: HTML {
        let types = FlagCreateAction.kinds.map { ($0.name, self.flagWords.name(of: $0.kind)) }
        let clients = [
            ("server", self.say("Servers only", "Solo servidores")),
            ("all", self.say("Browsers and mobile apps too", "También navegadores y apps")),
        ]
        let lives = [
            ("temporary", self.say("Temporary", "Temporal")),
            ("permanent", self.say("Permanent", "Permanente")),
        ]
        let places = [
            ("here", self.say("Only ", "Solo ") + self.placeName(self.environment)),
            ("every", self.say("All environments", "Todos los entornos")),
        ]
        let hasOthers = self.store.environments(of: self.environment.organization).count > 1
        let keyHint = self.say(
            "Your code uses this key. It cannot change later.",
            "Tu código usa esta clave. No se puede cambiar después."
        )
        let exposed = self.say(
            "Anybody who uses the app can read the key and the value.",
            "Quien use la app puede leer la clave y el valor."
        )
        let end = self.format.date(self.context.now.advanced(by: 90 * 86_400_000))
        let until: HTML =
            "<label data-if=\"temporary\">\(self.say("until", "hasta")) <input type=\"date\" name=\"until\" value=\"\(end)\"></label>"
        return """
            <form class="fast" method="post" action="\(self.link(to: FlagCreateAction.self))">
            \(self.flagCrumbs())<h1>\(self.title)</h1>\(self.readOnlyNotice(.prepare))
            <label class="field name">\(self.say("Name", "Nombre"))<input name="name" autocomplete="off" autofocus data-name \
            placeholder="\(self.say("Loyalty points at checkout", "Puntos de lealtad al pagar"))"></label>
            \(HTML.field(self.say("Key", "Clave"), "key", "", "class=\"code\" required spellcheck=\"false\"", hint: keyHint))
            \(self.choice(self.say("Type", "Tipo"), "type", types))
            \(self.values)
            \(self.choice(self.say("Available to", "Disponible para"), "clients", clients, "<small data-if=\"all\">\(exposed)</small>"))
            \(self.choice(self.say("Lifetime", "Duración"), "life", lives, until))
            <div class="choose"><label for="owner">\(self.say("Owner", "Responsable"))</label>\
            <div><input id="owner" name="owner" autocomplete="off" data-suggest="person" value="\(self.login(self.context.caller.actor))"></div></div>
            \(if: hasOthers, self.choice(self.say("Create in", "Crear en"), "places", places))
            <details class="data"><summary>\(self.say("Advanced", "Avanzado"))</summary>\(ValueFields(context: self.context).bucketing(of: nil))</details>
            <div class="acts"><button class="button go"\(self.needs(.prepare))>\(self.say("Create flag", "Crear flag"))</button>
            <button class="button" name="start" value="on"\(self.needs(self.proposable(.release)))>\(self.say("Create and turn on…", "Crear y encender…"))</button>
            <button class="button" name="start" value="release"\(self.needs(.prepare))>\(self.say("Create and release…", "Crear y lanzar…"))</button>
            <a class="button" href="\(self.link(.flags))">\(self.say("Cancel", "Cancelar"))</a></div></form>
            """
    }

    private var values: HTML {
        let fields = ValueFields(context: self.context)
        let (on, off) = (
            self.say("Value when on", "Valor encendido"),
            self.say("Value when off", "Valor apagado")
        )
        return """
            <div class="row" data-unless="boolean" data-plain>\(HTML.field(on, "on"))\(HTML.field(off, "off"))</div>
            <div data-if="number">\(self.numberTypeChoice(""))</div>
            <div data-if="json">\(fields.json(on, "on.json", nil))\(fields.json(off, "off.json", nil))\(fields.schemaField(.null))</div>
            """
    }

    private func choice(
        _ legend: String,
        _ name: String,
        _ options: [(String, String)],
        _ note: HTML = ""
    ) -> HTML {
        let labels = options.enumerated().map { index, option -> HTML in
            "<label><input type=\"radio\" name=\"\(name)\" value=\"\(option.0)\"\(if: index == 0, " checked")>\(option.1)</label>"
        }
        return
            "<fieldset class=\"choose\"><legend>\(legend)</legend><div><span class=\"seg words\">\(labels)</span>\(note)</div></fieldset>"
    }
}

/// Creates a flag: as a draft, or on for everybody.
struct FlagCreateAction: PanelAction {
    static let name = "flag-create"
    static let right = AccessAction.prepare
    /// The types of flags, by their names in the form.
    static let kinds: [(name: String, kind: Value.Kind)] = [
        ("boolean", .bool), ("string", .string), ("number", .number), ("json", .object),
    ]
    let context: PanelContext

    func change(_ form: PanelForm) throws -> PanelChange {
        let key = form["key"]
        var definition = FlagDefinition(key: FlagKey(key), name: form["name"])
        definition.clientSide = form["clients"] == "all"
        definition.labels.owner = form["owner"]
        (definition.salt, definition.bucketBy) = (form["salt"], form["bucket_by"])
        try self.readValues(form, into: &definition)
        if form["life"] == "temporary" {
            definition.labels.temporaryUntil = try self.reading("until") {
                try WrittenTime(parsing: form["until"]).moment(in: self.format.zone)
            }
        }
        let (flag, isEverywhere) = (try definition.validated(), form["places"] == "every")
        let others = self.store.environments(of: self.environment.organization).map(\.id).filter {
            isEverywhere && $0 != self.environment
        }
        var own = flag
        if form["start"] == "on" { own.turnOn() }
        var change = PanelChange(
            title: self.say("Create \(key)", "Crear \(key)"),
            verb: isEverywhere
                ? self.say("Create in all environments", "Crear en todos los entornos")
                : self.here("Create", "Crear"),
            writes: ([self.environment] + others).map {
                WriteRequest(
                    command: .createFlag($0, $0 == self.environment ? own : flag),
                    choosesClientSide: true,
                    writesFloats: form["type"] == "number"
                        && Value.isFloat(form["on"] + form["off"])
                )
            },
            destination: { _ in
                form["start"] == "release"
                    ? self.link(.releases, "new", query: [("flag", key)]) : self.link(.flags, key)
            }
        )
        // Nobody gets such a draft, so only a warning is worth a review.
        if own == flag, others.isEmpty, flag.variations.first?.value.kind == .bool,
            !form.has("_seen")
        {
            change.isImmediate = try self.context.plan(change.writes).plan.warnings.isEmpty
        }
        return change
    }

    private func readValues(_ form: PanelForm, into flag: inout FlagDefinition) throws {
        guard let kind = Self.kinds.first(where: { $0.name == form["type"] })?.kind, kind != .bool
        else { return }
        let (fields, names) = (ValueFields(context: self.context), ["on", "off"])
        if kind == .number { flag.numberType = form["number_type"] }
        if kind == .object { flag.labels.schema = try fields.schema(in: form) }
        let inputs = names.map { kind == .object ? "\($0).json" : $0 }.map {
            (field: $0, text: form.exact($0))
        }
        let values = try fields.values(inputs, kind: kind, schema: flag.labels.schema)
        flag.variations = zip(names, values).map { Variation(name: $0, value: $1) }
    }
}
