internal import Testing

@testable internal import Panel

struct CSVTableTests {
    @Test(arguments: [
        ("plain", "plain"), ("=1+1", "'=1+1"), ("+1", "'+1"), ("-1", "'-1"),
        ("@SUM(A1)", "'@SUM(A1)"),
        (" =1", "' =1"), ("\t=1", "\"'\t=1\""), ("a,b", "\"a,b\""), ("a;=1", "\"a;=1\""),
        ("say \"x\"", "\"say \"\"x\"\"\""), ("a\nb", "\"a\nb\""),
    ])
    func cellsStayText(cell: String, written: String) {
        #expect(
            CSVTable(columns: ["name"], rows: [[cell]]).text == "\u{FEFF}name\r\n\(written)\r\n"
        )
    }
}
