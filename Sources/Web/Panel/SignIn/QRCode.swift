internal import Markup

/// A QR code (ISO/IEC 18004) of up to 134 bytes: version 6, error correction L, mask 0.
struct QRCode {
    private static let size = 41
    private static let block = (data: 68, correction: 18)
    /// Level L and mask 0, with their BCH code.
    private static let format = 0b111_0111_1100_0100

    /// By row and column; `nil` until it is set.
    private var modules = [[Bool?]](repeating: [Bool?](repeating: nil, count: 41), count: 41)

    init(_ text: String) {
        self.drawPatterns()
        var rest: ArraySlice<Bool> = []
        for byte in Self.codewords(Array(text.utf8.prefix(134))) {
            for shift in (0..<8).reversed() { rest.append(byte >> shift & 1 == 1) }
        }
        // Pairs of columns from the right, up and down in turn, without the timing column.
        let columns = Array(stride(from: 40, to: 6, by: -2)) + [5, 3, 1]
        for (turn, right) in columns.enumerated() {
            for step in 0..<Self.size {
                let row = turn % 2 == 0 ? Self.size - 1 - step : step
                for column in [right, right - 1] where self.modules[row][column] == nil {
                    self.modules[row][column] =
                        (rest.popFirst() ?? false) != ((row + column) % 2 == 0)
                }
            }
        }
    }

    /// Black on white in both themes, as scanners expect.
    func svg(label: String) -> HTML {
        var path = ""
        for (row, modules) in self.modules.enumerated() {
            for (column, isDark) in modules.enumerated() where isDark == true {
                path += "M\(column + 4) \(row + 4)h1v1h-1z"
            }
        }
        return """
            <svg viewBox="0 0 49 49" role="img" aria-label="\(label)" shape-rendering="crispEdges">\
            <path fill="#fff" d="M0 0h49v49H0z"/><path fill="#000" d="\(path)"/></svg>
            """
    }

    private mutating func drawPatterns() {
        for index in 0..<Self.size {
            self.modules[6][index] = index % 2 == 0
            self.modules[index][6] = index % 2 == 0
        }
        // Three finder patterns with their separators, and the alignment pattern.
        for (row, column, radius) in [(3, 3, 4), (3, 37, 4), (37, 3, 4), (34, 34, 2)] {
            let light = radius == 4 ? [2, 4] : [1]
            for y in max(0, row - radius)...min(40, row + radius) {
                for x in max(0, column - radius)...min(40, column + radius) {
                    self.modules[y][x] = !light.contains(max(abs(y - row), abs(x - column)))
                }
            }
        }
        let rows = [0, 1, 2, 3, 4, 5, 7, 8, 34, 35, 36, 37, 38, 39, 40]
        let columns = [40, 39, 38, 37, 36, 35, 34, 33, 7, 5, 4, 3, 2, 1, 0]
        for bit in 0..<15 {
            let isDark = Self.format >> bit & 1 == 1
            self.modules[rows[bit]][8] = isDark
            self.modules[8][columns[bit]] = isDark
        }
        self.modules[33][8] = true
    }

    /// The bytes with mode, length and padding, in two interleaved blocks, and then their error correction.
    private static func codewords(_ bytes: [UInt8]) -> [UInt8] {
        // The mode has four bits, so everything after it is shifted by half a byte.
        let shifted: [UInt8] = [4, UInt8(bytes.count)] + bytes + [0]
        var data = zip(shifted, shifted.dropFirst()).map { high, low -> UInt8 in
            high << 4 | low >> 4
        }
        data += (0..<2 * self.block.data - data.count).map { $0 % 2 == 0 ? 0xEC : 0x11 }
        let blocks = [data[..<self.block.data], data[self.block.data...]].map {
            Array($0) + self.correction(of: $0)
        }
        return zip(blocks[0], blocks[1]).flatMap { [$0, $1] }
    }

    /// The Reed-Solomon remainder of a block.
    private static func correction(of data: ArraySlice<UInt8>) -> [UInt8] {
        var (generator, root): ([UInt8], UInt8) = ([1], 1)
        for _ in 0..<self.block.correction {
            generator = zip(generator + [0], [0] + generator).map { $0 ^ self.product($1, root) }
            root = self.product(root, 2)
        }
        var remainder = [UInt8](repeating: 0, count: self.block.correction)
        for byte in data {
            let factor = byte ^ remainder.removeFirst()
            remainder = zip(remainder + [0], generator.dropFirst()).map {
                $0 ^ self.product($1, factor)
            }
        }
        return remainder
    }

    /// Multiplies in GF(256) with the polynomial 0x11D.
    private static func product(_ one: UInt8, _ other: UInt8) -> UInt8 {
        var result: UInt8 = 0
        for bit in (0..<8).reversed() {
            result = result >= 0x80 ? result << 1 ^ 0x1D : result << 1
            if other >> bit & 1 == 1 { result ^= one }
        }
        return result
    }
}
