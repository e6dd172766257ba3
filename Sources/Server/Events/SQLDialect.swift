internal import BanderaClientProtocol
internal import BanderaCrypto
internal import Flags

/// Writes the SQL that the three stores share.
///
/// Users' text appears only as hexadecimal escapes.
package enum SQLDialect: String, Sendable {
    case sqlite = "embedded"
    case clickHouse = "clickhouse"
    case postgres = "postgresql"

    /// The columns that nodes deliver to an engine.
    static let deliveredColumns =
        "stream, organization, environment, user_hash, " + RawEvent.columns

    func literal(_ text: String) -> String {
        let bytes = text.utf8.map { [$0].hexadecimal }
        guard self != .sqlite else { return "CAST(x'\(bytes.joined())' AS TEXT)" }
        return (self == .postgres ? "E'" : "'") + bytes.map { "\\x" + $0 }.joined() + "'"
    }

    /// A column and some texts, in forms that are equal if their UTF-8 is; PostgreSQL can have another encoding.
    func comparing(_ column: String, with texts: [String]) -> (column: String, literals: [String]) {
        guard self == .postgres, texts.contains(where: { !$0.allSatisfy(\.isASCII) }) else {
            return (column, texts.map(self.literal))
        }
        return (
            "convert_to(\(column), 'UTF8')",
            texts.map { "decode('\(Array($0.utf8).hexadecimal)', 'hex')" }
        )
    }

    /// The selected rows.
    func condition(_ selection: EventSelection) -> String {
        "\(selection.period) AND \(self.filters(selection))"
    }

    /// The selected rows among those of the period.
    func filters(_ selection: EventSelection) -> String {
        var parts: [String] = []
        let texts = [
            ("flag", selection.flags), ("name", selection.names),
            ("user_id", [selection.user].filter { !$0.isEmpty }),
            ("company", [selection.company].filter { !$0.isEmpty }),
        ]
        for (column, values) in texts where !values.isEmpty {
            let (column, literals) = self.comparing(column, with: values.map(\.storable))
            parts.append("\(column) IN (\(literals.joined(separator: ", ")))")
        }
        if selection.phase != .zero { parts.append("phase = \(selection.phase.rawValue)") }
        if selection.needsVariation { parts.append("variation <> ''") }
        return parts.isEmpty ? "1 = 1" : parts.joined(separator: " AND ")
    }

    /// The end of a query: the rows after a position, in order.
    func page(after position: EventPosition?, isNewestFirst: Bool, limit: Int) -> String {
        let (sign, order) = isNewestFirst ? ("<", " DESC") : (">", "")
        let rest = position.map {
            """
             AND time_ms \(sign)= \($0.time) AND (time_ms \(sign) \($0.time) OR origin \(sign) \($0.origin) \
            OR origin = \($0.origin) AND seq \(sign) \($0.sequence))
            """
        }
        // A file has one origin, which its index lacks.
        let columns = self == .sqlite ? ["time_ms", "seq"] : ["time_ms", "origin", "seq"]
        return
            "\(rest ?? "") ORDER BY \(columns.map { $0 + order }.joined(separator: ", ")) LIMIT \(limit)"
    }
}

extension UsageDimension {
    /// Its values, in SQL.
    var column: String { self == .total ? "''" : self.rawValue }
}

extension EventSelection {
    /// The rows of its stream and period, in SQL.
    var period: String {
        "stream = \(self.stream) AND time_ms >= \(self.from.milliseconds) AND time_ms < \(self.to.milliseconds)"
    }

    /// The same rows from a position on, so that an index starts there.
    func narrowed(to position: EventPosition?, isNewestFirst: Bool) -> EventSelection {
        guard let time = position.map({ Timestamp(milliseconds: $0.time) }) else { return self }
        var rest = self
        if !isNewestFirst {
            rest.from = max(self.from, time)
        } else if time < self.to {
            rest.to = time.advanced(by: 1)
        }
        return rest
    }
}
