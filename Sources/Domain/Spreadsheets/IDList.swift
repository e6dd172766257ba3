package import Flags

/// The IDs in a file: one on each line, one line of them, a column of a table, a JSON list, or a segment.
package struct IDList: Equatable, Sendable {
    /// In the order of the file, with repetitions.
    package private(set) var ids: [String] = []
    /// The heading of their column; empty if it has none.
    package private(set) var heading = ""
    package let origin: SheetSource.Origin
    /// The first entry that is unlike an ID, such as a note or the message of a program; `ids` has it too.
    package private(set) var doubt: SheetProblem?
    /// The heading of another column that can have the IDs.
    private var rival: String?
    /// The numbers of the rows that have other cells, but no ID.
    private var emptyRows: [Int] = []
    /// Whether names with blanks can stand for the values.
    private let takesNames: Bool
    /// Whether the values name users, companies or other things, and are no versions or amounts.
    private let areIdentifiers: Bool

    /// The reasons to check what was read.
    package var warnings: [Phrase] {
        self.origin.warnings
            + [self.doubt?.placed, self.rival.map { .otherColumn($0) }].compactMap(\.self)
            + self.emptyRows.prefix(1).map { .rowsWithoutID(self.emptyRows.count, $0) }
    }

    /// Reads a file.
    ///
    /// - Parameters:
    ///   - column: the heading of the IDs; empty to recognize it.
    ///   - attribute: the attribute of contexts that the IDs are values of.
    package init(_ bytes: [UInt8], column: String = "", attribute: String = "") throws(SheetProblem)
    {
        let names = column.isEmpty ? Self.headings(for: attribute) : [column]
        // A cover sheet would pass for a list.
        let source = try SheetSource(bytes, passesCover: false) { text in
            guard let rows = try? Self.rows(of: text, names) else { return true }
            return Self.header(in: rows, names, isNamed: !column.isEmpty) != nil
        }
        self.origin = source.origin
        self.takesNames = ["company", "plan"].contains(attribute)
        self.areIdentifiers =
            ["", Flag.targetingKeyName, "company"].contains(attribute) || Self.endsInID(attribute)
        var isJSON = false
        if let first = source.text.first(where: { $0 > 0x20 }), "[{".utf8.contains(first),
            let document = try? JSONReader.value(source.text)
        {
            try self.read(document, of: attribute)
            isJSON = true
        } else {
            let rows = try Self.rows(of: Self.withoutBrackets(source.text), names)
            if let record = rows.first?.cells.first, record.isOfRecord {
                throw SheetProblem(.linesAreRecords(record.prefix(40)))
            }
            if self.takesNames, let row = Self.dividedName(in: rows, names) {
                throw SheetProblem(.moreCellsThanHeadings, row: row.number)
            }
            if let header = Self.header(in: rows, names, isNamed: !column.isEmpty) {
                try source.checkSections(in: header.column, of: rows[header.row])
                try self.readColumn(header.column, of: rows[header.row...])
                if self.heading.isDatum, self.ids.first?.isDatum != false {
                    throw SheetProblem(.noHeadings)
                }
                var others = rows[header.row].cells
                others.remove(at: header.column)
                let isSubstitute = column.isEmpty && Self.isSubstitute(self.heading, for: attribute)
                let isOfCounts =
                    column.isEmpty && others.contains { !$0.isEmpty } && Self.canCount(self.heading)
                    && self.ids.allSatisfy { UInt32($0) != nil }
                let isGeneral = column.isEmpty && Self.isGeneral(self.heading)
                let specific = isGeneral ? Self.specificHeading(among: others, for: attribute) : nil
                // A form numbers its answers.
                let isOfRows = isGeneral && zip(self.ids, 1...).allSatisfy { Int($0) == $1 }
                // A table usually begins with the ID of its rows.
                if isOfCounts || specific != nil && (isOfRows || attribute == "company")
                    || isSubstitute && others.prefix(header.column).contains(where: Self.endsInID)
                {
                    throw Self.problem(ofColumnsIn: rows[header.row])
                }
                self.rival =
                    specific
                    ?? others.first { heading in
                        Self.endsInID(heading)
                            && (isSubstitute || Self.rank(of: heading, among: names) != nil)
                    }
                    ?? others.first { isOfRows && Self.canHaveValues($0, of: attribute) }
                if column.isEmpty,
                    source.hiddenColumns.contains(where: { $0.contains(header.column) })
                {
                    throw SheetProblem(.columnHidden(self.heading))
                }
            } else if !column.isEmpty {
                throw SheetProblem(.noColumn(column))
            } else {
                try self.readAll(rows, startsWithHeader: source.startsWithHeader)
            }
        }
        if let marked = self.ids.first(where: { $0.hasPrefix("#") }), self.areIdentifiers,
            self.ids.contains(where: { !$0.hasPrefix("#") }), !isJSON
        {
            throw SheetProblem(.idOrComment(marked.prefix(40)))
        }
        guard !self.ids.isEmpty else { throw SheetProblem(self.origin.warnings.first ?? .noIDs) }
    }

    /// The refusal of a table in which no column is clearly that of the IDs.
    private static func problem(ofColumnsIn header: SheetRow) -> SheetProblem {
        guard !header.cells.contains(where: \.isDatum) else { return SheetProblem(.noHeadings) }
        let names = Self.filled(header).prefix(12).map { "'\($0.prefix(40))'" }
        return SheetProblem(.whichColumn(names.joined(separator: ", ")))
    }

    /// A list from a query or a program, such as `('ana', 'luis')`, without its brackets.
    private static func withoutBrackets(_ text: [UInt8]) -> [UInt8] {
        guard let first = text.firstIndex(where: { $0 > 0x20 }),
            let last = text.lastIndex(where: { $0 > 0x20 }),
            ["()", "[]"].contains(where: { $0.utf8.elementsEqual([text[first], text[last]]) }),
            !text[(first + 1)..<last].contains(text[first])
        else { return text }
        return Array(text[..<first] + text[(first + 1)..<last])
    }

    private mutating func read(_ document: Value, of attribute: String) throws(SheetProblem) {
        if case .string(let key) = document["key"], let included = document["included"].arrayItems {
            if case .string(let name) = document["attribute"] { self.heading = name }
            let fields = [self.heading, attribute].map { $0.isEmpty ? Flag.targetingKeyName : $0 }
            guard fields[0] == fields[1] else {
                throw SheetProblem(.segmentOfAttribute(key.prefix(64), fields[0].prefix(64)))
            }
            let excluded = Set(document["excluded"].arrayItems ?? [])
            return try self.read(.array(included.filter { !excluded.contains($0) }), of: attribute)
        }
        let isWrapped = document.fields.count == 1
        guard let items = (isWrapped ? document["ids"] : document).arrayItems else {
            throw SheetProblem(.idsAsJSON)
        }
        for item in items {
            switch item {
            case .string(let id): self.ids.append(id)
            case .number(let number) where abs(number) < 1e15 && Int64(exactly: number) != nil:
                self.ids.append(String(Int64(number)))
            default: throw SheetProblem(.idsAsJSON)
            }
        }
    }

    /// Reads a column; the first row is the header.
    private mutating func readColumn(
        _ column: Int,
        of rows: ArraySlice<SheetRow>
    ) throws(SheetProblem) {
        self.heading = rows.first?.cells[column] ?? ""
        let header = rows.first?.cells ?? []
        // R numbers its rows in a column without a heading.
        if rows.count > 1, self.origin.sheet == nil,
            zip(rows.dropFirst(), 1...).allSatisfy({
                $0.cells.count == header.count + 1 && Int($0.cells[0]) == $1 && $0.cells.last != ""
            })
        {
            throw SheetProblem(.rowsAreNumbered)
        }
        // Exports that were joined repeat their header.
        for index in rows.indices.dropFirst() where rows[index].cells != header {
            let row = rows[index]
            guard !row.isComment else {
                self.doubt = self.doubt ?? SheetProblem(.rowOrComment, row: row.number)
                continue
            }
            if row.cells.dropFirst(column).first != self.heading, row.cells.contains(self.heading),
                Self.endsInID(self.heading) || Set(row.cells).isSuperset(of: header)
            {
                throw SheetProblem(.columnsChange, row: row.number)
            }
            if row.number > rows[index - 1].number + 1, Self.filled(row).count == 1,
                index > rows.startIndex + 1,
                let next = rows[(index + 1)...].first
            {
                let problem = SheetProblem(
                    .sectionTitle(Self.filled(row)[0].prefix(40)),
                    row: row.number
                )
                guard next.cells != header else { throw problem }
                if [rows[index - 1], next].allSatisfy({ Self.filled($0).count > 1 }) {
                    self.doubt = self.doubt ?? problem
                }
            }
            // An unquoted separator in a name moves the later cells.
            if column > 0, self.origin.sheet == nil,
                row.cells.dropFirst(header.count).contains(where: { !$0.isEmpty })
            {
                throw SheetProblem(.moreCellsThanHeadings, row: row.number)
            }
            // The number of the rows above can be where their IDs are.
            if let count = row.cells.dropFirst(column).first.flatMap({ Int($0) }),
                count <= self.ids.count,
                let label = row.cells.first(where: CompanyRowReader.isTotal)
            {
                throw SheetProblem(.rowIsTotal(label), row: row.number)
            }
            let cell = row.cells.dropFirst(column).prefix(1)
            if let label = cell.first(where: CompanyRowReader.isTotal),
                row.endsTable(before: rows[(index + 1)...].first)
            {
                throw SheetProblem(.rowIsTotal(label), row: row.number)
            }
            let count = self.ids.count
            try self.add(cell, of: row)
            if self.ids.count == count, row.cells.count > 1 { self.emptyRows.append(row.number) }
        }
        if let last = self.ids.last, CompanyRowReader.isTotal(last) {
            throw SheetProblem(.rowIsTotal(last), row: rows.last?.number)
        }
    }

    /// Reads one column or one row without a known heading.
    private mutating func readAll(_ rows: [SheetRow], startsWithHeader: Bool) throws(SheetProblem) {
        let count = Self.titles(of: rows)
        guard count != nil || rows.count == 1 && !startsWithHeader else {
            let widest = rows.prefix(SheetLimits.headerRowsMax).max {
                Self.filled($0).count < Self.filled($1).count
            }
            throw Self.problem(ofColumnsIn: widest ?? SheetRow(number: 1, cells: []))
        }
        let cells = count == nil ? [] : rows.map { Self.filled($0)[0] }
        var titles = count ?? 0
        // Words above IDs without any blank are their heading.
        if self.takesNames || titles > 3 || rows.count <= 2 * titles
            || cells.dropFirst(titles).contains(where: { $0.contains(" ") })
        {
            titles = 0
        }
        if cells.count > titles + 1,
            Self.endsInID(cells[titles]) && !Self.endsInID(cells[titles + 1])
                || Self.namesCompanies(cells[titles])
                || cells[titles].first?.isUppercase == true
                    && Self.rank(of: cells[titles], among: Self.otherHeadings) != nil
        {
            titles += 1
        }
        // pandas writes `0` above a column without a name.
        if cells.count > 1, cells[0] == "0", !cells.dropFirst().contains(where: { Int($0) != nil })
        {
            titles = 1
        }
        if startsWithHeader, !cells.isEmpty { titles = 1 }
        if titles > 0 { self.heading = cells[titles - 1] }
        for row in rows.dropFirst(titles) { try self.add(row.cells[...], of: row) }
        // One word above numbers, addresses or long codes can be their heading.
        if titles == 0, cells.count > 3, !self.takesNames,
            cells[0].allSatisfy({ $0.isLetter || $0 == "_" }),
            cells.dropFirst().allSatisfy(\.isDatum)
        {
            self.doubt =
                self.doubt ?? SheetProblem(.unlikeID(cells[0].prefix(40)), row: rows[0].number)
        }
    }

    private mutating func add(_ cells: ArraySlice<String>, of row: SheetRow) throws(SheetProblem) {
        for cell in cells where !cell.isEmpty && !SheetValue.isNull(cell) {
            do throws(SheetProblem) {
                let id = try SheetValue.id(cell, isExact: !self.areIdentifiers)
                self.ids.append(id)
                guard self.doubt == nil,
                    SheetValue.isUnlikeID(id, allowsWords: self.takesNames || !self.areIdentifiers)
                else { continue }
                self.doubt = SheetProblem(.unlikeID(id.prefix(40)), row: row.number)
            } catch {
                throw error.at(row: row.number)
            }
        }
    }
}

extension String {
    /// Whether it is the first line of a database client that prints each field on its own.
    fileprivate var isOfRecord: Bool {
        self.hasPrefix("-[ RECORD") || self.hasPrefix("*****")
            || self.split(separator: " ").dropFirst().first == "="
    }
}
