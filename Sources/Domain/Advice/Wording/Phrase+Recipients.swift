package import Flags

/// The users who get a flag.
extension Phrase {
    static let nobodyGets = Phrase(en: "nobody", es: "nadie")
    static let everybodyGets = Phrase(en: "everybody", es: "todos")
    static let usersWhere = Phrase(en: "users where {0}", es: "los usuarios con {0}")
    static let shareWhere = Phrase(
        en: "{0} % of users where {1}",
        es: "{0} % de los usuarios con {1}"
    )
    static let usersInSegment = Phrase(
        en: "users in segment {0}",
        es: "los usuarios del segmento {0}"
    )
    static let shareInSegment = Phrase(
        en: "{0} % of users in segment {1}",
        es: "{0} % de los usuarios del segmento {1}"
    )
    static let andOtherGroups = Phrase(
        en: "{0}, and {1} other groups",
        es: "{0}, y otros {1} grupos"
    )
    static let namedGroup = Phrase(en: "{0} {1}", es: "{0} {1}")
    private static let contextNouns = [
        "user": Phrase(en: "user", es: "usuario"), "company": Phrase(en: "company", es: "empresa"),
        "role": Phrase(en: "role", es: "rol"), "region": Phrase(en: "region", es: "región"),
    ]
    private static let spanishForms: [String: (one: String, several: String)] = [
        "user": ("el usuario", "los usuarios"), "company": ("la empresa", "las empresas"),
        "plan": ("el plan", "los planes"), "role": ("el rol", "los roles"),
        "region": ("la región", "las regiones"),
    ]
    static let andAlso = Phrase(en: "{0}, and {1}", es: "{0}, y {1}")
    static let andMoreNames = Phrase(en: "{0} and {1} more", es: "{0} y {1} más")
    package static let exceptUsers = Phrase(en: "{0}; except {1}", es: "{0}; excepto {1}")
    package static let alwaysUsers = Phrase(en: "{0}; always {1}", es: "{0}; siempre {1}")
    static let onFor = Phrase(en: "on for {0}", es: "encendido para {0}")
    static let offFor = Phrase(en: "off for {0}", es: "apagado para {0}")
    static let variationFor = Phrase(en: "{0} for {1}", es: "{0} para {1}")
    static let isLockedRow = Phrase(en: "{0} (locked)", es: "{0} (bloqueado)")
    static let flagServes = Phrase(en: "{0} is {1}", es: "{0} es {1}")
    static let onlyIf = Phrase(en: "{0}; only if {1}", es: "{0}; solo si {1}")
    static let isArchivedFlag = Phrase(en: "it is archived", es: "está archivado")
    static let wasRolledBackFlag = Phrase(en: "it was rolled back", es: "tuvo un rollback")
    static let isSwitchedOff = Phrase(en: "it is off", es: "está apagado")
    static let needsOffFlag = Phrase(
        en: "it needs {0}, which is off",
        es: "requiere {0}, que está apagado"
    )
    static let needsEmptyFlag = Phrase(
        en: "it needs {0}, which nobody gets",
        es: "requiere {0}, que nadie recibe"
    )
    static let othersGetTrue = Phrase(
        en: "{0} (inverted: all others get true)",
        es: "{0} (invertido: los demás reciben true)"
    )

    /// The field that people may mean by another attribute: one with other letter case, or its Spanish name.
    package static func field(resembling attribute: String) -> String? {
        let name = attribute.lowercased()
        guard !EvaluationContext.fieldNames.contains(name) else {
            return name == attribute ? nil : name
        }
        return Self.contextNouns.first { $0.value.text(in: .spanish) == name }?.key
    }

    /// An attribute of a context in a sentence.
    package static func noun(_ attribute: String) -> Phrase {
        Self.contextNouns[attribute == Flag.targetingKeyName ? RuleSyntax.user : attribute]
            ?? (Self.field(resembling: attribute) == nil
                ? .verbatim(attribute) : Phrase(en: attribute, es: "atributo «\(attribute)»"))
    }

    /// The same before some of its values, where Spanish needs an article.
    static func noun(_ attribute: String, count: Int) -> Phrase {
        let noun = Self.noun(attribute)
        let forms = Self.spanishForms[noun.english]
        return forms.map { Phrase(en: noun.english, es: count == 1 ? $0.one : $0.several) } ?? noun
    }
}
