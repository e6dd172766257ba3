extension String {
    /// The text without control characters, shortened to `bytesMax` bytes of UTF-8.
    package func line(bytesMax: Int) -> String {
        if self.utf8.count <= bytesMax, self.utf8.allSatisfy({ (0x20..<0x7F).contains($0) }) {
            return self
        }
        let end = self.utf8.count > bytesMax ? "…" : ""
        var line = ""
        for scalar in self.unicodeScalars {
            guard line.utf8.count + scalar.utf8.count + end.utf8.count <= bytesMax else { break }
            line.unicodeScalars.append(scalar.properties.generalCategory == .control ? " " : scalar)
        }
        return line + end
    }
}
