package import Flags

extension Clause {
    /// The clause in a sentence: in English as it is typed, and in Spanish as a noun, such as `plan Premium`.
    func phrase(names: Recipients.Naming) -> Phrase {
        var named = self
        let isSegment = self.comparison == .segment
        if self.comparison == .isIn, self.attribute != "region",
            self.values.allSatisfy({ $0.kind == .string })
        {
            let shown = Array(self.texts.prefix([Value].shortListMax))
            named.values.replaceSubrange(
                ..<shown.count,
                with: names(self.attribute, shown).map(Value.string)
            )
        }
        let comparison = (isSegment ? .isIn : self.comparison).words(isNegated: self.isNegated).es
        let values = named.asTyped.values.shortList { value in
            if case .string(let text) = value {
                text
            } else {
                PositionRange(value)?.formula ?? value.json
            }
        }
        // An adjective follows its noun without a verb.
        let isAdjective = ["menor", "mayor", "igual", "anterior", "posterior"].contains {
            comparison.hasPrefix("es \($0)")
        }
        let spanish = [
            isSegment ? "segmento" : Phrase.noun(self.attribute).text(in: .spanish),
            comparison == "es" || isAdjective
                ? String(comparison.dropFirst("es ".count)) : "que \(comparison)", values,
            self.ignoresCase ? "(sin distinguir mayúsculas)" : "",
        ]
        return Phrase(
            en: named.formula.cut(to: 160),
            es: spanish.filter { !$0.isEmpty }.joined(separator: " ").cut(to: 160)
        )
    }
}

extension ClauseOperator {
    /// The verb between an attribute and its values.
    package func words(isNegated: Bool) -> LocalizedText {
        let (english, spanish) = Self.comparisons[self] ?? ("is \(self)", "es \(self)")
        guard isNegated else { return LocalizedText(en: english, es: spanish) }
        return LocalizedText(
            en: Self.negations[self] ?? "is not\(english.dropFirst(2))",
            es: "no \(spanish)"
        )
    }

    private static let comparisons: [ClauseOperator: (String, String)] = [
        .isIn: ("is", "es"), .startsWith: ("starts with", "empieza con"),
        .endsWith: ("ends with", "termina con"),
        .contains: ("contains", "contiene"), .matches: ("matches", "coincide con"),
        .numberEqual: ("is equal to", "es igual a"), .numberLess: ("is below", "es menor que"),
        .numberLessOrEqual: ("is at most", "es como máximo"),
        .numberGreater: ("is above", "es mayor que"),
        .numberGreaterOrEqual: ("is at least", "es al menos"),
        .before: ("is before", "es anterior a"),
        .after: ("is after", "es posterior a"), .versionEqual: ("is version", "es la versión"),
        .versionLess: ("is below version", "es menor que la versión"),
        .versionLessOrEqual: ("is at most version", "es como máximo la versión"),
        .versionGreater: ("is above version", "es mayor que la versión"),
        .versionGreaterOrEqual: ("is at least version", "es al menos la versión"),
        .inNetwork: ("is in the network", "está en la red"), .exists: ("is set", "tiene valor"),
        .segment: ("is in the segment", "está en el segmento"),
        .position: ("is in the range", "está en el rango"),
    ]

    private static let negations: [ClauseOperator: String] = [
        .startsWith: "does not start with", .endsWith: "does not end with",
        .contains: "does not contain", .matches: "does not match",
    ]
}
