/// Translates the refusals, validation errors and warnings of the cluster into Spanish.
///
/// The English messages are part of the released interface, so they are the keys, as in gettext.
/// ``MessageTemplate`` describes the syntax of an entry.
enum MessageCatalogue {
    /// Longer messages are not translated.
    static let messageBytesMax = 8_192
    /// The limit on lookups for one message, which keeps the time linear in its length.
    private static let lookupsMax = 64

    /// All entries, the most specific first.
    static let templates: [MessageTemplate] = [
        Self.flags, Self.targeting, Self.values, Self.releases, Self.tenancy, Self.access,
        Self.cluster, Self.patterns, Self.experiments,
    ]
    .joined()
    .map { MessageTemplate(english: $0.key, spanish: $0.value) }
    .sorted { $0.specificity > $1.specificity }

    /// The message in Spanish, or nil if any part of it is not in the catalogue.
    static func spanish(_ message: String) -> String? {
        guard message.utf8.count <= Self.messageBytesMax else { return nil }
        var lookups = 0
        return Self.translate(ArraySlice(message.utf8), lookups: &lookups)
    }

    private static func translate(_ phrase: ArraySlice<UInt8>, lookups: inout Int) -> String? {
        lookups += 1
        for template in Self.templates where lookups <= Self.lookupsMax {
            guard let values = template.values(in: phrase) else { continue }
            var texts: [String] = []
            for (kind, value) in zip(template.kinds, values) {
                let text =
                    kind == .phrase
                    ? Self.translate(value, lookups: &lookups)
                    : String(decoding: value, as: UTF8.self)
                guard let text else { break }
                texts.append(text)
            }
            if texts.count == values.count { return template.filled(with: texts) }
        }
        return nil
    }
}
