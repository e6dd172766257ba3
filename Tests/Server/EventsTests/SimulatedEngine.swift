import Events
import PropertyTestKit
import SQLite
import Synchronization

/// An engine in memory whose statements fail at random, and which can be restored between any two of them.
///
/// It runs the SQL of PostgreSQL in SQLite, which is enough for lists and for erasures of users.
final class SimulatedEngine: EventEngine {
    private struct State {
        let database: Database
        var random: SeededGenerator
        /// The statements that run before the restore.
        var countdown: Int?
        var isFlaky = false
        var keepsRows = false
    }

    let dialect = SQLDialect.postgres
    let table = "feature_usage"
    private let state: Mutex<State>

    init(seed: UInt64) throws {
        let database = try Database(path: ":memory:")
        try database.execute(
            sql: """
                CREATE TABLE feature_usage (
                    stream INTEGER, organization, environment, user_hash INTEGER, origin INTEGER, seq INTEGER,
                    time_ms INTEGER, name, flag, variation, revision, phase, user_id, company, plan, role, region,
                    occurrences, thousandths, metadata, PRIMARY KEY (stream, time_ms, origin, seq))
                """
        )
        self.state = Mutex(State(database: database, random: SeededGenerator(seed: seed)))
    }

    var users: [String] {
        get throws { try self.run("SELECT user_id FROM feature_usage").map { $0[0] } }
    }

    func backUp() throws {
        try self.state.withLock {
            try $0.database.execute(
                sql:
                    "DROP TABLE IF EXISTS backup; CREATE TABLE backup AS SELECT * FROM feature_usage"
            )
        }
    }

    /// Restores the backup after some more statements; a flaky engine then fails every third.
    func restore(after statements: Int, isFlaky: Bool) {
        self.state.withLock { ($0.countdown, $0.isFlaky) = (statements, isFlaky) }
    }

    /// Lets deletions end without an error and without an effect, as a stuck mutation does.
    func ignoreDeletions() { self.state.withLock { $0.keepsRows = true } }

    func heal() { self.state.withLock { ($0.isFlaky, $0.keepsRows) = (false, false) } }

    func prepare() {}
    func inspect() -> EngineState { EngineState() }

    func insert(_ rows: [UInt8]) throws(EventError) {
        let values = String(decoding: rows, as: UTF8.self).split(separator: "\n").map {
            "('\($0.replacing("\t", with: "','"))')"
        }
        try self.run("INSERT OR IGNORE INTO feature_usage VALUES \(values.joined(separator: ","))")
    }

    func delete(from stream: UInt64, where condition: String?) throws(EventError) -> Bool {
        let rows = "FROM feature_usage WHERE stream = \(stream) AND \(condition ?? "1")"
        return try self.run(
            self.state.withLock { $0.keepsRows }
                ? "SELECT seq \(rows)" : "DELETE \(rows) RETURNING seq"
        ).isEmpty
    }

    func select(_ sql: String, _ visit: ([String]) throws(EventError) -> Void) throws(EventError) {
        for row in try self.run(sql) { try visit(row) }
    }

    func glance(at columns: String, where condition: String) throws(EventError) -> [[String]] {
        try self.run("SELECT \(columns) FROM feature_usage WHERE \(condition)")
    }

    func streams(where condition: String) -> String {
        "SELECT stream, organization, max(time_ms) FROM feature_usage WHERE \(condition) GROUP BY stream"
    }

    @discardableResult
    private func run(_ sql: String) throws(EventError) -> [[String]] {
        do {
            return try self.state.withLock { state in
                if state.countdown == 0 {
                    try state.database.execute(
                        sql:
                            "DELETE FROM feature_usage; INSERT INTO feature_usage SELECT * FROM backup"
                    )
                }
                state.countdown? -= 1
                if state.isFlaky, state.countdown ?? 0 < 0, state.random.isOne(in: 3) {
                    throw EventError("it is starting")
                }
                let statement = try state.database.prepare(sql: sql)
                var rows: [[String]] = []
                while try statement.step() { rows.append(statement.columns.map(statement.text)) }
                return rows
            }
        } catch { throw EventError(wrapping: error) }
    }
}
