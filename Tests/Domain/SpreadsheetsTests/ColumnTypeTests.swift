import Flags
import Spreadsheets
import Testing

/// A column has one type, which is named before the import.
struct ColumnTypeTests {
    private func sheet(
        _ cells: [String],
        heading: String = "x",
        numbers: [String] = []
    ) throws -> CompanySheet {
        let rows = cells.enumerated().map { ["c\($0)", $1] }
        let text = SheetWriter.text([["id", heading]] + rows)
        return try CompanySheet(Array(text.utf8), numbers: numbers)
    }

    private func values(_ sheet: CompanySheet) -> [Value] {
        sheet.entries.flatMap(\.changes.attributes).map(\.value)
    }

    @Test(arguments: [
        (["2.10", "2.1"], "versions"), (["2,9", "2,10"], "versions"),
        (["1", "2", "007"], "lose digits"),
        (["1", "2", "1234567890123456789"], "lose digits"), (["$3", "4 €"], "currencies"),
    ])
    func cellsThatNumbersWouldChangeStayText(cells: [String], reason: String) throws {
        let sheet = try self.sheet(cells)
        #expect(self.values(sheet) == cells.map(Value.string))
        #expect(sheet.types[1]?.name.english == "text")
        #expect(sheet.types[1]?.warning?.english.contains(reason) == true)
    }

    @Test(
        arguments: [
            (["12.50", "3.00", "4"], [12.5, 3, 4], nil),
            (["NULL", "\\N", "3"], [3], nil),
            (["1,200", "1,250.50"], [1_200, 1_250.5], nil),
            (["1,200", "1.000.000"], [1.2, 1_000_000], nil),
            (["1.0", "2.25", "-3"], [1, 2.25, -3], nil),
            (["$12.50", "$3.00"], [12.5, 3], "'$12.50' becomes 12.5"),
            (["(12.50)", "3"], [-12.5, 3], "'(12.50)' becomes -12.5"),
            (["40", "1 500"], [40, 1_500], "'1 500' becomes 1500"),
        ] as [([String], [Double], String?)]
    )
    func amountsAreNumbers(cells: [String], numbers: [Double], warning: String?) throws {
        let sheet = try self.sheet(cells)
        #expect(self.values(sheet) == numbers.map(Value.number))
        #expect(sheet.types[1]?.name.english == "number")
        #expect(sheet.types[1]?.warning?.english == warning.map { "read as numbers: \($0)" })
    }

    @Test func theTypeCanBeChosen() throws {
        #expect(self.values(try self.sheet(["2.10", "2.9"], numbers: ["X"])) == [2.1, 2.9])
        #expect(self.values(try self.sheet(["2.10", "2.9"], heading: "x:number")) == [2.1, 2.9])
        #expect(self.values(try self.sheet(["1", "1E+05"], heading: "x:text")) == ["1", "1E+05"])
        #expect(try self.sheet(["[1]"], heading: "x:json").attributes == ["x"])
    }

    @Test func knownNumbersStayNumbersUnlessTwoCellsWouldBeEqual() throws {
        var company = Company(new: "a", of: "acme")
        company.attributes = [Value.Field(name: "x", value: 1)]
        for (cells, values) in [
            (["12.50", "3.5"], [12.5, 3.5]), (["2.10", "2.1"], ["2.10", "2.1"]),
        ] as [([String], [Value])] {
            var sheet = try self.sheet(cells)
            sheet.resolve(plans: [], companies: [company])
            #expect(self.values(sheet) == values)
        }
    }

    @Test(arguments: ["version", "build", "Versión", "app_version", "appVersion"])
    func aVersionKeepsItsLastZero(heading: String) throws {
        var company = Company(new: "a", of: "acme")
        company.attributes = [Value.Field(name: heading, value: 2.9)]
        for cells in [["2.10"], ["17.10", "17.20"], ["2.10", "2.9"]] {
            for companies in [[], [company]] {
                var sheet = try self.sheet(cells, heading: heading)
                sheet.resolve(plans: [], companies: companies)
                #expect(self.values(sheet) == cells.map(Value.string))
                #expect(sheet.types[1]?.warning != nil)
            }
        }
        #expect(self.values(try self.sheet(["2.10"], heading: "conversion")) == [2.1])
    }

    @Test func knownNumbersThatLookLikeVersionsAreWarnedOf() throws {
        var company = Company(new: "a", of: "acme")
        company.attributes = [Value.Field(name: "x", value: 2.9)]
        var sheet = try self.sheet(["2.10", "2.9"])
        sheet.resolve(plans: [], companies: [company])
        #expect(sheet.types[1]?.warning?.english == "read as numbers: '2.10' becomes 2.1")
    }

    @Test func aDownloadOfErrorsAddsNoAttributes() throws {
        let sheet = try CompanySheet(Array("row,id,seats,error\n7,a,3,Wrong.".utf8))
        #expect(sheet.attributes == ["seats"])
    }
}
