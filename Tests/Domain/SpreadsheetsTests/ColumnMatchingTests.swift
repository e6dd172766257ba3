import Flags
import Spreadsheets
import Testing

struct ColumnMatchingTests {
    private func table() throws -> Sheet {
        try Sheet.guessingHeader(
            Array("Clientes;;\ncliente;nombre;zip\na;Peña;110\n".utf8),
            columns: CompanySheet.columns
        )
    }

    @Test func theFirstOfTwoNamesIsTheID() throws {
        let bytes = Array("Empresa;Nombre\na;Peña\n".utf8)
        let table = try Sheet.guessingHeader(bytes, columns: CompanySheet.columns)
        #expect(table.suggestedUses == [.id, .name])
    }

    @Test func aHeaderWithoutAKnownIDIsFoundBelowATitle() throws {
        let table = try self.table()
        #expect(table.headings.map { CompanyColumn($0) } == [.attribute, .name, .attribute])
        let sheet = CompanySheet(table, uses: [.id, .name, .text], decimalSign: nil)
        #expect(sheet.entries.map(\.id) == ["a"])
        #expect(sheet.entries.first?.changes.attributes.first?.value == .string("110"))
    }

    @Test(arguments: [
        [CompanyColumn.name, .plan, .text], [.id, .id, .text], [.id, .name, .name],
    ])
    func eachFieldHasOneColumn(uses: [CompanyColumn]) throws {
        let sheet = CompanySheet(try self.table(), uses: uses, decimalSign: nil)
        #expect(sheet.entries.isEmpty && sheet.problems.count == 1)
    }
}
