import Spreadsheets
import Testing

struct IDListTests {
    private func ids(
        _ text: String,
        column: String = "",
        of attribute: String = ""
    ) throws
        -> [String]
    {
        try IDList(Array(text.utf8), column: column, attribute: attribute).ids
    }

    @Test(arguments: [
        "ana\nluis", "\u{FEFF}ana\r\n\r\n luis \r\n", "ana, luis", "ana;luis\n", "ID\nana\nluis",
        "Name,User ID\nAna,ana\nLuis,luis", "Beta testers\n\nplan;id\nFREE;ana\n;\nPRO;luis",
        "email\tid\na@acme.com\tana\nl@acme.com\tluis", #"["ana", "luis"]"#,
        #"{"ids": ["ana", "luis"]}"#,
    ])
    func everyFormGivesTheSameIDs(text: String) throws {
        #expect(try self.ids(text) == ["ana", "luis"])
    }

    @Test func theAttributeOrANameChoosesTheColumn() throws {
        let table = "id,email,crm\nana,a@acme.com,007"
        #expect(try self.ids(table, of: "email") == ["a@acme.com"])
        #expect(try self.ids(table, column: "CRM") == ["007"])
    }

    @Test func anIDIsNotTakenForAHeadingOrASeparator() throws {
        #expect(try self.ids("auth0|1\nuser\nauth0|2") == ["auth0|1", "user", "auth0|2"])
    }

    @Test(arguments: [
        ("ID\n", "no IDs"), ("a,b\nc,d", "the columns 'a', 'b'"), ("id\n1.23457E+17", "row 2"),
        ("id,n\na,1\nTotal,1", "sum of the rows"), ("[1.5]", "JSON must be"),
        ("PK\u{3}\u{4}rest", "damaged"),
    ])
    func aProblemNamesItsCause(text: String, cause: String) {
        let problem = #expect(throws: SheetProblem.self) { try self.ids(text) }
        #expect(problem?.description.contains(cause) == true)
    }
}
