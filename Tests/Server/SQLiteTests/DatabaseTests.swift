import PropertyTestKit
import SQLite
import Testing

@Suite struct DatabaseTests {
    private let database: Database

    init() throws {
        self.database = try Database(path: ":memory:")
        try self.database.execute(sql: "CREATE TABLE t (a UNIQUE); INSERT INTO t VALUES (1), (2)")
    }

    private func failure(_ body: () throws -> Any?) -> DatabaseError.Kind? {
        #expect(throws: DatabaseError.self) { try body() }?.kind
    }

    @Test func valuesComeBackAsTheyWereBound() throws {
        var generator = SeededGenerator(seed: PropertyCases.seed("sqlite"))
        let statement = try self.database.prepare(sql: "SELECT ?, ?, ?, ?")
        for _ in 0..<PropertyCases.count(2_000) {
            let values = (0..<4).map { _ -> DatabaseValue in
                // Around the size of the statement's own memory for texts.
                let count = generator.pick([0, 1, 2_048, 4_095, 4_096, 4_097])
                let text = String(repeating: generator.pick(["a", "\0", "ñ", "'"]), count: count)
                let number = Int64(bitPattern: generator.next())
                return generator.pick([
                    .null, .integer(number), .real(Double(number) / 7), .text(text), .text(text),
                    .blob(Array(text.utf8)),
                ])
            }
            try #require(try statement.row(arguments: values)?.values == values)
        }
    }

    @Test func aValueOfAnotherTypeThrows() throws {
        let row = try #require(try self.database.row(sql: "SELECT 'x' AS a, NULL AS b, -1 AS c"))
        #expect(try row.decode("b") as Int? == nil)
        for column in ["a", "b", "c", "missing"] {
            #expect(self.failure { try row.decode(column) as UInt32 } == .corrupt)
        }
    }

    @Test func aStatementRunsAgainAfterEachKindOfFailure() throws {
        let insert = try self.database.cachedStatement(sql: "INSERT INTO t VALUES (?)")
        try self.database.setLimit(.rowBytes, to: 100)
        #expect(
            self.failure { try insert.execute(arguments: [String(repeating: "x", count: 101)]) }
                == .tooBig
        )
        for arguments in [[1], [], [3, 4]] as [[Int]] {
            #expect(self.failure { try insert.execute(arguments: arguments) } == .other)
        }
        try insert.execute(arguments: [3])
        #expect(try self.database.value(Int.self, sql: "SELECT sum(a) FROM t") == 6)
    }

    @Test(arguments: ["", "SELEC 1", "SELECT 1; SELECT 2"])
    func onlyOneStatementIsPrepared(sql: String) {
        #expect(self.failure { try self.database.prepare(sql: sql) } == .other)
    }

    @Test func aCachedQueryReleasesItsTableAndFollowsTheSchema() throws {
        let query = try self.database.cachedStatement(sql: "SELECT * FROM t")
        #expect(try query.row()?.columns == ["a"])
        try self.database.execute(sql: "DROP TABLE t; CREATE TABLE t AS SELECT 1 AS b, 2 AS c")
        let cursor = query.cursor()
        #expect(try cursor.next()?.columns == ["b", "c"])
        for _ in 0..<2 { #expect(try cursor.next() == nil) }
    }

    @Test func aFailedTransactionChangesNothing() throws {
        let sql = "INSERT INTO t VALUES (3); INSERT INTO t VALUES (1)"
        #expect(self.failure { try self.database.write { try $0.execute(sql: sql) } } == .other)
        #expect(try self.database.read { try $0.rows(sql: "SELECT * FROM t").count } == 2)
    }

    @Test func aClosedConnectionAndAMissingFileThrow() {
        self.database.close()
        #expect(self.failure { try self.database.execute(sql: "SELECT 1") } == .other)
        #expect(self.failure { try Database(path: "/proc/no.sqlite") } == .unavailable)
    }
}
