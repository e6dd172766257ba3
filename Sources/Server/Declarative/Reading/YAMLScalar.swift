internal import Flags

/// What a scalar stands for in the core schema of YAML 1.2.
///
/// Numbers that would be stored as another text or another number than it looks like are refused.
enum YAMLScalar {
    private static let prefix = "tag:yaml.org,2002:"

    /// The meaning of a scalar; its tag is empty when the text alone decides.
    static func content(_ text: String, tag: String) -> FileNode.Content {
        switch tag {
        case "": return self.plain(text) ?? .scalar(.string(text))
        case "!", self.prefix + "str": return .scalar(.string(text))
        default: break
        }
        let expected: (Value) -> Bool
        switch tag {
        case self.prefix + "null": expected = { $0 == .null }
        case self.prefix + "bool": expected = { $0.kind == .bool }
        case self.prefix + "int", self.prefix + "float": expected = { $0.kind == .number }
        default: return .invalid(self.refusal(of: tag, for: "") ?? "")
        }
        guard let content = self.plain(text) else {
            return .invalid("'\(text)' is not what its tag \(self.short(tag)) says")
        }
        if case .scalar(let value) = content, !expected(value) {
            return .invalid("'\(text)' is not what its tag \(self.short(tag)) says")
        }
        return content
    }

    /// Why a tag is refused; `nil` for none, and for the one that is called `name`.
    static func refusal(of tag: String, for name: String) -> String? {
        guard !["", "!", self.prefix + name].contains(tag) else { return nil }
        return "the tag \(self.short(tag)) is not supported: only !!str, !!int, !!float, !!bool, "
            + "!!null, !!seq and !!map are"
    }

    private static func short(_ tag: String) -> String {
        tag.hasPrefix(self.prefix) ? "!!\(tag.dropFirst(self.prefix.count))" : tag
    }

    /// `nil` for a string.
    private static func plain(_ text: String) -> FileNode.Content? {
        switch text {
        case "", "~", "null", "Null", "NULL": return .scalar(.null)
        case "true", "True", "TRUE": return .scalar(.bool(true))
        case "false", "False", "FALSE": return .scalar(.bool(false))
        default: break
        }
        if text.hasPrefix("0x") { return self.whole(text, digits: text.dropFirst(2), radix: 16) }
        if text.hasPrefix("0o") { return self.whole(text, digits: text.dropFirst(2), radix: 8) }
        let unsigned = text.first == "-" || text.first == "+" ? text.dropFirst() : text[...]
        if [".inf", ".Inf", ".INF"].contains(unsigned) || [".nan", ".NaN", ".NAN"].contains(text) {
            return .invalid("\(text) is not a finite number: for the string, write \"\(text)\"")
        }
        return self.isDecimal(unsigned) ? self.decimal(text, unsigned) : nil
    }

    private static func whole(
        _ text: String,
        digits: Substring,
        radix: Int
    ) -> FileNode.Content? {
        guard !digits.isEmpty,
            digits.allSatisfy({ $0.isASCII && Int(String($0), radix: radix) != nil })
        else { return nil }
        guard let number = UInt64(digits, radix: radix), !Value.isRounded(String(number)) else {
            return .invalid(Value.roundingRefusal(of: text).english)
        }
        return .scalar(.number(Double(number)))
    }

    /// Whether a text is `[0-9]+(\.[0-9]*)?([eE][-+]?[0-9]+)?`, or begins with the point.
    private static func isDecimal(_ text: Substring) -> Bool {
        var rest = text.utf8[...]
        func digits() -> Int {
            let count = rest.prefix { (UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0) }.count
            rest = rest.dropFirst(count)
            return count
        }
        var count = digits()
        if rest.first == UInt8(ascii: ".") {
            rest = rest.dropFirst()
            count += digits()
        }
        guard count > 0 else { return false }
        if let mark = rest.first, mark | 0x20 == UInt8(ascii: "e") {
            rest = rest.dropFirst()
            if let sign = rest.first, "+-".utf8.contains(sign) { rest = rest.dropFirst() }
            guard digits() > 0 else { return false }
        }
        return rest.isEmpty
    }

    private static func decimal(_ text: String, _ unsigned: Substring) -> FileNode.Content {
        let next = unsigned.dropFirst().utf8.first
        if unsigned.first == "0", let next, (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(next) {
            return .invalid(
                "the number \(text) would lose the 0 at its beginning: for a string such as a "
                    + "postal code, write \"\(text)\"; for the number, leave out the 0"
            )
        }
        guard let number = Double(text), number.isFinite else {
            return .invalid("the number \(text) is too great: for the string, write \"\(text)\"")
        }
        guard !Value.isRounded(text) else {
            return .invalid(Value.roundingRefusal(of: text).english)
        }
        return .scalar(.number(number))
    }
}
