/// Runs a program in linear time and without allocation.
///
/// This is Thompson's algorithm with one bit for each instruction. As in Shift-And, one operation
/// advances 64 threads over an ASCII character, so only branches and assertions are visited one by one.
final class Automaton: Sendable {
    /// A bit for each of `PatternLimits.instructionsMax` instructions.
    private typealias Threads = InlineArray<32, UInt64>

    private let program: PatternProgram
    /// The words of `Threads` that the program uses.
    private let words: Int
    /// For each ASCII character, the instructions that consume it.
    private let consumers: [UInt64]
    /// The instructions that consume nothing.
    private let controls: [UInt64]
    /// The ASCII characters at which a match can begin after the start of the text; `nil` if it cannot.
    private let firstCharacters: UInt128?

    init(_ program: PatternProgram) {
        let words = (program.code.count + 63) / 64
        let characters = program.classes.map(\.ascii)
        var consumers = [UInt64](repeating: 0, count: 128 * words)
        var controls = [UInt64](repeating: 0, count: words)
        for (counter, instruction) in program.code.enumerated() {
            let bit: UInt64 = 1 << (counter % 64)
            guard case .consume(let index) = instruction else {
                controls[counter / 64] |= bit
                continue
            }
            var rest = characters[Int(index)]
            while rest != 0 {
                consumers[rest.trailingZeroBitCount * words + counter / 64] |= bit
                rest &= rest - 1
            }
        }
        self.program = program
        self.words = words
        self.consumers = consumers
        self.controls = controls
        self.firstCharacters = Self.firstCharacters(of: program.code, characters)
    }

    /// Whether the program matches anywhere in `text`, which is valid UTF-8.
    func matches(_ text: Span<UInt8>) -> Bool {
        // The constant removes the loops over words for most programs.
        self.words == 1 ? self.matches(text, words: 1) : self.matches(text, words: self.words)
    }

    @inline(always) private func matches(_ text: Span<UInt8>, words: Int) -> Bool {
        var threads = Threads(repeating: 0)
        var visited = Threads(repeating: 0)
        var index = 0
        threads[0] = 1
        while !self.follow(&threads, &visited, words: words, at: index, in: text) {
            guard index < text.count else { return false }
            let point = Self.next(in: text, &index)
            var alive: UInt64 = 0
            var carry: UInt64 = self.firstCharacters == nil ? 0 : 1
            for word in 0..<words {
                let passed =
                    point < 128
                    ? threads[word] & self.consumers[Int(point) * words + word]
                    : self.consuming(point, threads[word], word: word)
                threads[word] = passed << 1 | carry
                carry = passed >> 63
                alive |= passed
            }
            guard alive == 0 else { continue }
            guard let first = self.firstCharacters else { return false }
            while index < text.count, text[index] < 128, first &>> UInt128(text[index]) & 1 == 0 {
                index += 1
            }
        }
        return true
    }

    /// Adds the threads that branches and assertions lead to; returns whether one reaches `match`.
    @inline(always) private func follow(
        _ threads: inout Threads,
        _ visited: inout Threads,
        words: Int,
        at index: Int,
        in text: Span<UInt8>
    ) -> Bool {
        for word in 0..<words { visited[word] = 0 }
        var word = 0
        func add(_ counter: Int) {
            threads[counter >> 6] |= 1 &<< UInt64(counter & 63)
            word = min(word, counter >> 6)
        }
        while word < words {
            let pending = threads[word] & self.controls[word] & ~visited[word]
            guard pending != 0 else {
                word += 1
                continue
            }
            visited[word] |= pending & (0 &- pending)
            let counter = word * 64 + pending.trailingZeroBitCount
            switch self.program.code[counter] {
            case .split(let one, let other):
                add(Int(one))
                add(Int(other))
            case .jump(let target): add(Int(target))
            case .require(let assertion):
                if assertion.holds(at: index, in: text) { add(counter + 1) }
            case .match: return true
            case .consume: break
            }
        }
        return false
    }

    /// The threads of one word that consume a code point.
    private func consuming(_ point: UInt32, _ threads: UInt64, word: Int) -> UInt64 {
        var passed: UInt64 = 0
        var rest = threads
        while rest != 0 {
            if case .consume(let index) = self.program.code[word * 64 + rest.trailingZeroBitCount],
                self.program.classes[Int(index)].contains(point)
            {
                passed |= rest & (0 &- rest)
            }
            rest &= rest - 1
        }
        return passed
    }

    /// Decodes the code point at `index`, and moves behind it.
    @inline(always) private static func next(in text: Span<UInt8>, _ index: inout Int) -> UInt32 {
        let first = text[index]
        index += 1
        guard first >= 0x80 else { return UInt32(first) }
        var point = UInt32(first & 0x7F >> (~first).leadingZeroBitCount)
        while index < text.count, text[index] & 0xC0 == 0x80 {
            point = point << 6 | UInt32(text[index] & 0x3F)
            index += 1
        }
        return point
    }

    private static func firstCharacters(
        of code: [PatternProgram.Instruction],
        _ classes: [UInt128]
    ) -> UInt128? {
        var characters: UInt128?
        var isVisited = [Bool](repeating: false, count: code.count)
        var pending = [0]
        while let counter = pending.popLast() {
            guard !isVisited[counter] else { continue }
            isVisited[counter] = true
            switch code[counter] {
            case .consume(let index): characters = (characters ?? 0) | classes[Int(index)]
            case .split(let one, let other): pending += [Int(one), Int(other)]
            case .jump(let target): pending.append(Int(target))
            case .require(let assertion): if assertion != .textStart { pending.append(counter + 1) }
            case .match: return UInt128.max
            }
        }
        return characters
    }
}
