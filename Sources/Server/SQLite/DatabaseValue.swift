/// A value in one of SQLite's storage classes.
package enum DatabaseValue: Equatable, Sendable {
    case null
    case integer(Int64)
    case real(Double)
    case text(String)
    case blob([UInt8])
}

/// A type that can be a parameter of a statement, and be read from a column.
package protocol DatabaseValueConvertible {
    var databaseValue: DatabaseValue { get }

    /// Fails if the type cannot hold the value exactly.
    init?(databaseValue: DatabaseValue)
}

/// The parameters of a statement, in order.
package typealias StatementArguments = [any DatabaseValueConvertible]

extension DatabaseValue: DatabaseValueConvertible {
    package var databaseValue: DatabaseValue { self }

    package init(databaseValue: DatabaseValue) { self = databaseValue }
}

extension DatabaseValueConvertible where Self: FixedWidthInteger {
    package var databaseValue: DatabaseValue { .integer(Int64(self)) }

    package init?(databaseValue: DatabaseValue) {
        switch databaseValue {
        case .integer(let number): self.init(exactly: number)
        case .real(let number): self.init(exactly: number)
        case .null, .text, .blob: return nil
        }
    }
}

// Not `UInt64`: callers decide whether to clamp it or to keep its bits.
extension Int: DatabaseValueConvertible {}
extension Int64: DatabaseValueConvertible {}
extension UInt32: DatabaseValueConvertible {}

extension Bool: DatabaseValueConvertible {
    package var databaseValue: DatabaseValue { .integer(self ? 1 : 0) }

    package init?(databaseValue: DatabaseValue) {
        guard case .integer(let number) = databaseValue else { return nil }
        self = number != 0
    }
}

extension Double: DatabaseValueConvertible {
    package var databaseValue: DatabaseValue { .real(self) }

    package init?(databaseValue: DatabaseValue) {
        switch databaseValue {
        case .integer(let number): self.init(exactly: number)
        case .real(let number): self = number
        case .null, .text, .blob: return nil
        }
    }
}

extension String: DatabaseValueConvertible {
    package var databaseValue: DatabaseValue { .text(self) }

    package init?(databaseValue: DatabaseValue) {
        guard case .text(let text) = databaseValue else { return nil }
        self = text
    }
}

extension Optional: DatabaseValueConvertible where Wrapped: DatabaseValueConvertible {
    package var databaseValue: DatabaseValue { self?.databaseValue ?? .null }

    package init?(databaseValue: DatabaseValue) {
        if case .null = databaseValue {
            self = .none
        } else if let value = Wrapped(databaseValue: databaseValue) {
            self = .some(value)
        } else {
            return nil
        }
    }
}
