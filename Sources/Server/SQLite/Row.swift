/// A copy of one result row.
package struct Row: Sendable {
    /// The names of the columns.
    package let columns: [String]
    /// The values, in the order of `columns`.
    package let values: [DatabaseValue]

    /// The value of a column; throws if the column is missing or has another type.
    package func decode<Value: DatabaseValueConvertible>(
        _ column: String
    ) throws(DatabaseError) -> Value {
        guard let index = self.columns.firstIndex(of: column),
            let value = Value(databaseValue: self.values[index])
        else { throw .corrupt("the column \(column) has no value of type \(Value.self)") }
        return value
    }
}
