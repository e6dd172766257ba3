import Flags
import Testing

@testable import Spreadsheets

@Suite struct SheetValueTests {
    @Test(
        "Numbers are read as spreadsheets write them",
        arguments: [
            ("40", 40), ("-3", -3), ("0", 0), ("1,5", 1.5), ("1.5", 1.5), ("0,125", 0.125),
            ("1.234,56", 1_234.56), ("1,234.56", 1_234.56), ("1.234.567", 1_234_567),
            ("1234,567", 1_234.567), ("-12,50", -12.5), ("$12.50", 12.5), ("-$3", -3), ("$ -3", -3),
            ("MX$1,200.00", 1_200), ("12,50 €", 12.5), ("(12.50)", -12.5), ("($3)", -3), ("−4", -4),
            ("1 500", 1_500), ("1\u{202F}500,250", 1_500.25), ("1'500.5", 1_500.5),
            ("0.30000000000000004", 0.1 + 0.2),
        ] as [(String, Double)]
    )
    func numbers(text: String, number: Double) throws {
        #expect(try SheetValue.value(text, decimalSign: nil) == .number(number))
    }

    @Test("The decimal sign decides what a number with one sign is")
    func signs() throws {
        #expect(throws: SheetProblem.self) { try SheetValue.value("1.234", decimalSign: nil) }
        #expect(throws: SheetProblem.self) { try SheetValue.value("1,234", decimalSign: nil) }
        #expect(try SheetValue.value("1.234", decimalSign: .point) == .number(1.234))
        #expect(try SheetValue.value("1.234", decimalSign: .comma) == .number(1_234))
        #expect(try SheetValue.value("1,234", decimalSign: .point) == .number(1_234))
        #expect(try SheetValue.value("1,234", decimalSign: .comma) == .number(1.234))
    }

    @Test(
        "What is no number is a text",
        arguments: [
            "0012", "12 Main St.", "1.2.3", "5%", "12345678901234567", "2026-01-31", "31/12/2026",
            "1,2,3", "10.0.0.1", "+52 55", "-", "1E5", "e", "1.", ".5", "55 1234", "(55) 123",
            "$1$", "A-1", "(-1)", "--1", "(true)",
        ]
    )
    func texts(text: String) throws {
        #expect(try SheetValue.value(text, decimalSign: nil) == .string(text))
    }

    @Test(
        "Formulas and shortened numbers are refused",
        arguments: ["=A1", "1E+05", "5,2E+11", "#N/A", "#¡REF!"]
    )
    func refusals(text: String) {
        #expect(throws: SheetProblem.self) { try SheetValue.value(text, decimalSign: nil) }
    }

    @Test func otherValues() throws {
        #expect(try SheetValue.value("VERDADERO", decimalSign: nil) == .bool(true))
        #expect(try SheetValue.value("False", decimalSign: nil) == .bool(false))
        #expect(try SheetValue.value("=\"0012\"", decimalSign: nil) == .string("0012"))
        #expect(try SheetValue.text("'=A1") == "=A1")
        #expect(try SheetValue.text("'t Hooft") == "'t Hooft")
    }
}
