/// One run of a query; the statement is free for the next run after the last row, or when the cursor is released.
package final class Cursor {
    /// The statement, at the current row.
    package let statement: Statement
    private var isDone = false
    /// Known only after a step, which prepares the statement again if the schema has changed.
    private lazy var columns = self.statement.columns.map(self.statement.name)

    fileprivate init(_ statement: Statement) { self.statement = statement }

    deinit {
        if !self.isDone { self.statement.reset() }
    }

    /// Moves to the next row without copying it; returns whether there is one.
    package func step() throws(DatabaseError) -> Bool {
        guard !self.isDone else { return false }
        self.isDone = true
        if try self.statement.step() { self.isDone = false }
        return !self.isDone
    }

    /// A copy of the next row; `nil` after the last one.
    package func next() throws(DatabaseError) -> Row? {
        guard try self.step() else { return nil }
        return Row(columns: self.columns, values: self.statement.columns.map(self.statement.copy))
    }
}

extension Statement {
    /// Starts a run.
    package func cursor(arguments: StatementArguments = []) -> Cursor {
        self.reset()
        for argument in arguments { self.bind(argument.databaseValue) }
        return Cursor(self)
    }

    /// Runs the statement to its end.
    package func execute(arguments: StatementArguments = []) throws(DatabaseError) {
        let cursor = self.cursor(arguments: arguments)
        while try cursor.step() {}
    }

    /// All rows.
    package func rows(arguments: StatementArguments = []) throws(DatabaseError) -> [Row] {
        let cursor = self.cursor(arguments: arguments)
        var rows: [Row] = []
        while let row = try cursor.next() { rows.append(row) }
        return rows
    }

    /// The first row, if any.
    package func row(arguments: StatementArguments = []) throws(DatabaseError) -> Row? {
        try self.cursor(arguments: arguments).next()
    }

    /// The first value of the first row; `nil` for no row, and for `NULL`.
    package func value<Value: DatabaseValueConvertible>(
        _ type: Value.Type,
        arguments: StatementArguments = []
    ) throws(DatabaseError) -> Value? {
        guard let row = try self.row(arguments: arguments), row.values[0] != .null else {
            return nil
        }
        return try row.decode(row.columns[0]) as Value
    }
}

/// The same for statements that run once.
extension Database {
    package func cursor(
        sql: String,
        arguments: StatementArguments = []
    ) throws(DatabaseError) -> Cursor {
        try self.prepare(sql: sql).cursor(arguments: arguments)
    }

    package func execute(sql: String, arguments: StatementArguments) throws(DatabaseError) {
        try self.prepare(sql: sql).execute(arguments: arguments)
    }

    package func rows(
        sql: String,
        arguments: StatementArguments = []
    ) throws(DatabaseError) -> [Row] {
        try self.prepare(sql: sql).rows(arguments: arguments)
    }

    package func row(sql: String, arguments: StatementArguments = []) throws(DatabaseError) -> Row?
    {
        try self.prepare(sql: sql).row(arguments: arguments)
    }

    package func value<Value: DatabaseValueConvertible>(
        _ type: Value.Type,
        sql: String,
        arguments: StatementArguments = []
    ) throws(DatabaseError) -> Value? {
        try self.prepare(sql: sql).value(type, arguments: arguments)
    }
}
