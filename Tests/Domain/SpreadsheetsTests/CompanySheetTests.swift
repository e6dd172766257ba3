import Flags
import Testing

@testable import Spreadsheets

@Suite struct CompanySheetTests {
    private static let rows = [
        ["ID", "Nombre", "Plan", "Región", "seats"],
        ["globex", "Globex, S.A.", "PREMIUM", "MX", "40"],
        ["initech", "Iníc; tech|", "", "CO", ""],
    ]

    /// A file with a separator, as a spreadsheet writes it.
    private static func text(
        _ rows: [[String]] = Self.rows,
        separator: String = ",",
        lineEnd: String = "\r\n"
    ) -> String {
        rows.map { row in
            row.map { cell in
                cell.contains { ",;\t|\"\n".contains($0) }
                    ? "\"" + cell.replacing("\"", with: "\"\"") + "\"" : cell
            }.joined(separator: separator) + lineEnd
        }.joined()
    }

    private func sheet(_ text: String) throws -> CompanySheet {
        try CompanySheet(Array(text.utf8))
    }

    private func problems(_ text: String) throws -> [String] {
        try self.sheet(text).problems.map(\.description)
    }

    private static let expected = [
        CompanyChanges(
            name: "Globex, S.A.",
            plan: "PREMIUM",
            region: "MX",
            attributes: [Value.Field(name: "seats", value: .number(40))]
        ),
        CompanyChanges(name: "Iníc; tech|", region: "CO"),
    ]

    private func expectSame(_ bytes: [UInt8]) throws {
        let sheet = try CompanySheet(bytes)
        #expect(sheet.problems.isEmpty)
        #expect(sheet.entries.map(\.id) == ["globex", "initech"])
        #expect(sheet.entries.map(\.changes) == Self.expected)
        #expect(sheet.attributes == ["seats"])
    }

    @Test("Separators and line ends are recognised", arguments: [",", ";", "\t", "|"])
    func separators(separator: String) throws {
        for lineEnd in ["\r\n", "\n", "\r"] {
            let text = Self.text(separator: separator, lineEnd: lineEnd)
            try self.expectSame(Array(text.utf8))
            try self.expectSame(Array("sep=\(separator)\(lineEnd)\(text)".utf8))
        }
    }

    @Test("Encodings are recognised")
    func encodings() throws {
        let text = Self.text()
        try self.expectSame([0xEF, 0xBB, 0xBF] + Array(text.utf8))
        for isMarked in [true, false] {
            let units = (isMarked ? [0xFEFF] : []) + Array(text.utf16)
            try self.expectSame(units.flatMap { [UInt8($0 & 0xFF), UInt8($0 >> 8)] })
            try self.expectSame(units.flatMap { [UInt8($0 >> 8), UInt8($0 & 0xFF)] })
        }
        // What MS-DOS and old Macintoshes write for ñ.
        for byte: UInt8 in [0xA4, 0x96] {
            let foreign = Array("id,name\nx,Pe".utf8) + [byte] + Array("a\n".utf8)
            #expect(throws: SheetProblem.self) { try CompanySheet(foreign) }
        }
        let windows = text.unicodeScalars.map { UInt8($0.value) }
        try self.expectSame(windows)
        let euro = try CompanySheet(Array("id,name\na,".utf8) + [0x80, 0x93, 0xF1])
        #expect(euro.entries.first?.changes.name == "€“ñ")
    }

    @Test("What is no text is refused")
    func noTexts() {
        let marked: [UInt8] = [0xFF, 0xFE, 0x41]
        let mixed = Array("id,name\na,ñ\nb,".utf8) + [0xF1]
        let workbook: [UInt8] = [0x50, 0x4B, 3, 4, 0, 0]
        let undefined = Array("id\n".utf8) + [0x81]
        for bytes in [marked, mixed, workbook, undefined, Array("id\n\0".utf8), []] {
            #expect(throws: SheetProblem.self) { try CompanySheet(bytes) }
        }
    }

