import Flags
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
        "ana\n3f2b8c1e-9d4a-4b7...": "does not look like", "{1001,1002}": "does not look like",
        "ana\nID\nluis": "does not look like", "Add:\nu1\n\nRemove:\nu3": "does not look like",
        "testers\n1001\n1002\n1003": "does not look like",
        "User ID,Name\nu1,Ana\n,\nRemoved,\nu9,Eva": "title of another section",
        " who\n-----\n ana\n(5000 rows)": "says 5000 rows",
    ])
    func aDoubtIsNamed(text: String, cause: String) throws {
        #expect(try IDList(Array(text.utf8)).warnings.contains { $0.english.contains(cause) })
    }

    @Test(arguments: [
        "User ID,Name\nu1,Ana\n,\nWaitlist,\nUser ID,Name\nu9,Eva",
        "user_id\nu1\n\nWaitlist\nuser_id\nu9",
        "user_id,name\n1,u1,Ana\n2,u2,Luis",
    ])
    func aSecondTableAndNumberedRowsAreRefused(text: String) {
        #expect(throws: SheetProblem.self) { try self.ids(text) }
    }

    @Test func aCountInTheColumnOfIDsIsRefused() {
        #expect(throws: SheetProblem.self) {
            try self.ids("Name,User ID\nAna,1001\nLuis,1002\nTotal,2")
        }
    }

    @Test(arguments: [
        "ana\nluis", "\u{FEFF}ana\r\n\r\n luis \r\n", "ana, luis", "ana;luis\n", "ID\nana\nluis",
        "Name,User ID\nAna,ana\nLuis,luis", "Beta testers\n\nplan;id\nFREE;ana\n;\nPRO;luis",
        "email\tid\na@acme.com\tana\nl@acme.com\tluis", #"["ana", "luis"]"#,
        #"{"key": "beta", "included": ["ana", "eva", "luis"], "excluded": ["eva"]}"#,
        #"{"ids": ["ana", "luis"]}"#, "'ana',\n'luis'", "('ana', 'luis')", "['ana', 'luis']\n",
        "“ana”\n“luis”", "# beta, first wave\nana\n# later\nluis", "# id,plan\nana,A\nluis,B",
        "ana  # left\nluis", "```\nana\nluis\n```", "-- pilots\nana\nNULL\nluis",
        ",user_id\n0,ana\n1,luis",
        "id|name\nana|Ana\nluis|Luis",
        "┌──────┐\n│ who  │\n├──────┤\n│ ana  │\n│ luis │\n└──────┘\n",
        "SET\n who\n-----\n ana\n luis\n", "distinct_id\nana\nluis", "tenantId\nana\nluis",
        "account_id,email\nana,a@x\nluis,l@x", "User UUID,Email\nana,a@x\nluis,l@x", "0\nana\nluis",
        "id,n\nana,1\nid,n\nluis,2",
        "who\n---\nana\nluis\n\n(2 rows affected)\n\nCompletion time: 2027-01-04T10:11:12\n",
        "BEGIN\n who\n-----\n ana\n luis\n(2 rows)\n\nCOMMIT\nshop=# ",
        "+------+\n| who  |\n|------|\n| ana  |\n| luis |\n+------+\n2 Row(s) produced. Time: 1s\nsql>",
        "Changed database context to 'shop'.\nwho\n----\nana\nluis\n\n(2 row(s) affected)",
        "┌─────────┐\n│ who     │\n│ varchar │\n├─────────┤\n│ ana     │\n│ luis    │\n└─────────┘\n",
        " who\n-----\n ana\n(1 row)\n\n who\n-----\n luis\n(1 row)",
        " who\n-----\n ana\n(1 row)\nluis",
        "  Pilots\n id   | n\n------+---\n ana  | 1\n luis | 2\n", "id,n\n--,--\nana,1\nluis,2",
        "Customer,Globex\nOwner,Eva\n\nName,User ID\nAna,ana\nLuis,luis",
    ])
    func everyFormGivesTheSameIDs(text: String) throws {
        let list = try IDList(Array(text.utf8))
        #expect(list.ids == ["ana", "luis"] && list.warnings.isEmpty)
    }

    @Test(arguments: [
        "Do NOT add", "Empty set (0.00 sec)", "(null)", "NaN", "<td>a</td>", "-----------",
        "\"a,b\"", "'00123",
        "\u{202A}eva",
    ])
    func anEntryThatIsUnlikeAnIDIsNamed(entry: String) throws {
        #expect(try IDList(Array("id,n\nana,1\n\(entry),2\nluis,3".utf8)).doubt?.row == 3)
    }

    @Test func usualIDsRaiseNoDoubt() throws {
        let ids =
            #"id\#nauth0|1\#n-100123\#n+5215512345678\#n{6F96-FF}\#nACME\ana\#no'hara@x.example\#nñandú"#
        #expect(try IDList(Array(ids.utf8)).doubt == nil)
        #expect(try IDList(Array("\"Acme, Inc.\"\nHooli".utf8), attribute: "company").doubt == nil)
    }

    @Test(arguments: [
        ("Contact ID", "Email", ""), ("Contact ID", "Account ID", ""),
        ("Account ID", "Name", "company"),
    ])
    func addressesAndNamesDoNotPassAColumnOfIDs(id: String, other: String, attribute: String) throws
    {
        let problem = #expect(throws: SheetProblem.self) {
            try self.ids("\(id),\(other)\n1,a@x", of: attribute)
        }
        #expect(problem?.placed.english.contains("'\(id)', '\(other)'") == true)
        let list = try IDList(Array("\(other),\(id)\na@x,1".utf8), attribute: attribute)
        #expect(list.warnings.map(\.english).joined().contains("'\(id)' was not read"))
    }

    @Test func aRowThatBeginsLikeACommentIsNamed() throws {
        let list = try IDList(Array("Name,User ID\nAna,u1\n# 1 Plumbing,u2".utf8))
        #expect(list.ids == ["u1"] && list.doubt?.row == 3)
    }

    @Test(arguments: [
        ("id,email,company\n11,a@x,globex", "company"), ("id,org_id\n11,7", "company"),
        ("ID,Your user ID\n1,5001\n2,5007", ""), ("id,customer_id,started_at\n1,501,x", "company"),
    ])
    func theIDsOfOtherThingsAreNotTaken(table: String, attribute: String) throws {
        #expect(throws: SheetProblem.self) { try self.ids(table, of: attribute) }
        #expect(try IDList(Array(table.utf8), column: "id", attribute: attribute).warnings.isEmpty)
    }

    @Test(arguments: [
        ("ID,Requester ID\n1,71\n2,93", true), ("ID,User\n1,ana\n2,eva", true),
        ("id,referrer_user_id\n71,4\n93,4", true), ("id,team_id\n71,4\n93,4", false),
        ("id,username,company_id\n1,ana,4\n2,eva,4", false),
    ])
    func theNumbersOfRowsAreDoubted(table: String, isDoubted: Bool) throws {
        #expect(try IDList(Array(table.utf8)).warnings.isEmpty != isDoubted)
    }

    @Test func rowsWithoutAnIDAreCounted() throws {
        let list = try IDList(Array("User ID,Email\nu1,a@x\n,b@x\nNULL,c@x\nu4,d@x".utf8))
        #expect(list.ids == ["u1", "u4"])
        #expect(list.warnings.map(\.english) == ["rows without an ID were left out: 2, from row 3"])
    }

    @Test func theRowsOfADatabaseClientAreNoIDs() {
        #expect(throws: SheetProblem.self) { try self.ids("u1|a@x|PRO\nu2|b@x|FREE") }
    }

    @Test func anotherColumnOfIDsIsNamed() throws {
        let table = Array("ID,Customer ID,Plan ID\n1,ana,A".utf8)
        #expect(
            try IDList(table).warnings.map(\.english).joined().contains(
                "'Customer ID' was not read"
            )
        )
        #expect(try IDList(table, column: "ID").warnings.isEmpty)
    }

    @Test(arguments: [
        " login \n-------\n a|1\n b\n(2 rows)\n\n", "id\na|1\nb\n(2 filas)\nTime: 0.3 ms\n",
        "db=> select * from t;\n name | id  \n------+-----\n Ana  | a|1\n      | b\n(2 rows)\n",
        "+-----+\r\n| who |\r\n+-----+\r\n| a|1 |\r\n| b   |\r\n+-----+\r\n2 rows in set (0.00 sec)\r\n",
        "name    id\n------- ---\nAna Paz a|1\nLuis    b\n\n(2 rows affected)\n",
        "| name | id |\n|---|:--|\n| Ana | a|1 |\n|Luis|b|\n",
    ])
    func aPrintedTableLosesItsFrame(text: String) throws {
        #expect(try self.ids(text) == ["a|1", "b"])
    }

    @Test func onlyAnIDThatWasFormattedIsRefused() throws {
        #expect(try self.ids("2.0\n2.1", of: "version") == ["2.0", "2.1"])
        #expect(try self.ids("10.100.200.123\n=\"1.0\"") == ["10.100.200.123", "1.0"])
    }

    @Test func aRecipientStandsForItsAddress() throws {
        #expect(try self.ids("a@x\nLuis Paz <l@x>\nb@x", of: "email") == ["a@x", "l@x", "b@x"])
    }

    @Test func theNameOfACompanyIsNoTitle() throws {
        #expect(
            try self.ids("Store # 5\nbank\nshop", of: "company") == ["Store # 5", "bank", "shop"]
        )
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
        ("id,n\na,1\nTotal,1\n\nInternal", "row 3: 'Total' looks like the sum"),
        ("PK\u{3}\u{4}rest", "damaged"), ("user_id,n\n1001.0,a", "'1001.0' is a number"),
        ("id;n\n1.001;a", "'1.001' is a number"), (" id \n----\n(0 rows)", "no IDs"),
        ("id\n---\na\n1E+05", "row 4"), ("ana|Ana Paz\nluis|Luis", "the columns 'ana'"),
        ("id = ana\n\nid = luis", "part of a record"), ("ana\n#bob\nluis", "an ID or a comment"),
        (
            " id\n----\n a\n(1 row)\n\n count\n------\n 1\n(1 row)",
            "row 6: a table with other columns"
        ),
        ("id\n---\n\n(0 rows affected)\n\nCompletion time: now", "no IDs"),
        ("name,id\nAcme, Inc,ana\nShop,luis", "row 2: there are more cells"),
        ("-[ RECORD 1 ]\nid | ana\n-[ RECORD 2 ]\nid | luis", "part of a record"),
    ])
    func aProblemNamesItsCause(text: String, cause: String) {
        let problem = #expect(throws: SheetProblem.self) { try self.ids(text) }
        #expect(problem?.description.contains(cause) == true)
    }

    @Test func aLoneHeadingIsNoID() throws {
        #expect(try self.ids("Tenant\nglobex\ninitech") == ["globex", "initech"])
        #expect(try self.ids("Contacts\nana") == ["ana"])
        #expect(try self.ids("tenant\nglobex") == ["tenant", "globex"])
    }

    @Test func numbersOfUsersAreNoIDs() throws {
        let table = "Company,Users\nGlobex,12\nInitech,40"
        #expect(throws: SheetProblem.self) { try self.ids(table) }
        #expect(try self.ids(table, column: "Users") == ["12", "40"])
    }

    @Test(arguments: [
        ("user_id\tnote\nt1\t\"big\nt2\tok\nt3\tscreen 27\"\nt4\tx", ""),
        ("user_id|name\nauth0|123|Ana\nauth0|456|Luis", ""),
        ("User ID,Seats\n1001,3\nSeats,User ID\n5,1002", ""),
        ("1963ba9b-52b7-4da9-b689-c765c13d89db|Ana\nea3a2cc1-73cb-4f18-8a39-36e31c6c645e|Luis", ""),
        ("1001,Ana\n1002,Luis", "1001"),
    ])
    func aTableThatWouldLoseRowsIsRefused(text: String, column: String) {
        #expect(throws: SheetProblem.self) { try self.ids(text, column: column) }
    }

    @Test func aColumnOfCustomersBesideNumberedRowsIsNamed() throws {
        let list = try IDList(Array("id,customer\n1,501\n2,502".utf8), attribute: "company")
        #expect(list.warnings.map(\.english).joined().contains("'customer' was not read"))
    }

    @Test(arguments: ["", "Company"]) func aNameWithACommaNeedsQuotes(column: String) throws {
        let read = { (name: String) in
            try self.ids("Company\nGlobex\n\(name)\nInitech", column: column, of: "company")
        }
        #expect(throws: SheetProblem.self) { try read("Acme, Inc.") }
        #expect(try read(#""Acme, Inc.""#) == ["Globex", "Acme, Inc.", "Initech"])
    }
}
