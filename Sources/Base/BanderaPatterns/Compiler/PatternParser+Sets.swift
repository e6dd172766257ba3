/// Escapes and bracketed classes.
extension PatternParser {
    /// A part of a pattern that consumes one code point.
    enum Member {
        case literal(UInt32)
        /// A set that is the same when case is ignored.
        case set(CodePointSet)
    }

    private static let controls: [Unicode.Scalar: UInt32] = [
        "a": 7, "b": 8, "t": 9, "n": 10, "f": 12, "r": 13, "e": 27,
    ]

    /// The ranges that a literal range stands for.
    mutating func ranges(_ range: ClosedRange<UInt32>) throws(Unportable) -> [ClosedRange<UInt32>] {
        let others = self.options.ignoresCase ? LetterCase.otherCases(of: range) : []
        try self.charge(1 + others.count)
        return [range] + others.filter { !range.contains($0) }.map { $0...$0 }
    }

    /// Reads what follows a backslash, other than an assertion.
    mutating func escape(from start: Int) throws(Unportable) -> Member {
        guard let letter = self.reader.next() else { throw .syntax("\\") }
        if let point = Self.controls[letter] { return .literal(point) }
        if let set = CodePointSet.escapes[letter] { return try self.member(set) }
        var point: UInt32?
        switch letter {
        case "p", "P": return try self.category(from: start, isNegated: letter == "P")
        case "N" where self.reader.peek() != "{": return .set(.notNewline)
        case "0": point = self.reader.number(radix: 8, digitsMax: 2) ?? 0
        case "x" where self.reader.peek() != "{":
            point = self.reader.number(radix: 16, digitsMax: 2)
        case "x", "o":
            guard self.reader.skip("{") else { break }
            point = self.reader.number(radix: letter == "x" ? 16 : 8, digitsMax: 8)
            if !self.reader.skip("}") { point = nil }
        case "c":
            guard let control = self.reader.next(), control.isASCII else { break }
            point = (("a"..."z").contains(control) ? control.value - 32 : control.value) ^ 64
        case "1"..."9", "g", "k": throw .backReference(self.reader.text(from: start))
        case "A"..."Z", "a"..."z": break
        default: point = letter.value
        }
        guard let point, point <= CodePointSet.last else {
            throw self.reader.unsupported(from: start)
        }
        return .literal(point)
    }

    /// Reads a class, after its opening bracket.
    mutating func bracketedSet(from start: Int) throws(Unportable) -> CodePointSet {
        let isNegated = self.reader.skip("^")
        var ranges: [ClosedRange<UInt32>] = []
        var sets: [String] = []
        // A closing bracket that comes first is a literal.
        repeat {
            let memberStart = self.reader.position
            let first = try self.classMember()
            let isRange = self.reader.peek(1) != "]" && self.reader.skip("-")
            switch (first, isRange ? try self.classMember() : first) {
            case (.literal(let low), .literal(let high)) where low <= high:
                ranges += try self.ranges(low...high)
            case (.set(let set), _) where !isRange:
                ranges += set.ranges
                sets.append(self.reader.text(from: memberStart))
            default: throw self.reader.unsupported(from: start)
            }
        } while !self.reader.skip("]")
        guard !Self.dependsOnVersion(sets) else { throw self.reader.unsupported(from: start) }
        return isNegated ? CodePointSet(ranges).inverted : CodePointSet(ranges)
    }

    /// Whether a class has a negated ASCII set beside a POSIX class or a category, as in `[\D[:alpha:]]`.
    ///
    /// PCRE2 10.42 gets such a class wrong above U+00FF, and stored patterns keep their answers.
    private static func dependsOnVersion(_ sets: [String]) -> Bool {
        let isNegated = { (set: String) in
            ["\\D", "\\S", "\\W", "[:^"].contains(where: set.hasPrefix)
        }
        guard let negated = sets.firstIndex(where: isNegated) else { return false }
        return sets.indices.contains { index in
            index != negated && ["[:", "\\p", "\\P"].contains(where: sets[index].hasPrefix)
        }
    }

    private mutating func classMember() throws(Unportable) -> Member {
        let start = self.reader.position
        guard let first = self.reader.next() else { throw .syntax("[") }
        if first == "\\" { return try self.escape(from: start) }
        guard first == "[", self.reader.skip(anyOf: [":", ".", "="]) else {
            return .literal(first.value)
        }
        let isPOSIX = self.reader.peek(-1) == ":"
        let isNegated = self.reader.skip("^")
        var name = self.reader.text { ("a"..."z").contains($0) }
        if self.options.ignoresCase, name == "lower" || name == "upper" { name = "alpha" }
        guard isPOSIX, let set = CodePointSet.posix[name], self.reader.skip(":]") else {
            throw self.reader.unsupported(from: start)
        }
        return try self.member(isNegated ? set.inverted : set)
    }

    /// Reads the name that follows `\p` or `\P`.
    private mutating func category(from start: Int, isNegated: Bool) throws(Unportable) -> Member {
        let isBraced = self.reader.skip("{")
        let isInverted = (isBraced && self.reader.skip("^")) != isNegated
        let name =
            isBraced ? self.reader.text(through: "}") : self.reader.next().map(String.init) ?? ""
        // Since PCRE2 10.45, ignoring case changes the categories of letters with a case.
        guard let set = GeneralCategories.sets[name],
            !self.options.ignoresCase || !GeneralCategories.cased.contains(name)
        else { throw self.reader.unsupported(from: start) }
        return try self.member(isInverted ? set.inverted : set)
    }

    private mutating func member(_ set: CodePointSet) throws(Unportable) -> Member {
        try self.charge(set.ranges.count)
        return .set(set)
    }
}

extension CodePointSet {
    static let notNewline = CodePointSet(bounds: "\n\n").inverted

    /// The classes such as `[:alpha:]`, which have only ASCII characters.
    fileprivate static let posix = [
        "alnum": "09AZaz", "alpha": "AZaz", "ascii": "\0\u{7F}", "blank": "\t\t  ",
        "cntrl": "\0\u{1F}\u{7F}\u{7F}", "digit": "09", "graph": "!~", "lower": "az", "print": " ~",
        "punct": "!/:@[`{~", "space": "\t\r  ", "upper": "AZ", "word": "09AZ__az",
        "xdigit": "09AFaf",
    ].mapValues { CodePointSet(bounds: $0) }

    /// The escapes such as `\d`, and their negations such as `\D`.
    fileprivate static let escapes: [Unicode.Scalar: CodePointSet] = {
        let blanks =
            "\t\t  \u{A0}\u{A0}\u{1680}\u{1680}\u{180E}\u{180E}\u{2000}\u{200A}"
            + "\u{202F}\u{202F}\u{205F}\u{205F}\u{3000}\u{3000}"
        let rows: [(Unicode.Scalar, Unicode.Scalar, String)] = [
            ("d", "D", "09"), ("w", "W", "09AZ__az"), ("s", "S", "\t\r  "), ("h", "H", blanks),
            ("v", "V", "\n\r\u{85}\u{85}\u{2028}\u{2029}"),
        ]
        var sets: [Unicode.Scalar: CodePointSet] = [:]
        for (letter, negation, bounds) in rows {
            sets[letter] = CodePointSet(bounds: bounds)
            sets[negation] = sets[letter]?.inverted
        }
        return sets
    }()
}
