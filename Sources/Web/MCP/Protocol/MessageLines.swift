/// Splits standard input into messages, one per line, in bounded memory.
package struct MessageLines {
    private var line: [UInt8] = []

    /// Starts at the beginning of a line.
    package init() {}

    /// Returns the lines that these bytes complete, except blank ones.
    ///
    /// A line over the limit is cut one byte after it, so that the server rejects it.
    package mutating func take(_ bytes: some Sequence<UInt8>) -> [[UInt8]] {
        var lines: [[UInt8]] = []
        for byte in bytes {
            if byte == 0x0A {
                if self.line.contains(where: { $0 > 0x20 }) { lines.append(self.line) }
                self.line = []
            } else if self.line.count <= AssistantLimits.messageBytesMax {
                self.line.append(byte)
            }
        }
        return lines
    }
}
