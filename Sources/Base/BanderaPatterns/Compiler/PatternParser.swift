/// Translates one pattern by recursive descent, with the meaning that pcre2pattern gives it.
///
/// Only whether a text matches is of interest, so groups do not capture, and lazy is the same as greedy.
struct PatternParser {
    /// The letters of `(?…)` that change the meaning of a pattern.
    struct Options {
        var ignoresCase = false
        var isMultiline = false
        var isDotAll = false
        var isExtended = false
    }

    private static let extendedSpace = CodePointSet(
        bounds: "\t\r  \u{85}\u{85}\u{200E}\u{200F}\u{2028}\u{2029}"
    )

    var reader: PatternReader
    private(set) var options: Options
    /// The instructions and ranges that it has produced, kept or not.
    private(set) var work = 0
    private var classes: [CodePointSet: Int16] = [:]
    /// Whether the reader is between `\Q` and `\E`.
    private var isQuoted = false

    init(_ source: String, ignoresCase: Bool) {
        self.reader = PatternReader(source)
        self.options = Options(ignoresCase: ignoresCase)
    }

    mutating func program() throws(Unportable) -> PatternProgram {
        let fragment = try self.alternatives(depth: 0)
        guard self.reader.peek() == nil else { throw .syntax(")") }
        let classes = self.classes.sorted { $0.value < $1.value }.map(\.key)
        guard classes.reduce(0, { $0 + $1.ranges.count }) <= PatternLimits.rangesMax else {
            throw .tooLarge
        }
        return PatternProgram(classes: classes, code: fragment.linked)
    }

    mutating func charge(_ work: Int) throws(Unportable) {
        self.work += work
        guard self.work <= PatternLimits.workMax else { throw .tooLarge }
    }

    /// Reads up to the end of the pattern, or up to a closing parenthesis.
    private mutating func alternatives(depth: Int) throws(Unportable) -> Fragment {
        var branches = [Fragment()]
        self.skipIgnored()
        while let next = self.reader.peek(), self.isQuoted || next != ")" {
            if !self.isQuoted, self.reader.skip("|") {
                branches.append(Fragment())
            } else {
                let atom = try self.atom(depth: depth)
                try branches[branches.count - 1].append(try self.quantified(atom))
            }
            try self.charge(2)
            self.skipIgnored()
        }
        return try Fragment(anyOf: branches)
    }

    /// Passes over comments, the marks of quoting, and the spaces of an extended pattern.
    private mutating func skipIgnored() {
        while let next = self.reader.peek() {
            if self.reader.skip("\\E") {
                self.isQuoted = false
            } else if self.isQuoted {
                return
            } else if self.reader.skip("\\Q") {
                self.isQuoted = true
            } else if self.reader.skip("(?#") {
                _ = self.reader.text(through: ")")
            } else if self.options.isExtended, next == "#" {
                _ = self.reader.text(through: "\n")
            } else if self.options.isExtended, Self.extendedSpace.contains(next.value) {
                self.reader.position += 1
            } else {
                return
            }
        }
    }

    private mutating func atom(depth: Int) throws(Unportable) -> Fragment {
        let start = self.reader.position
        if !self.isQuoted, try self.bounds() != nil { throw self.reader.unsupported(from: start) }
        guard let first = self.reader.next() else { return Fragment() }
        guard !self.isQuoted else { return try self.fragment(.literal(first.value)) }
        switch first {
        case "(": return try self.group(from: start, depth: depth + 1)
        case "[": return try self.fragment(.set(try self.bracketedSet(from: start)))
        case ".": return try self.fragment(.set(self.options.isDotAll ? .all : .notNewline))
        case "^": return Fragment(.require(self.options.isMultiline ? .lineStart : .textStart))
        case "$": return Fragment(.require(self.options.isMultiline ? .lineEnd : .textEnd))
        case "\\":
            if let assertion = self.assertion() { return Fragment(.require(assertion)) }
            return try self.fragment(try self.escape(from: start))
        default: return try self.fragment(.literal(first.value))
        }
    }

    private mutating func assertion() -> PatternProgram.Assertion? {
        let assertion: PatternProgram.Assertion? =
            switch self.reader.peek() {
            case "A": .textStart
            case "z": .textEnd
            case "Z": .lastLineEnd
            case "b": .wordBoundary
            case "B": .notWordBoundary
            default: nil
            }
        if assertion != nil { self.reader.position += 1 }
        return assertion
    }

