internal import Flags

extension Phrase {
    static let rankingTooLong = Phrase(
        en: "a page lists at most {0} organizations: lower the limit, and continue with an offset",
        es:
            "una página lista como máximo {0} organizaciones: reduce el límite y continúa con un offset"
    )
}
