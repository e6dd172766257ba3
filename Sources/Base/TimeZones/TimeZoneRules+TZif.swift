extension TimeZoneRules {
    /// Bytes of a file of the IANA database; the longest has 4 KiB.
    public static let fileBytesMax = 65_536

    /// Reads a compiled file of the IANA database (RFC 9636); `nil` when it is none.
    ///
    /// The first version of the format, whose times end in 2038, is passed over.
    public init?(name: String, tzif bytes: [UInt8]) {
        guard bytes.count <= Self.fileBytesMax, let old = Header(bytes, at: 0), old.version >= 0x32,
            let header = Header(bytes, at: Header.bytes + old.bodyBytes(timeBytes: 4))
        else { return nil }
        let end = header.body + header.bodyBytes(timeBytes: 8)
        guard header.types > 0, end < bytes.count else { return nil }

        let typeOfTime = header.body + header.times * 8
        let types = typeOfTime + header.times
        var changes: [Change] = []
        changes.reserveCapacity(header.times)
        for index in 0..<header.times {
            let type = Int(bytes[typeOfTime + index])
            guard type < header.types else { return nil }
            let time = Self.integer(bytes, at: header.body + index * 8, bytes: 8)
            guard time > changes.last?.time ?? .min else { return nil }
            changes.append(
                Change(time: time, offset: Self.integer(bytes, at: types + type * 6, bytes: 4))
            )
        }
        let footer = bytes[end...]
        guard footer.first == 0x0A, footer.count >= 2, footer.last == 0x0A else { return nil }
        let text = footer.dropFirst().dropLast()
        let rule = YearlyRule(parsing: text)
        guard text.isEmpty || rule != nil else { return nil }
        self.init(
            name: name,
            changes: changes,
            first: Self.integer(bytes, at: types, bytes: 4),
            rule: rule
        )
    }

    /// A signed number, greatest byte first.
    private static func integer(_ data: [UInt8], at start: Int, bytes: Int) -> Int64 {
        var number: Int64 = data[start] >= 0x80 ? -1 : 0
        for byte in data[start..<start + bytes] { number = number << 8 | Int64(byte) }
        return number
    }

    /// What a part of a file says of its length.
    private struct Header {
        static let bytes = 44

        let version: UInt8
        let body: Int
        let times: Int
        let types: Int
        /// Bytes of what is not read: abbreviations, leap seconds, and what kind of time a rule is of.
        private let otherBytes: (Int) -> Int

        init?(_ data: [UInt8], at start: Int) {
            guard start + Self.bytes <= data.count,
                data[start..<start + 4].elementsEqual("TZif".utf8)
            else { return nil }
            let counts = (0..<6).map { index in
                TimeZoneRules.integer(data, at: start + 20 + index * 4, bytes: 4)
            }
            guard counts.allSatisfy({ 0...Int64(TimeZoneRules.fileBytesMax) ~= $0 }) else {
                return nil
            }
            let sizes = counts.map(Int.init)
            self.version = data[start + 4]
            self.body = start + Self.bytes
            self.times = sizes[3]
            self.types = sizes[4]
            self.otherBytes = { sizes[0] + sizes[1] + sizes[2] * ($0 + 4) + sizes[5] }
        }

        func bodyBytes(timeBytes: Int) -> Int {
            self.times * (timeBytes + 1) + self.types * 6 + self.otherBytes(timeBytes)
        }
    }
}
