internal import Advice
internal import Flags

/// The text of a rule: whatever is read must be written as a text that is read as the same rule.
enum RuleFuzz {
    static func run(_ input: [UInt8]) {
        guard let rule = try? Rule(text: String(decoding: input, as: UTF8.self)) else { return }
        precondition((try? Rule(text: rule.text)) == rule, "a rule changes when it is written")
    }
}
