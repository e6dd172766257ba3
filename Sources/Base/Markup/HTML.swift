/// A piece of HTML.
///
/// Texts that are interpolated into it are escaped, and other pieces are not: nothing that users
/// have written can become markup.
package struct HTML: ExpressibleByStringInterpolation, Sendable {
    /// Collects the parts of a literal.
    package struct StringInterpolation: StringInterpolationProtocol {
        fileprivate var text = ""

        package init(literalCapacity: Int, interpolationCount: Int) {
            self.text.reserveCapacity(literalCapacity + interpolationCount * 16)
        }

        package mutating func appendLiteral(_ literal: String) { self.text += literal }
        package mutating func appendInterpolation(_ text: String) {
            self.text += HTML.escaped(text)
        }
        package mutating func appendInterpolation(_ number: Int) { self.text += String(number) }
        package mutating func appendInterpolation(_ html: HTML) { self.text += html.text }
        package mutating func appendInterpolation(_ pieces: [HTML]) {
            for piece in pieces { self.text += piece.text }
        }
    }

    package let text: String

    /// Takes a text of the program as it is.
    package init(stringLiteral text: String) { self.text = text }

    package init(stringInterpolation parts: StringInterpolation) { self.text = parts.text }

    /// The text as content or within the quotes of an attribute.
    package static func escaped(_ text: String) -> String {
        var escaped = ""
        escaped.reserveCapacity(text.utf8.count)
        for scalar in text.unicodeScalars {
            switch scalar {
            case "&": escaped += "&amp;"
            case "<": escaped += "&lt;"
            case ">": escaped += "&gt;"
            case "\"": escaped += "&quot;"
            case "'": escaped += "&#39;"
            default: escaped.unicodeScalars.append(scalar)
            }
        }
        return escaped
    }
}
