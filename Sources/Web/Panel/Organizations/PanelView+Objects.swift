internal import BanderaClientProtocol
internal import BanderaWire
internal import Flags
internal import Markup

/// What the forms of organizations, environments, plans and companies share.
extension PanelView {
    /// A verb for a change that affects all environments: "Save in Acme".
    func inOrganization(_ english: String, _ spanish: String) -> String {
        self.say("\(english) in ", "\(spanish) en ")
            + (self.context.organization?.title ?? self.environment.organization)
    }

    /// The object, or the error `notFound`.
    func existing<Object>(_ object: Object?) throws(Status) -> Object {
        guard let object else { throw Status(code: .notFound) }
        return object
    }

    /// The object that a form edits; `nil` if the form creates one.
    ///
    /// - Throws: if the id of a new object is taken, or the edited object was removed.
    func edited<Object>(_ current: Object?, by form: PanelForm) throws -> Object? {
        if form.has("_base") { return try self.existing(current) as Object }
        let id = form["id"]
        guard current == nil else {
            throw InputError(
                self.say(
                    "The ID \(id) is taken. Choose another one.",
                    "El ID \(id) ya existe. Elige otro."
                ),
                field: "id"
            )
        }
        return nil
    }

    /// The review of a form that creates or changes one object.
    func saving(_ command: Command, named name: String, basedOn revision: Revision?) -> PanelChange
    {
        PanelChange(
            title: revision == nil
                ? self.say("Create \(name)", "Crear \(name)")
                : self.say("Change \(name)", "Cambiar \(name)"),
            verb: revision == nil
                ? self.inOrganization("Create", "Crear") : self.inOrganization("Save", "Guardar"),
            writes: [WriteRequest(command: command, basedOn: revision ?? .zero)]
        )
    }

    /// The review of a removal, after which the browser opens `link`.
    func removing(
        _ command: Command,
        named name: String,
        basedOn revision: Revision,
        then link: String
    ) -> PanelChange {
        let title = self.say("Remove \(name)", "Eliminar \(name)")
        return PanelChange(
            title: title,
            verb: title,
            writes: [WriteRequest(command: command, basedOn: revision)],
            destination: { _ in link },
            isDestructive: true
        )
    }

    /// The button that removes the object with this id.
    func removeButton(_ action: any PanelAction.Type, id: String) -> HTML {
        self.button(self.tell("Remove…", "Eliminar…"), action, [("id", id)])
    }

    /// The input `id` of a new object; those of organizations and environments are `isLowercase`.
    func idField(example: String, isLowercase: Bool = false) -> HTML {
        let (pattern, signs, length) =
            isLowercase
            ? (#"[a-z0-9\-]+"#, "a-z 0-9 -", FlagsLimits.tenantBytesMax)
            : (#"[a-zA-Z0-9._\-]+"#, "a-z A-Z 0-9 . _ -", FlagsLimits.identifierBytesMax)
        return .field(
            "ID",
            "id",
            "",
            "class=\"code\" required pattern=\"\(pattern)\" maxlength=\"\(length)\" placeholder=\"\(example)\"",
            hint: self.say(
                "Cannot be changed later. Characters: \(signs)",
                "No se puede cambiar después. Caracteres: \(signs)"
            )
        )
    }

    /// The input `name`.
    func nameField(_ name: String) -> HTML {
        .field(
            self.say("Name", "Nombre"),
            "name",
            name,
            "maxlength=\"\(FlagsLimits.nameBytesMax)\""
        )
    }

    /// A whole number of a form, where empty means 0.
    func wholeNumber(_ name: String, in form: PanelForm) throws(InputError) -> UInt32 {
        if let number = form[name].isEmpty ? 0 : UInt32(form[name]) { return number }
        let label = FieldWords(context: self.context).label(name)
        throw InputError(
            self.say(
                "\(label): enter a whole number, such as 2.",
                "\(label): escribe un número entero, como 2."
            ),
            field: name
        )
    }
}
