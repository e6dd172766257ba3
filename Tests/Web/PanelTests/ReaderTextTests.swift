import BanderaCompression
internal import Flags
internal import Gateway
internal import Markup
internal import Service
internal import Testing
internal import TimeZones
internal import WebAssets
internal import WireTestKit

@testable internal import Panel

struct ReaderTextTests {
    @Test func numbersAndDatesFollowTheReader() throws {
        let now = try Timestamp(parsing: "2026-12-18T14:32:00Z")
        let english = ReaderFormat(language: .english, region: "us", zone: .utc, now: now)
        let colombian = ReaderFormat(language: .spanish, region: "co", zone: .utc, now: now)
        #expect(
            [english.decimal(-1_234.56), colombian.decimal(1_234.05, digits: 3)] == [
                "−1,234.6", "1.234,05",
            ]
        )
        #expect([Double.nan, .infinity, 1e30].map { english.decimal($0) } == ["–", "–", "–"])
        #expect(
            [english.moment(now), colombian.moment(now)] == ["Dec 18, 14:32", "18 dic, 14:32"]
        )
        #expect(english.day(Timestamp(milliseconds: -1)) == "Dec 31, 1969")
        #expect(english.duration(milliseconds: 86_460_000) == "1\u{A0}d")
    }

    @Test(arguments: [
        ("penalosa", true), ("HIJOS peña", true), ("pen\u{303}a", true), ("peña hijas", false),
        ("", true),
    ])
    func searchIgnoresCaseAndAccents(words: String, isFound: Bool) {
        #expect(TextSearch(words).matches(["PEÑALOSA", "& Hijos"]) == isFound)
    }

    @Test(arguments: 1...200 as ClosedRange<UInt64>)
    func everyTextSurvivesAsALine(seed: UInt64) {
        var chance = Chance(seed: seed)
        let pieces = ["5", "true", "\"", " ", "\n", "\r", "ñ", "\\", "[", "]", "\u{A0}"]
        let text = (0..<seed % 4).compactMap { _ in pieces.randomElement(using: &chance) }.joined()
        let form = PanelForm([
            ("text", Array(ValueText.line(text).utf8)),
            ("value", Array(ValueText.text(.string(text)).utf8)),
        ])
        #expect(form.texts("text") == [text])
        #expect(form.lines("value").map(ValueText.value) == [.string(text)])
    }

    @Test(arguments: [
        ("gzip, br", true), ("br, GZIP;q=0.5", true), ("gzip;q=0", false), ("br", false),
    ])
    func compressionNeedsConsent(header: String, isAccepted: Bool) {
        #expect(Gzip.isAccepted(by: header) == isAccepted)
    }

    @Test func everyIconIsInTheSprite() throws {
        let sprite = String(
            decoding: try #require(PanelAssets.files["icons.svg"]).body,
            as: UTF8.self
        )
        #expect(PanelIcon.allCases.filter { !sprite.contains("id=\"\($0.rawValue)\"") } == [])
    }
}
