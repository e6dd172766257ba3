extension Sheet {
    /// Reads a file whose header may lack the first one of `columns`, for a person to match them.
    ///
    /// Such a header is the first of the rows with the most cells that are not empty.
    package static func guessingHeader(
        _ bytes: [UInt8],
        columns: [SheetColumn]
    ) throws(SheetProblem) -> Sheet {
        let source = try self.source(bytes, columns: columns)
        do {
            return try Sheet(source, columns: columns)
        } catch {
            guard error.row == nil, let first = self.widestRow(source.text).first
            else { throw error }
            let anchor = columns.first { $0.isNamed(first) } ?? SheetColumn("", first)
            if let sheet = try? Sheet(source, columns: [anchor] + columns) { return sheet }
            // In `Company;Name`, both headings can mean the name, so the first is the ID.
            return try Sheet(source, columns: [SheetColumn(columns[0].name, first)] + columns)
        }
    }

    private static func widestRow(_ text: [UInt8]) -> [String] {
        var widest: [String] = []
        for separator in self.separators {
            var reader = SheetRowReader(text, separator: separator)
            while let row = try? reader.next(), row.number <= SheetLimits.headerRowsMax {
                let cells = row.cells.filter { !$0.isEmpty }
                if cells.count > widest.count { widest = cells }
            }
        }
        return widest.filter { !SheetColumn.folded($0).isEmpty }
    }
}
