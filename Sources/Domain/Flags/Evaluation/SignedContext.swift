extension EvaluationContext {
    /// The text that an application's server signs, so that a device cannot ask in somebody else's name.
    ///
    /// Its lines are the environment, the built-in fields, and the encoded `SignedAttributes` if there are
    /// any. `nil` when a text has a line break of its own.
    package func signedText(in environment: EnvironmentID, attributes: String? = nil) -> String? {
        var lines = [
            environment.description, self.targetingKey, self.company, self.plan, self.role,
            self.region,
        ]
        if let attributes { lines.append(attributes) }
        guard !lines.contains(where: { $0.utf8.contains(0x0A) }) else { return nil }
        return lines.joined(separator: "\n")
    }
}

/// The attributes that a signature covers.
///
/// They travel in the signature as JSON, so that signers need no canonical form.
package struct SignedAttributes: Documented, Hashable {
    private let attributes: [Value.Field]
    /// The names of attributes that the device may set freely.
    private let unsigned: [String]

    /// Takes the attributes of a context, except those named in `unsigned`.
    package init(of context: EvaluationContext, except unsigned: [String]) {
        let free = Set(unsigned)
        self.attributes = context.attributes.filter { !free.contains($0.name) && $0.value != .null }
        self.unsigned = unsigned
    }

    /// Creates an instance from its JSON document.
    package init(document: Value) throws(FlagsError) {
        let reader = try DocumentReader(document, "signed attributes", ["attributes", "unsigned"])
        let attributes = reader.value("attributes")
        self.init(
            of: try EvaluationContext(document: attributes == .null ? [:] : attributes),
            except: try reader.texts("unsigned")
        )
    }

    /// A JSON object with `attributes` and `unsigned`.
    package var document: Value {
        ["attributes": .object(self.attributes), "unsigned": .texts(self.unsigned)]
    }

    /// The name of an attribute that `context` adds, changes or lacks; `nil` if it has those that were signed.
    package func difference(to context: EvaluationContext) -> String? {
        let given = Self(of: context, except: self.unsigned).attributes
        let index = zip(given, self.attributes).prefix { $0 == $1 }.count
        return [given, self.attributes].compactMap { $0.dropFirst(index).first?.name }.min()
    }
}
