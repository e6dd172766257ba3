package import BanderaValues
internal import Markup

/// What people read about drills, in their language: on a page and on a terminal.
///
/// Each text stands beside its translation, so that none can be missing.
package struct DrillWords: Sendable {
    package let language: Language

    package init(_ language: Language) { self.language = language }

    /// The text in the language.
    func either(_ english: String, _ spanish: String) -> String {
        self.language.either(english, spanish)
    }

    /// A text with a number in place of `#`, in the singular or the plural.
    func counted(_ number: Double, _ one: String, _ many: String) -> String {
        let count = NumberText.whole(number)
        return (count == 1 ? one : many)
            .split(separator: "#", omittingEmptySubsequences: false)
            .joined(separator: self.number(count))
    }

    /// The items as part of a sentence: `a, b and c`.
    func list(_ items: [String]) -> String {
        guard let last = items.last, items.count > 1 else { return items.first ?? "" }
        // Spanish has another "and" before the sound of an "i".
        let startsWithI = last.lowercased().hasPrefix("i") || last.lowercased().hasPrefix("hi")
        let and = self.either("and", startsWithI ? "e" : "y")
        return "\(items.dropLast().joined(separator: ", ")) \(and) \(last)"
    }

    /// The text with its first letter in upper case, as a sentence begins.
    func capitalized(_ text: String) -> String {
        text.prefix(1).uppercased() + text.dropFirst()
    }
}

// MARK: - What users have named

extension DrillWords {
    /// A text of users on one line.
    ///
    /// Control characters are blanked, as terminals obey them. A text that is written from right to
    /// left is isolated, so that it does not reorder the sentence around it.
    package static func line(_ text: String) -> String {
        var isRightToLeft = false
        var line = String.UnicodeScalarView()
        for scalar in text.unicodeScalars {
            switch scalar.value {
            case 0..<0x20, 0x7F..<0xA0, 0x2028, 0x2029:
                line.append(" ")
            case 0x061C, 0x200E, 0x200F, 0x202A...0x202E, 0x2066...0x2069:
                // Marks and overrides of the direction: one without an end turns what follows.
                continue
            case 0x0590...0x08FF, 0xFB1D...0xFDFF, 0xFE70...0xFEFE, 0x1_0800...0x1_0FFF,
                0x1_E800...0x1_EFFF:
                isRightToLeft = true
                line.append(scalar)
            default:
                line.append(scalar)
            }
        }
        return isRightToLeft ? "\u{2068}\(String(line))\u{2069}" : String(line)
    }

    /// The name of a node; its number when the report does not know it.
    package func name(ofNode id: UInt64, in report: DrillReport) -> String {
        let name = report.nodes.first { $0.id == id }.map { Self.line($0.name) } ?? ""
        return name.isEmpty ? self.either("node \(id)", "nodo \(id)") : name
    }

    /// The names of nodes as part of a sentence; many are counted.
    package func names(ofNodes ids: [UInt64], in report: DrillReport) -> String {
        let namesMax = 5
        var names = ids.prefix(namesMax).map { self.name(ofNode: $0, in: report) }
        if names.isEmpty { return self.either("no node", "ningún nodo") }
        let rest = ids.count - names.count
        if rest > 0 {
            names.append(
                self.counted(
                    Double(rest),
                    self.either("# more", "# más"),
                    self.either("# more", "# más")
                )
            )
        }
        return self.list(names)
    }
}
