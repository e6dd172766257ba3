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

    /// What a label costs beside its text, so that a page stays below its limit of labels.
    private static let labelBytes = 16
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

        // The factor is there because companies as units have the same hashes as companies as segments.
        let places = self.index.places(of: cells.map { $0.unit &+ $0.segment &* 2 })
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
        var (bytes, named, room) = ([UInt8](), HashIndex(), EventLimits.pageBytesMax)
        func position(_ hash: Int64) -> Int64 {
            let place = named.place(of: hash)
            if place == page.labels.count {
                page.labels.append(self.text(of: hash))
                room -= Self.labelBytes + page.labels[place].utf8.count
            }
            return Int64(place)
        }
        while bytes.count < room, let cell = self.cells.popLast() {
            let row = SIMD8(
                lowHalf: SIMD4(
                    cell.unit,
                    position(cell.segment),
                    position(cell.variation),
                    cell.joined
                ),
                highHalf: cell.totals
            )
            for index in row.indices {
                var rest = UInt64(bitPattern: row[index])
                while rest >= 0x80 {
                    bytes.append(UInt8(truncatingIfNeeded: rest) | 0x80)
                    rest >>= 7
                }
                bytes.append(UInt8(rest))
            }
        }
        page.tallies = bytes
    }

    /// Adds the cells of a page, and returns the hashes of its labels.
    mutating func add(_ page: LocalEventsResponse) -> [Int64] {
        let labels = page.labels.map { text in
            Array(text.utf8).withUnsafeBufferPointer { self.label($0) }
        }
        var cells: [Cell] = []
        var (row, column, number, shift) = (SIMD8<Int64>(), 0, Int64(0), Int64(0))
        for byte in page.tallies {
            number |= Int64(byte & 0x7F) &<< shift
            shift &+= 7
            guard byte < 0x80 else { continue }
            row[column] = number
            (column, number, shift) = ((column + 1) % row.scalarCount, 0, 0)
            guard column == 0, labels.indices.contains(Int(row[1])),
                labels.indices.contains(Int(row[2]))
            else { continue }
            cells.append(
                Cell(
                    unit: row[0],
                    segment: labels[Int(row[1])],
                    variation: labels[Int(row[2])],
                    joined: row[3],
                    totals: row.highHalf
                )
            )
            guard cells.count == HashIndex.batchSize else { continue }
            self.add(cells)
            cells.removeAll(keepingCapacity: true)
        }
        self.add(cells)
        return labels
    }
}
