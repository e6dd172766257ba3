/// The languages of what people read.
package enum Language: String, CaseIterable, Codable, Sendable {
    case english = "en"
    case spanish = "es"

    /// The language of a tag such as `es-MX`.
    package init?(tag: String) { self.init(rawValue: tag.prefix { $0 != "-" }.lowercased()) }

    /// The text in the language: each stands beside its translation, so that none can be missing.
    package func either(_ english: String, _ spanish: String) -> String {
        switch self {
        case .english: english
        case .spanish: spanish
        }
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
