internal import Flags

/// Divides the text of a list into rows, and finds its header.
extension IDList {
    /// The rows that are neither empty nor comments, by the separator that the most rows have.
    ///
    /// - Parameter names: headings, with which a comment is a header.
    static func rows(of text: [UInt8], _ names: [String]) throws(SheetProblem) -> [SheetRow] {
        var (separator, start) = Sheet.separator(of: text, [SheetColumn("")])
        if start == 0 {
            var best = 0
            for candidate in Sheet.separators {
                var reader = SheetRowReader(
                    text,
                    separator: candidate,
                    columnsMax: SheetLimits.rowsMax
                )
                var divided: [SheetRow] = []
                while let row = try? reader.next(), row.number <= SheetLimits.headerRowsMax {
                    if row.cells.count > 1, !row.isComment { divided.append(row) }
                }
                guard candidate != UInt8(ascii: "|") || Self.areColumns(divided, names) else {
                    continue
                }
                if divided.count > best { (separator, best) = (candidate, divided.count) }
            }
        }
        var reader = SheetRowReader(
            text,
            separator: separator,
            from: start,
            columnsMax: SheetLimits.rowsMax
        )
        var (rows, cells): ([SheetRow], Int) = ([], 0)
        while let row = try reader.next() {
            // A name can begin like a comment, before the column of IDs.
            lazy var isRecord = rows.prefix(SheetLimits.headerRowsMax).contains {
                $0.cells.count == row.cells.count && Self.column(in: $0, names) ?? 0 > 0
            }
            guard !row.isEmpty,
                !row.isComment || rows.isEmpty && Self.column(in: row, names) != nil || isRecord
            else { continue }
            cells += row.cells.count
            guard rows.count < SheetLimits.rowsMax + SheetLimits.headerRowsMax else {
                throw SheetProblem(.tooManyRows(SheetLimits.rowsMax))
            }
            guard cells <= SheetLimits.listCellsMax else {
                throw SheetProblem(.tooManyCells(SheetLimits.listCellsMax))
            }
            rows.append(SheetRow(number: row.number, cells: row.cells.map(\.withoutComment)))
        }
        // An ID can have a bar too.
        if separator == UInt8(ascii: "|"),
            let header = rows.prefix(SheetLimits.headerRowsMax).first(where: {
                $0.cells.count > 1 && Self.column(in: $0, names) != nil
            }),
            let row = rows.first(where: {
                $0.number > header.number && $0.cells.count > header.cells.count
            })
        {
            throw SheetProblem(.moreCellsThanHeadings, row: row.number)
        }
        return rows
    }

    /// Whether the bars in some rows separate columns; IDs such as `auth0|123` have one of a few prefixes, and no blank.
    private static func areColumns(_ rows: [SheetRow], _ names: [String]) -> Bool {
        rows.first.flatMap { Self.column(in: $0, names) } != nil
            || rows.contains { $0.cells.contains { $0.contains(" ") } }
            || rows.allSatisfy { $0.cells[0].isDatum }
            || rows.count > (rows.allSatisfy { $0.cells.count > 2 } ? 1 : 3)
                && Set(rows.map { $0.cells[0] }).count == rows.count
    }

    static func filled(_ row: SheetRow) -> [String] { row.cells.filter { !$0.isEmpty } }

    /// The number of rows with several words at the top of a plain list; `nil` for a table.
    static func titles(of rows: [SheetRow]) -> Int? {
        rows.allSatisfy { Self.filled($0).count == 1 }
            ? rows.prefix { Self.filled($0)[0].contains(" ") }.count : nil
    }

    /// The first row with several cells in a list that has one heading, and one cell in most rows, such as `Acme, Inc.`.
    static func dividedName(in rows: [SheetRow], _ names: [String]) -> SheetRow? {
        guard let first = rows.first, first.cells.count == 1, Self.column(in: first, names) != nil
        else { return nil }
        let divided = rows.filter { Self.filled($0).count > 1 }
        guard let row = divided.first, 2 * divided.count <= rows.count else { return nil }
        return Self.column(in: row, names) == nil ? row : nil
    }

    /// The position of the cell with one of some headings.
    static func header(
        in rows: [SheetRow],
        _ names: [String],
        isNamed: Bool
    ) -> (row: Int, column: Int)? {
        // In a plain list, `user` can be an ID: there, only a title can be above a heading.
        let titles = Self.titles(of: rows)
        var best: (row: Int, column: Int, rank: Int)?
        for (index, row) in rows.prefix(SheetLimits.headerRowsMax).enumerated() {
            guard
                index <= titles ?? .max || row.number > rows[index - 1].number + 1 && index == 1
                    || isNamed
            else { break }
            // A label such as `Customer` can be in a block above the table.
            guard best == nil || row.number > rows[index - 1].number + 1,
                let column = Self.column(in: row, names),
                titles != nil || Self.filled(row).count > 1 || column > 0 || isNamed || best != nil,
                let rank = Self.rank(of: row.cells[column], among: names),
                rank < best?.rank ?? .max,
                best == nil || Self.endsInID(row.cells[column])
                    || row.cells[column].lowercased() == "id"
            else { continue }
            best = (index, column, rank)
        }
        return best.map { ($0.row, $0.column) }
    }
}

extension SheetRow {
    var isComment: Bool {
        ["# ", "-- ", "```"].contains { self.cells.first?.hasPrefix($0) == true }
    }
}

extension String {
    /// The ID before a comment, as in `ana  # left`; `Store # 5` is a name.
    fileprivate var withoutComment: String {
        guard self.utf8.contains(UInt8(ascii: "#")) else { return self }
        let words = self.split(whereSeparator: \.isWhitespace)
        let hasComment = words.count > 2 && words[1] == "#" && words[2].first?.isDigit == false
        return hasComment ? String(words[0]) : self
    }

    /// Whether it is a number, an address or a long code, and so rather a value than a heading.
    var isDatum: Bool {
        let digits = self.count(where: \.isNumber)
        return !self.contains(" ")
            && (self.contains("@") || digits > 0 && digits == self.count
                || digits > 3 && self.count >= 16)
    }
}
