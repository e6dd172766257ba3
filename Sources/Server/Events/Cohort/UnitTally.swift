internal import BanderaChecksum
internal import BanderaClientProtocol
internal import Experiments

/// The sums of the events that each unit has in each segment; texts appear as their hashes.
struct UnitTally: Sendable {
    struct Cell {
        let unit: Int64
        let segment: Int64
        /// Those of its member events.
        var variation: Int64 = 0
        var joined = CohortQuery.never
        /// The count and the thousandths of two outcomes.
        var totals = SIMD4<Int64>()

        mutating func add(_ other: Cell) {
            self.totals &+= other.totals
            guard other.joined != CohortQuery.never else { return }
            let agrees = self.joined == CohortQuery.never || self.variation == other.variation
            self.variation = agrees ? other.variation : UnitTally.mixed
            self.joined = min(self.joined, other.joined)
        }
    }

    /// The numbers of a cell in `LocalEventsResponse.tallies`.
    private static let width = 8
    static let mixed = Self.hash(UnitGroup.mixed)
    static let none = Self.hash("")

    private(set) var cells: [Cell] = []
    private(set) var labels = [Self.mixed: UnitGroup.mixed, Self.none: ""]
    private var index = HashIndex()

    static func hash(_ text: String) -> Int64 { Self.hash(text.utf8.span) }

    static func hash(_ text: Span<UInt8>) -> Int64 { Int64(bitPattern: XXH64.hash(text, seed: 0)) }

    /// Adds to a cell, and tells whether it may have brought a new label.
    @discardableResult
    mutating func add(_ cell: Cell) -> Bool {
        // Companies as units have the same hashes as companies as segments.
        let place = self.index.place(of: cell.unit &+ cell.segment &* 2)
        guard place < self.cells.count else {
            self.cells.append(cell)
            return true
        }
        let wasMember = self.cells[place].joined != CohortQuery.never
        self.cells[place].add(cell)
        return !wasMember
    }

    mutating func name(_ hash: Int64, _ text: @autoclosure () -> String) {
        if hash != Self.none, self.labels.index(forKey: hash) == nil { self.labels[hash] = text() }
    }

    /// Moves cells into a page; nothing can be added afterwards.
    mutating func fill(_ page: inout LocalEventsResponse) {
        var (numbers, named, room) = ([Int64](), HashIndex(), EventLimits.pageBytesMax)
        func name(_ hash: Int64) {
            guard named.place(of: hash) == page.labels.count else { return }
            page.labels.append(self.labels[hash] ?? "")
            room -= self.labels[hash]?.utf8.count ?? 0
        }
        while room > 0, let cell = self.cells.popLast() {
            name(cell.segment)
            name(cell.variation)
            let row = SIMD8(
                lowHalf: SIMD4(cell.unit, cell.segment, cell.variation, cell.joined),
                highHalf: cell.totals
            )
            for index in row.indices { numbers.append(row[index].littleEndian) }
            room -= 8 * Self.width
        }
        page.tallies = numbers.withUnsafeBytes(Array.init)
    }

    /// Adds the cells of a page, and returns the hashes of its labels.
    mutating func add(_ page: LocalEventsResponse) -> [Int64] {
        page.tallies.forEachRow(width: Self.width) {
            self.add(
                Cell(
                    unit: $0[0],
                    segment: $0[1],
                    variation: $0[2],
                    joined: $0[3],
                    totals: $0.highHalf
                )
            )
        }
        return page.labels.map { label in
            let hash = Self.hash(label)
            self.name(hash, label)
            return hash
        }
    }
}

extension [UInt8] {
    /// Visits rows of up to eight little-endian numbers.
    func forEachRow(width: Int, _ visit: (SIMD8<Int64>) -> Void) {
        self.withUnsafeBytes { bytes in
            var row = SIMD8<Int64>()
            for start in stride(from: 0, through: bytes.count - 8 * width, by: 8 * width) {
                for index in 0..<width {
                    row[index] = Int64(
                        littleEndian: bytes.loadUnaligned(
                            fromByteOffset: start + 8 * index,
                            as: Int64.self
                        )
                    )
                }
                visit(row)
            }
        }
    }
}