    @Test(
        "Headings are recognised in English and Spanish, in any order and spelling",
        arguments: [
            "plan,REGION,name,id,seats", "Plan,region,COMPANY,Company ID,seats",
            "PLAN,Región,Razón Social,Código,seats", "plan,regio\u{301}n,empresa,ID_Empresa,seats",
            "plan , \"Región\nde la empresa\",NOMBRE,Identificador,seats",
        ]
    )
    func headings(header: String) throws {
        let sheet = try self.sheet("\(header)\nPRO,MX,Globex,globex,5")
        let changes = CompanyChanges(
            name: "Globex",
            plan: "PRO",
            region: "MX",
            attributes: [Value.Field(name: "seats", value: .number(5))]
        )
        #expect(sheet.entries == [CompanySheet.Entry(row: 2, id: "globex", changes: changes)])
    }

    @Test("Titles above the header, and empty rows and columns, are left out")
    func surroundings() throws {
        let text = "Empresas 2026;;;;\n;;;;\n\nid;nombre;;;\n;;;;\nglobex;Globex;;;\n;;;;\n\n"
        let sheet = try self.sheet(text)
        #expect(sheet.entries.map(\.row) == [6])
        #expect(sheet.entries.map(\.changes) == [CompanyChanges(name: "Globex")])
        #expect(sheet.attributes.isEmpty && sheet.problems.isEmpty)
    }

    @Test("Blanks that are copied from a page are blanks")
    func blanks() throws {
        let sheet = try self.sheet("id,name\n\u{FEFF}a\u{A0},\u{A0}Globex\u{A0}Ltda. ")
        #expect(sheet.entries.map(\.id) == ["a"])
        #expect(sheet.entries.map(\.changes.name) == ["Globex Ltda."])
    }

