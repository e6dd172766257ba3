internal import Flags

/// Finds flag keys in files, in one pass whose cost does not depend on the number of keys.
///
/// The text is split into words of the characters that keys may have. A key matches a whole word, or
/// whole parts between the dots of a word, as in `flags.new_checkout`. The longest key wins. The constants
/// of `flag types` match like their keys, and the file that declares them does not count.
struct KeyScanner {
    /// Longer words are encoded data.
    private static let wordBytesMax = 4096
    /// A file is binary if it has a NUL character in this many bytes, as in git.
    private static let probeBytes = 8000
    private static let dot = UInt8(ascii: ".")
    private static let isKeyCharacter = (UInt8(0)..<128).map { byte in
        (try? FlagKey(String(Unicode.Scalar(byte))).validate()) != nil
    }

    /// The languages of the files of constants that were seen so far.
    private(set) var languages: Set<SourceLanguage> = []
    private var matches: [KeyMatches]
    /// The indexes in `matches` of the flags that a key or a constant can stand for.
    private var indexes: [ArraySlice<UInt8>: [Int]] = [:]
    /// The part before each dot of each key.
    private var prefixes: Set<ArraySlice<UInt8>> = []
    private var word: [UInt8] = []
    /// Whether the word begins with the letter of an escape, such as `\n`.
    private var beginsWithEscape = false
    private var foundInLine: Set<Int> = []
    private var location = CodeLocation(path: "", line: 1)

    init(keys: [FlagKey], constantsIn languages: Set<SourceLanguage> = []) {
        self.matches = Set(keys).sorted().map { KeyMatches(key: $0, count: 0) }
        for (index, entry) in self.matches.enumerated() {
            let bytes = Array(entry.key.rawValue.utf8)
            let names = languages.flatMap {
                [$0.name(of: entry.key), $0.distinctName(of: entry.key)]
            }
            for name in [bytes] + names.map({ Array($0.utf8) }) {
                self.indexes[name[...], default: []].append(index)
            }
            for end in bytes.indices where bytes[end] == Self.dot {
                self.prefixes.insert(bytes[..<end])
            }
        }
    }

    /// The keys that were found so far, sorted.
    var found: [KeyMatches] { self.matches.filter { $0.count > 0 } }

    /// Scans one file, and returns `false` if it is binary.
    ///
    /// - Parameter read: returns the next bytes, and none at the end of the file.
    mutating func scan(_ path: String, read: () throws -> [UInt8]) rethrows -> Bool {
        var bytes: [UInt8] = []
        while bytes.count < Self.probeBytes, case let more = try read(), !more.isEmpty {
            bytes += more
        }
        let high = SavedText.utf16Layout(bytes)?.high
        let probe = Self.narrowed(Array(bytes.prefix(Self.probeBytes)), high: high)
        guard !probe.contains(0) else { return false }
        let firstLine = probe.prefix { $0 != 0x0A && $0 != 0x0D }
        if let language = SourceLanguage(firstLine: String(decoding: firstLine, as: UTF8.self)) {
            self.languages.insert(language)
            return true
        }
        self.location = CodeLocation(path: path, line: 1)
        var previous: UInt8 = 0
        while true {
            for byte in Self.narrowed(bytes, high: high) {
                self.take(byte, after: previous)
                previous = byte
            }
            let more = try read()
            if more.isEmpty { break }
            // Half of a UTF-16 code unit may be left over.
            bytes = high == nil ? more : Array(bytes.suffix(bytes.count % 2)) + more
        }
        self.endWord()
        self.foundInLine = []
        return true
    }

    /// One byte for each UTF-16 code unit: keys are ASCII, so other characters need no decoding.
    private static func narrowed(_ bytes: [UInt8], high: Int?) -> [UInt8] {
        guard let high else { return bytes }
        return stride(from: 0, to: bytes.count - 1, by: 2).map { index in
            bytes[index + high] == 0 ? bytes[index + 1 - high] : 0xFF
        }
    }

    private mutating func take(_ byte: UInt8, after previous: UInt8) {
        if byte < 128, Self.isKeyCharacter[Int(byte)] {
            if self.word.isEmpty {
                self.beginsWithEscape = previous == UInt8(ascii: "\\") && "nrt".utf8.contains(byte)
            }
            if self.word.count <= Self.wordBytesMax { self.word.append(byte) }
            return
        }
        if !self.word.isEmpty { self.endWord() }
        let (lineFeed, carriageReturn): (UInt8, UInt8) = (0x0A, 0x0D)
        guard byte == carriageReturn || (byte == lineFeed && previous != carriageReturn) else {
            return
        }
        if self.location.line < .max { self.location.line += 1 }
        self.foundInLine = []
    }

    /// Also matches without the syntax around a key, as in `key->value`, `<!--key-->` and `"\nkey"`.
    private mutating func endWord() {
        self.matchWord()
        let hyphen = UInt8(ascii: "-")
        if self.beginsWithEscape || self.word.first == hyphen || self.word.last == hyphen {
            let start = self.word.dropFirst(self.beginsWithEscape ? 1 : 0).drop { $0 == hyphen }
            self.word = Array(start)
            while self.word.last == hyphen { self.word.removeLast() }
            self.matchWord()
        }
        self.word.removeAll(keepingCapacity: true)
    }

    private mutating func matchWord() {
        var start = 0
        while start < self.word.count, self.word.count <= Self.wordBytesMax {
            let (indexes, end) = self.longestKey(at: start)
            for index in indexes ?? [] { self.record(index) }
            start = end + 1
        }
    }

    /// The longest key that starts at a part of the word, and its end; without a key, the part's end.
    private func longestKey(at start: Int) -> (indexes: [Int]?, end: Int) {
        var end = self.endOfPart(at: start)
        var longest = (indexes: self.indexes[self.word[start..<end]], end: end)
        while end < self.word.count, self.prefixes.contains(self.word[start..<end]) {
            end = self.endOfPart(at: end + 1)
            if let indexes = self.indexes[self.word[start..<end]] { longest = (indexes, end) }
        }
        return longest
    }

    private func endOfPart(at start: Int) -> Int {
        self.word[start...].firstIndex(of: Self.dot) ?? self.word.count
    }

    private mutating func record(_ index: Int) {
        guard self.foundInLine.insert(index).inserted else { return }
        if self.matches[index].count < .max { self.matches[index].count += 1 }
        if self.matches[index].locations.count < CodeScanLimits.locationsMax {
            self.matches[index].locations.append(self.location)
        }
    }
}
