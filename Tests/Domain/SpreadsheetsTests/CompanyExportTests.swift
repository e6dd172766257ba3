import Flags
import PropertyTestKit
import Spreadsheets
import Testing

struct CompanyExportTests {
    /// Texts that a spreadsheet or the import could take for something else.
    private static let texts = [
        "Globex", "42", "-3", "007", "2.10", "2.1", "1.234", "1E+05", "$12.50", "(3)", "1 500",
        "true", "null",
        "1234567890123456789", "=1+1", "'=1", "=\"0012\"", " =1", "@x", "+52", "#N/A", " a ",
        "a\u{A0}b", "a,b;c|d",
        "\"q\"", "[1]", "code", "Name", "id", "x:json", "x", "X", "error", "\u{FEFF}",
        "\u{A0}\u{301}",
    ]
    private static let ids = ["a", "007", "1.001", "1E-5", "-x", "Total", "1234567890123456789"]

    private static func companies(_ chance: inout SeededGenerator) -> [Company] {
        let names = Self.texts.shuffled(using: &chance).prefix(3).sorted()
        // Most columns have values of one kind.
        let kinds = names.map { _ in chance.below(4) }
        return Self.ids.shuffled(using: &chance).prefix(1 + chance.below(4)).map { id in
            var company = Company(new: id, of: "acme")
            company.name = Self.texts[chance.below(Self.texts.count)]
            company.region = chance.isOne(in: 2) ? "" : Self.ids[chance.below(Self.ids.count)]
            for (name, kind) in zip(names, kinds) where !chance.isOne(in: 5) {
                let value: Value =
                    switch kind {
                    case 0: .string(Self.texts[chance.below(Self.texts.count)])
                    case 1:
                        .number(
                            Double(chance.below(40_000) - 20_000) / [1, 10, 1_000][chance.below(3)]
                        )
                    case 2: .string(RandomValues.text(&chance))
                    default: RandomValues.value(depth: 2, &chance)
                    }
                company.attributes.append(Value.Field(name: name, value: value))
            }
            return company
        }
    }

    @Test func anExportIsImportedUnchanged() throws {
        var chance = SeededGenerator(seed: PropertyCases.seed("company export"))
        for _ in 0..<PropertyCases.count(300) {
            let companies = Self.companies(&chance)
            // A cluster exports only what it has accepted.
            guard companies.allSatisfy({ (try? $0.validate()) != nil }) else { continue }
            let export = CompanyExport(companies)
            let text = SheetWriter.text([export.headings] + export.rows)
            for known in [companies, []] {
                var sheet = try CompanySheet(Array(text.utf8))
                sheet.resolve(plans: [], companies: known)
                let read = sheet.entries.map {
                    $0.changes.applied(to: Company(new: $0.id, of: "acme"))
                }
                try #require(read == companies, "\(text) \(sheet.problems)")
            }
        }
    }

    @Test func onlyColumnsThatNeedItNameTheirType() {
        var company = Company(new: "globex", of: "acme")
        let attributes: Value = ["code": "G", "seats": -40, "tags": ["a"], "zip": "64000"]
        if case .object(let fields) = attributes { company.attributes = fields }
        #expect(
            CompanyExport([company]).headings == [
                "id", "name", "plan", "region", "\"code\"", "seats", "tags:json", "zip:text",
            ]
        )
    }
}