    @Test("A quoted cell can have line breaks, quotes and separators")
    func quotes() throws {
        let sheet = try self.sheet(
            "id,name\n\"a\" , \"one \"\"two\"\"\nthree, four\"\nb,5\" pipe\n"
        )
        #expect(sheet.problems.map(\.row) == [2], "a name has one line")
        #expect(sheet.entries.map(\.changes.name) == ["5\" pipe"])
        let notes = try self.sheet("id,notes\na,\"one \"\"two\"\"\nthree, four\"")
        #expect(
            notes.entries.first?.changes.attributes
                == [Value.Field(name: "notes", value: .string("one \"two\"\nthree, four"))]
        )
        #expect(
            throws: SheetProblem(
                Phrase(
                    en: "a quote \" is opened and never closed",
                    es: "unas comillas se abren y no se cierran"
                ),
                row: 2
            )
        ) {
            try self.sheet("id,name\na,\"b\nc,d\n")
        }
        #expect(throws: SheetProblem.self) { try self.sheet("id,name\na,\"b\"c\n") }
    }

    @Test("All errors are reported, each with its row")
    func errors() throws {
        let problems = try self.problems(
            """
            id;name;seats;tier
            1E+05;A;1,5;x
            ;B;;
            ñandú;C;;
            ok;D;1.234;=A1
            1.001;E;;
            twice;F;;
            twice;G;;
            fine;H;;
            """
        )
        let rows = problems.map { $0.prefix { $0 != ":" } }
        #expect(rows == ["row 2", "row 3", "row 4", "row 5", "row 5", "row 6", "row 8"])
        #expect(problems[0].hasPrefix("row 2: column 'id': '1E+05' is a number that"))
        #expect(problems[3].contains("'1.234' can be"))
        #expect(problems[6].hasSuffix("is in row 7, too"))
    }

    @Test(
        "Files without a usable header are refused",
        arguments: [
            "", "name,plan\nA,B", "id,ID\na,b", "id,seats,seats\na,1,2", "id\na,b", "id,name\n",
        ]
    )
    func badHeaders(text: String) {
        #expect(throws: SheetProblem.self) { try self.sheet(text) }
    }

    @Test("Columns can be left out")
    func ignored() throws {
        let bytes = Array("id,Notas,seats\na,=X,3".utf8)
        let sheet = try CompanySheet(bytes, ignoring: ["notas"])
        #expect(sheet.attributes == ["seats"] && sheet.problems.isEmpty)
        #expect(throws: SheetProblem.self) { try CompanySheet(bytes, ignoring: ["note"]) }
    }

    @Test("The values of an attribute have one type")
    func types() throws {
        func values(_ cells: String..., texts: [String] = []) throws -> [Value?] {
            let rows = cells.enumerated().map { "c\($0),\"\($1)\"" }.joined(separator: "\n")
            let sheet = try CompanySheet(Array("id,x\n\(rows)".utf8), texts: texts)
            return sheet.problems.isEmpty
                ? sheet.entries.map { $0.changes.attributes.first?.value } : []
        }
        #expect(try values("1", "", "2,5") == [.number(1), nil, .number(2.5)])
        #expect(try values("64000", "01234") == [.string("64000"), .string("01234")])
        #expect(try values("5", "five", "six") == [.string("5"), .string("five"), .string("six")])
        #expect(try values("1", "2", "n/a").isEmpty)
        #expect(try values("1", "PB", "2", texts: ["X"]) == ["1", "PB", "2"].map { .string($0) })
        #expect(try values("TRUE", "falso") == [.bool(true), .bool(false)])
        #expect(try values("a", "b", "1E+05").isEmpty)
    }

    @Test("Attributes are called as the companies have them")
    func attributeNames() throws {
        var company = Company(new: "a", of: "acme")
        company.attributes = ["seats", "tier", "TIER"].map { Value.Field(name: $0, value: .null) }
        var sheet = try self.sheet("id,Seats,Tier,New\na,1,2,3")
        sheet.resolve(attributesOf: [company])
        #expect(sheet.attributes == ["seats", "Tier", "New"])
        #expect(sheet.entries.first?.changes.attributes.map(\.name) == ["seats", "Tier", "New"])
    }

    @Test("An attribute that companies have as a text stays a text, whatever the file has")
    func knownTexts() throws {
        var company = Company(new: "a", of: "acme")
        company.attributes = [
            Value.Field(name: "cp", value: .string("04801")),
            Value.Field(name: "seats", value: .number(4)),
        ]
        var sheet = try self.sheet("id,CP,Seats\na,28001,5")
        sheet.resolve(plans: [], companies: [company])
        #expect(sheet.entries.first?.changes.attributes.map(\.value) == ["28001", 5])
    }

    @Test("A sum below the companies is no company")
    func sums() throws {
        #expect(try self.problems("id,name,seats\na,A,1\nTotal,,1").count == 1)
        #expect(try self.problems("id,name,seats\na,A,1\nTotal,,1\nInternal,,").count == 1)
        #expect(try self.problems("id,name,seats\na,A,1\ntotal,Total,1").isEmpty)
        #expect(try self.problems("id,name,seats\ntotal,,1\na,A,1").isEmpty)
    }

    @Test("Plans are found by id or by name")
    func plans() throws {
        let plans = [
            Plan(organization: "a", id: "PRO", name: "Profesional"),
            Plan(organization: "a", id: "pro", name: "Old"),
            Plan(organization: "a", id: "BASIC", name: "Básico"),
        ]
        var sheet = try self.sheet("id,plan\na,PRO\nb,basico\nc,PROFESIONAL\nd,Pro\ne,Gold\nf,")
        sheet.resolve(plans: plans)
        #expect(sheet.entries.prefix(3).map(\.changes.plan) == ["PRO", "BASIC", "PRO"])
        #expect(sheet.problems.map(\.row) == [5, 6])
        #expect(sheet.problems.first?.message == "plan 'Pro' can be any of PRO, pro: write the ID")
    }

    @Test("Limits are enforced")
    func limits() {
        let wide = "id" + String(repeating: ",x", count: SheetLimits.columnsMax)
        let long = "id\n" + String(repeating: "a", count: SheetLimits.cellBytesMax + 1)
        let many = "id\n" + String(repeating: "a\n", count: SheetLimits.rowsMax + 1)
        let sparse =
            "id" + (1...250).map { ",c\($0)" }.joined() + String(repeating: "\na", count: 9_000)
        for text in [wide, long, many, sparse] {
            #expect(throws: SheetProblem.self) { try self.sheet(text) }
        }
    }
}
