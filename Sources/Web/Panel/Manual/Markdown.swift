internal import BanderaValues
internal import Markup

/// Renders the Markdown that the manual uses: headings, lists, tables, code, emphasis, links and images.
///
/// HTML in the source stays text.
struct Markdown {
    /// Whether a relative link has a target; other links become text.
    let exists: (String) -> Bool

    func html(_ source: String) -> HTML {
        self.blocks(source.split(separator: "\n", omittingEmptySubsequences: false)[...])
    }

    private func blocks(_ lines: ArraySlice<Substring>) -> HTML {
        var (rest, blocks) = (lines, [HTML]())
        var anchors: [String: Int] = [:]
        func take(while test: (Substring) -> Bool) -> ArraySlice<Substring> {
            let taken = rest.prefix(while: test)
            rest = rest.dropFirst(taken.count)
            return taken
        }
        while let line = rest.popFirst() {
            if line.hasPrefix("```") {
                let fence = line.prefix { $0 == "`" }
                let code = take { !$0.hasPrefix(fence) }.joined(separator: "\n")
                rest = rest.dropFirst()
                blocks.append("<pre tabindex=\"0\"><code>\(code)</code></pre>")
            } else if line.hasPrefix("#") {
                blocks.append(self.heading(line, &anchors))
            } else if line.hasPrefix("|") {
                blocks.append(self.table(line, take { $0.hasPrefix("|") }.dropFirst()))
            } else if Self.indent(ofItem: line) != nil {
                let more = take {
                    $0.isEmpty || $0.hasPrefix(" ") || Self.indent(ofItem: $0) != nil
                }
                blocks.append(self.list([line] + more))
            } else if !line.isEmpty, !line.hasPrefix("<!--") {
                let more = take {
                    !$0.isEmpty && !$0.hasPrefix("```") && Self.indent(ofItem: $0) == nil
                }
                blocks.append("<p>\(self.inline(([line] + more).joined(separator: "\n")[...]))</p>")
            }
        }
        return "\(blocks)"
    }

    /// A heading with the anchor that GitHub gives it.
    private func heading(_ line: Substring, _ anchors: inout [String: Int]) -> HTML {
        let text = line.drop { $0 == "#" }.dropFirst()
        let level = min(6, line.prefix { $0 == "#" }.count)
        let kept = text.lowercased().filter { $0.isLetter || $0.isNumber || " -_".contains($0) }
        let anchor = String(kept.map { $0 == " " ? "-" : $0 })
        let earlier = anchors[anchor, default: 0]
        anchors[anchor] = earlier + 1
        return
            "<h\(level) id=\"\(anchor)\(if: earlier > 0, "-\(earlier)")\">\(self.inline(text))</h\(level)>"
    }

    /// The width of the marker of a list item; `nil` for another line.
    private static func indent(ofItem line: Substring) -> Int? {
        if line.hasPrefix("- ") { return 2 }
        let digits = line.prefix(while: \.isNumber).count
        return (1...2).contains(digits) && line.dropFirst(digits).hasPrefix(". ") ? digits + 2 : nil
    }

    private func list(_ lines: [Substring]) -> HTML {
        var (items, width) = ([[Substring]](), 0)
        for line in lines {
            if let indent = Self.indent(ofItem: line) {
                width = indent
                items.append([line.dropFirst(indent)])
            } else {
                let spaces = line.prefix(width).prefix { $0 == " " }.count
                items[items.count - 1].append(line.dropFirst(spaces))
            }
        }
        let tag = lines[0].hasPrefix("-") ? "ul" : "ol"
        return "<\(tag)>\(each: items, { "<li>\(self.blocks($0[...]))</li>" })</\(tag)>"
    }

    private func table(_ head: Substring, _ rows: ArraySlice<Substring>) -> HTML {
        func row(_ line: Substring, of tag: String) -> HTML {
            // An escaped bar is text, also in code.
            let cells = line.replacing("\\|", with: "\0").split(separator: "|").map {
                $0.replacing("\0", with: "|").trimmed
            }
            return
                "<tr>\(each: cells, { "<\($0.isEmpty ? "td" : tag)>\(self.inline($0[...]))" })</tr>"
        }
        return """
            <div class="scroll" tabindex="0"><table><thead>\(row(head, of: "th"))</thead>\
            <tbody>\(each: rows, { row($0, of: "td") })</tbody></table></div>
            """
    }

    private func inline(_ text: Substring) -> HTML {
        var (rest, parts) = (text, [HTML]())
        while let start = rest.firstIndex(where: { "`*[!\\".contains($0) }) {
            parts.append("\(String(rest[..<start]))")
            rest = rest[start...]
            let (html, end) =
                self.span(rest) ?? ("\(String(rest.prefix(1)))", rest.index(after: start))
            parts.append(html)
            rest = rest[end...]
        }
        return "\(parts)\(String(rest))"
    }

    /// The markup at the start of a text, and its end; `nil` if there is none.
    private func span(_ text: Substring) -> (HTML, String.Index)? {
        if text.first == "\\" {
            let escaped = text.dropFirst().prefix(1)
            return escaped.allSatisfy(\.isLetter) ? nil : ("\(String(escaped))", escaped.endIndex)
        }
        if text.first == "[" || text.hasPrefix("![") { return self.link(text) }
        guard text.first != "!" else { return nil }
        let mark = text.prefix(2).prefix { $0 == text.first }
        let after = text[mark.endIndex...]
        guard let close = after.firstRange(of: mark) else { return nil }
        let inner = after[..<close.lowerBound]
        if mark.first == "`" { return ("<code>\(String(inner))</code>", close.upperBound) }
        guard inner.first != " " else { return nil }
        let tag = mark.count == 2 ? "b" : "em"
        return ("<\(tag)>\(self.inline(inner))</\(tag)>", close.upperBound)
    }

    private func link(_ text: Substring) -> (HTML, String.Index)? {
        let label = text.drop { $0 == "!" }.dropFirst().prefix { $0 != "]" }
        let after = text[label.endIndex...]
        guard after.hasPrefix("]("), let close = after.firstIndex(of: ")") else { return nil }
        let (target, end) = (String(after[..<close].dropFirst(2)), after.index(after: close))
        guard target.hasPrefix("#") || target.hasPrefix("https://") || self.exists(target) else {
            return (self.inline(label), end)
        }
        return text.first == "!"
            ? ("<img src=\"\(target)\" alt=\"\(String(label))\">", end)
            : ("<a href=\"\(target)\">\(self.inline(label))</a>", end)
    }
}
