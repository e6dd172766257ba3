/// A part of a program, whose targets are relative to their instructions so that it can be copied.
struct Fragment {
    private var code: [PatternProgram.Instruction] = []

    init() {}

    init(_ instruction: PatternProgram.Instruction) { self.code = [instruction] }

    var count: Int { self.code.count }

    /// The instructions with absolute targets, and `match` at the end.
    var linked: [PatternProgram.Instruction] {
        zip(Int16(0)..., self.code + [.match]).map { counter, instruction in
            switch instruction {
            case .split(let one, let other): .split(counter + one, counter + other)
            case .jump(let target): .jump(counter + target)
            case .consume, .require, .match: instruction
            }
        }
    }

    /// Any one of `branches`, of which there is at least one.
    init(anyOf branches: [Fragment]) throws(Unportable) {
        let total = branches.reduce(-2) { $0 + $1.count + 2 }
        try Self.check(total)
        for branch in branches.dropLast() {
            self.code.append(.split(1, Int16(branch.count + 2)))
            self.code += branch.code
            self.code.append(.jump(Int16(total - self.count)))
        }
        self.code += branches.last?.code ?? []
    }

    mutating func append(_ next: Fragment) throws(Unportable) {
        try Self.check(self.count + next.count)
        self.code += next.code
    }

    /// The fragment from `least` to `most` times, or without an upper bound if that is `nil`.
    func repeated(_ least: Int, _ most: Int?) throws(Unportable) -> Fragment {
        guard self.count > 0 else { return self }
        let rest = most.map { ($0 - least) * (self.count + 1) } ?? (least > 0 ? 1 : self.count + 2)
        let total = least * self.count + rest
        try Self.check(total)
        var result = Fragment()
        for _ in 0..<least { result.code += self.code }
        // `x*` is `(x+)?`, which visits one branch for each round.
        for _ in least..<(most ?? max(least, 1)) {
            result.code.append(.split(1, Int16(total - result.count)))
            result.code += self.code
        }
        if most == nil { result.code.append(.split(Int16(-self.count), 1)) }
        return result
    }

    /// Requires room for `match` behind so many instructions.
    private static func check(_ count: Int) throws(Unportable) {
        guard count < PatternLimits.instructionsMax else { throw .tooLarge }
    }
}
