internal import Flags
internal import Markup

/// The inputs for the values of a flag and for their schema.
struct ValueFields: PanelView {
    let context: PanelContext

    /// The input for a value of a kind.
    func field(_ label: String, _ name: String, _ value: Value?, kind: Value.Kind) -> HTML {
        switch (kind, value) {
        case (.object, _): self.json(label, name, value)
        case (.bool, _):
            .choice(label, name, [("true", "true"), ("false", "false")], chosen: value?.json ?? "")
        case (_, .string(let text)?): .field(label, name, ValueText.line(text), "class=\"code\"")
        default: .field(label, name, value?.json ?? "", "class=\"code\"")
        }
    }

    /// An editor for JSON, which the server checks while one types.
    func json(_ label: String, _ name: String, _ value: Value?, hint: String = "") -> HTML {
        let text = value.map { ValueText.indented($0) } ?? ""
        return """
            <div class="json">\(HTML.textArea(label, name, text, "class=\"code\" data-json spellcheck=\"false\" autocapitalize=\"off\"", hint: hint))\
            <button class="link scripted" type="button" data-format>\(self.say("Format", "Dar formato"))</button></div>
            """
    }

    func schemaField(_ schema: Value) -> HTML {
        let hint = self.say(
            "Optional. A JSON Schema that every value must conform to.",
            "Opcional. Un JSON Schema que todos los valores deben cumplir."
        )
        return self.json(
            self.say("Schema", "Esquema"),
            "schema",
            schema == .null ? nil : schema,
            hint: hint
        )
    }

    /// Reads `schemaField`; null if it is empty.
    func schema(in form: PanelForm) throws -> Value {
        guard !form["schema"].isEmpty else { return .null }
        return try self.reading("schema") { try ValueText.json(form.exact("schema")) }
    }

    /// Reads the values of a flag, given with the names of their inputs, and checks them against its schema.
    func values(
        _ inputs: [(field: String, text: String)],
        kind: Value.Kind,
        schema: Value
    ) throws -> [Value] {
        let compiled = try self.reading("schema") { schema == .null ? nil : try JSONSchema(schema) }
        return try inputs.enumerated().map { index, input in
            try self.reading(input.field) {
                let value = try self.value(input.text, kind: kind)
                // The flag's validation refuses further ones.
                if index < FlagsLimits.variationsMax { try compiled?.check(value) }
                return value
            }
        }
    }

    private func value(_ text: String, kind: Value.Kind) throws -> Value {
        if kind == .string { return .string(text) }
        if kind == .number { try self.checkIsUnambiguous(text) }
        let isJSON = kind == .object && !text.trimmed.isEmpty
        let value = isJSON ? try ValueText.json(text) : ValueText.value(text)
        if value.kind == kind { return value }
        if kind == .number { throw self.notANumber(ValueText.cut(text, to: 40)) }
        throw InputError(
            kind == .bool
                ? self.say("Choose true or false.", "Elige true o false.")
                : self.say(
                    "Enter a JSON object or array, such as {\"max\": 5}.",
                    "Escribe un objeto o una lista JSON, como {\"max\": 5}."
                )
        )
    }

    /// The inputs that decide which users fall into a percentage; those of an existing flag are fixed.
    func bucketing(of flag: Flag?) -> HTML {
        let attributes: HTML = "class=\"code\"\(if: flag != nil, " readonly")"
        let fixed = self.say(
            "The attribute and the salt cannot change after the flag is created: other values would reshuffle all users.",
            "El atributo y el salt no se pueden cambiar después de crear el flag: otros valores redistribuirían a todos los usuarios."
        )
        let byHint = self.say(
            "With company, all users of a company get the same value.",
            "Con company, todos los usuarios de una empresa reciben el mismo valor."
        )
        let saltHint = self.say(
            "Flags with the same salt reach the same users first. The default is the key.",
            "Los flags con el mismo salt llegan primero a los mismos usuarios. Por defecto es la clave."
        )
        return """
            <div class="row">\(HTML.field(FieldWords(context: self.context).label("bucket_by"), "bucket_by", flag?.bucketBy ?? Flag.targetingKeyName, attributes, hint: byHint))\
            \(HTML.field("Salt", "salt", flag?.salt ?? "", attributes, hint: saltHint))</div><p class="any">\(fixed)</p>
            """
    }
}
