internal import Declarative
internal import Flags

/// What the steps of a plan do, in a few words.
struct ApplySummary {
    let steps: [ApplyStep]

    /// The counts, such as `create 2 plans, update 1 flag, archive 3 flags`.
    var text: String {
        var parts: [(name: String, count: Int)] = []
        for step in self.steps {
            let name = "\(step.action.rawValue) \(step.difference.kind)"
            if let index = parts.firstIndex(where: { $0.name == name }) {
                parts[index].count += 1
            } else {
                parts.append((name, 1))
            }
        }
        return parts.map { name, count in
            let words = name.split(separator: " ", maxSplits: 1)
            let kind = count == 1 ? String(words[1]) : Self.plural(words[1])
            return "\(words[0]) \(count) \(kind)"
        }.joined(separator: ", ")
    }

    /// The names of the objects, a line each, of which at most `countMax`.
    func names(countMax: Int) -> String {
        let lines = self.steps.prefix(countMax).map { "  \($0.fullName)" }
        let rest = self.steps.count - lines.count
        return (lines + (rest > 0 ? ["  and \(rest) more"] : [])).joined(separator: "\n")
    }

    private static func plural(_ kind: Substring) -> String {
        kind.hasSuffix("y") ? "\(kind.dropLast())ies" : "\(kind)s"
    }
}
