/// A language of the texts that people read.
package enum Language: String, CaseIterable, Codable, Sendable {
    case english = "en"
    case spanish = "es"

    /// The language of a tag such as `es-MX`.
    package init?(tag: String) { self.init(rawValue: tag.prefix { $0 != "-" }.lowercased()) }

    /// Chooses between a text and its translation: the short form of ``LocalizedText``.
    package func either(_ english: String, _ spanish: String) -> String {
        LocalizedText(en: english, es: spanish)[self]
    }

    /// The name of a month, from 1 to 12.
    package func monthName(_ month: Int) -> String {
        let months = self.either(
            "January February March April May June "
                + "July August September October November December",
            "enero febrero marzo abril mayo junio "
                + "julio agosto septiembre octubre noviembre diciembre"
        ).split(separator: " ")
        return String(months[month - 1])
    }
}