    private mutating func fragment(_ member: Member) throws(Unportable) -> Fragment {
        let set =
            switch member {
            case .literal(let point): CodePointSet(try self.ranges(point...point))
            case .set(let set): set
            }
        let index = self.classes[set] ?? Int16(self.classes.count)
        self.classes[set] = index
        return Fragment(.consume(index))
    }

    /// Reads a group or a change of options, after its opening parenthesis.
    private mutating func group(from start: Int, depth: Int) throws(Unportable) -> Fragment {
        guard depth <= PatternLimits.parenthesesDepthMax else { throw .tooLarge }
        let outer = self.options
        if self.reader.skip("*") { throw self.reader.unsupported(from: start) }
        if self.reader.skip("?") {
            if self.reader.skip(anyOf: ["=", "!", "*", "<=", "<!", "<*"]) {
                throw .lookAround(self.reader.text(from: start))
            } else if self.reader.skip(">") {
                throw .possessive(self.reader.text(from: start))
            } else if self.reader.skip("P=") {
                throw .backReference(self.reader.text(from: start))
            } else if self.reader.skip(anyOf: ["<", "P<"]) {
                _ = self.reader.text(through: ">")
            } else if self.reader.skip("'") {
                _ = self.reader.text(through: "'")
            } else if !self.reader.skip("|") {
                try self.readOptions(from: start)
                // Without a colon, they last until the end of the enclosing group.
                if self.reader.next() == ")" { return Fragment() }
            }
        }
        let fragment = try self.alternatives(depth: depth)
        guard self.reader.skip(")") else { throw .syntax("(") }
        self.options = outer
        return fragment
    }

    /// Reads letters up to a colon or a closing parenthesis.
    private mutating func readOptions(from start: Int) throws(Unportable) {
        if self.reader.skip("^") { self.options = Options() }
        var isOn = true
        while self.reader.peek() != ":", self.reader.peek() != ")" {
            if self.reader.skip("xx") { throw self.reader.unsupported(from: start) }
            switch self.reader.next() {
            case "-": isOn = false
            case "i": self.options.ignoresCase = isOn
            case "m": self.options.isMultiline = isOn
            case "s": self.options.isDotAll = isOn
            case "x": self.options.isExtended = isOn
            // These only concern what groups capture.
            case "n", "J", "U": break
            default: throw self.reader.unsupported(from: start)
            }
        }
    }

    /// Applies the quantifier that follows an atom, if there is one.
    private mutating func quantified(_ atom: Fragment) throws(Unportable) -> Fragment {
        self.skipIgnored()
        let start = self.reader.position
        guard !self.isQuoted, let (least, most) = try self.bounds() else { return atom }
        self.skipIgnored()
        if !self.isQuoted, !self.reader.skip("?"), self.reader.skip("+") {
            throw .possessive(self.reader.text(from: start))
        }
        let repeated = try atom.repeated(least, most)
        try self.charge(repeated.count)
        return repeated
    }

    /// Reads a quantifier, if one is next.
    private mutating func bounds() throws(Unportable) -> (least: Int, most: Int?)? {
        if self.reader.skip("*") { return (0, nil) }
        if self.reader.skip("+") { return (1, nil) }
        if self.reader.skip("?") { return (0, 1) }
        let start = self.reader.position
        guard self.reader.skip("{") else { return nil }
        let counts = self.reader.text {
            ("0"..."9").contains($0) || $0 == "," || $0 == " " || $0 == "\t"
        }
        guard counts.contains(where: \.isNumber), self.reader.skip("}") else {
            self.reader.position = start
            return nil
        }
        // `{,2}` and `{ 2}` are literals before PCRE2 10.43, and quantifiers since.
        let parts = counts.split(separator: ",", maxSplits: 1, omittingEmptySubsequences: false)
        guard let least = UInt16(parts[0]) else { throw self.reader.unsupported(from: start) }
        guard let last = parts.last, !last.isEmpty else { return (Int(least), nil) }
        guard let most = UInt16(last), least <= most else {
            throw self.reader.unsupported(from: start)
        }
        return (Int(least), Int(most))
    }
}
