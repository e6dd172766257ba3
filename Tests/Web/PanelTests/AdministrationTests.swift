import FlagStore
import Flags
import SizeTestKit
import Testing
import WireTestKit

@testable import Panel

struct AdministrationTests {
    @Test func everyBrandColourHasEnoughContrast() throws {
        for value in TestSize.sample(0x1000..<0x2000) {
            let colour = try #require(BrandColour(String(String(value, radix: 16).dropFirst())))
            #expect(colour.contrasts.allSatisfy { (4.5...21.01).contains($0) }, "\(colour.text)")
        }
    }

    @Test(arguments: ["", "#12", "+12345", "#12345g", "red", "１２", "#123456;"])
    func otherTextsAreNoColours(_ text: String) { #expect(BrandColour(text) == nil) }

    @Test(arguments: [3, 4, 5, 1_000, FlagsLimits.logoBytesMax])
    func anUploadedLogoKeepsItsBytesAndNeedsTheSecondFormatLevel(size: Int) throws {
        var chance = Chance(seed: 1)
        let image: [UInt8] =
            [0xFF, 0xD8, 0xFF] + (3..<size).map { _ in UInt8.random(in: 0...255, using: &chance) }
        let url = try #require(EmbeddedLogo(image: image)).url
        let organization = Organization(id: "acme", name: "", branding: Branding(logo: url))
        try organization.validate()
        #expect(EmbeddedLogo(url: url)?.bytes == image && url.utf8.count <= 16 << 10)
        #expect(Command.putOrganization(organization).format == FormatLevel.epochs)
    }

    @Test func otherDataURLsAreNoLogos() {
        let contents = ["", "A", "A===", "AA\"A", String(repeating: "A", count: 16_004)]
        for url in contents.map({ "data:image/png;base64,\($0)" }) + ["data:text/html;base64,AAAA"]
        {
            #expect(throws: FlagsError.self) { try Branding(logo: url).validate() }
        }
    }

    @Test func attributesSurviveTheirForm() {
        var chance = Chance(seed: 2)
        let parts = ["=", "\"", " ", "\\", "\n", "a", "5", "true", "ñ", "[", "]"]
        func text() -> String {
            parts.shuffled(using: &chance).prefix(Int.random(in: 1...4, using: &chance)).joined()
        }
        for _ in 0..<2_000 {
            let field = Value.Field(name: text(), value: .string(text()))
            #expect(AttributeLine.field(AttributeLine.text(field)) == field)
        }
    }

    @Test func aSearchCanNameARevision() {
        #expect(AuditFilter.rowIDs(ofRevision: "r1,000") == 8_000..<8_008)
        #expect(AuditFilter.rowIDs(ofRevision: "#2-4") == 16..<40)
        for text in ["", "r", "r0", "r-1", "r1-", "r4-2", "12", "reports", "r\(UInt64.max)"] {
            #expect(AuditFilter.rowIDs(ofRevision: text) == nil)
        }
    }
}
