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
    private var index = HashIndex()
    private var labels: [String] = []
    private var labelIndex = HashIndex()

    static func hash(_ text: String) -> Int64 { Self.hash(text.utf8.span) }

    static func hash(_ text: Span<UInt8>) -> Int64 { Int64(bitPattern: XXH64.hash(text, seed: 0)) }

    /// Adds to cells.
    mutating func add(_ cells: [Cell]) {
        // In short loops, the processor waits for several cache misses at once.
        // The factor is there because companies as units have the same hashes as companies as segments.
        let places = cells.map { self.index.place(of: $0.unit &+ $0.segment &* 2) }
        for (place, cell) in zip(places, cells) {
            if place < self.cells.count {
                self.cells[place].add(cell)
            } else {
                self.cells.append(cell)
            }
        }
    }

    /// The hash of a text, which it remembers.
    mutating func label(_ text: UnsafeBufferPointer<UInt8>) -> Int64 {
        let hash = Self.hash(text.span)
        if self.labelIndex.place(of: hash) == self.labels.count {
            self.labels.append(String(decoding: text, as: UTF8.self))
        }
        return hash
    }

    func text(of hash: Int64) -> String {
        self.labelIndex[hash].map { self.labels[$0] } ?? (hash == Self.mixed ? UnitGroup.mixed : "")
    }

    /// Moves cells into a page; nothing can be added afterwards.
    mutating func fill(_ page: inout LocalEventsResponse) {
        var (numbers, named, room) = ([Int64](), HashIndex(), EventLimits.pageBytesMax)
        numbers.reserveCapacity(min(room / 8, Self.width * self.cells.count))
        func name(_ hash: Int64) {
            guard named.place(of: hash) == page.labels.count else { return }
            page.labels.append(self.text(of: hash))
            room -= self.text(of: hash).utf8.count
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
        var cells: [Cell] = []
        cells.reserveCapacity(page.tallies.count / (8 * Self.width))
        page.tallies.forEachRow(width: Self.width) {
            cells.append(
                Cell(
                    unit: $0[0],
                    segment: $0[1],
                    variation: $0[2],
                    joined: $0[3],
                    totals: $0.highHalf
                )
            )
        }
        self.add(cells)
        return page.labels.map { text in Array(text.utf8).withUnsafeBufferPointer { self.label($0) }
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
