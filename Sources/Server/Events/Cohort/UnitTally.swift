internal import BanderaChecksum
internal import BanderaClientProtocol
internal import BanderaWire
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
            self.join(other)
        }

        fileprivate mutating func join(_ other: Cell) {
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
        if self.cells.count + cells.count > self.cells.capacity {
            // Only the pages in use take memory.
            self.cells.reserveHugePages(for: 8 * (self.cells.count + cells.count))
        }
        // The factor is there because companies as units have the same hashes as companies as segments.
        let places = self.index.places(of: cells.map { $0.unit &+ $0.segment &* 2 })
        for (place, cell) in zip(places, cells) where place == self.cells.count {
            self.cells.append(Cell(unit: cell.unit, segment: cell.segment))
        }
        var all = self.cells.mutableSpan
        // No branch depends on the cells in this pass, so the processor waits for their cache misses together.
        for index in cells.indices { all[places[index]].totals &+= cells[index].totals }
        for index in cells.indices { all[places[index]].join(cells[index]) }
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
        // A number has up to ten bytes.
        var row = InlineArray<80, UInt8>(repeating: 0)
        while bytes.count < room, let cell = self.cells.popLast() {
            var count = 0
            func put(_ number: Int64) {
                Varint.write(UInt64(bitPattern: number)) {
                    row[count] = $0
                    count += 1
                }
            }
            put(cell.unit)
            put(position(cell.segment))
            put(position(cell.variation))
            put(cell.joined)
            for index in cell.totals.indices { put(cell.totals[index]) }
            row.span.extracting(first: count).withUnsafeBufferPointer {
                bytes.append(contentsOf: $0)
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
        var bytes = page.tallies.makeIterator()
        func next() -> Int64? { Varint.read { bytes.next() }.map(Int64.init(bitPattern:)) }
        func take() -> Int64 { next() ?? 0 }
        while let unit = next() {
            let (segment, variation, joined) = (Int(take()), Int(take()), take())
            let totals = SIMD4(take(), take(), take(), take())
            guard labels.indices.contains(segment), labels.indices.contains(variation) else {
                continue
            }
            cells.append(
                Cell(
                    unit: unit,
                    segment: labels[segment],
                    variation: labels[variation],
                    joined: joined,
                    totals: totals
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
