/// A Markdown page.
struct Page {
    /// The lines outside code blocks.
    private let prose: [Substring]

    init(_ text: String) {
        var isCode = false
        self.prose = text.split(separator: "\n").filter { line in
            if line.drop(while: \.isWhitespace).hasPrefix("```") { isCode.toggle() }
            return !isCode
        }
    }

    /// The targets of links and images, except those with a scheme.
    var links: [String] {
        self.prose.filter { $0.contains("](") }
            .flatMap { $0.replacing(/`[^`]*`/, with: "").matches(of: /\]\(([^)\s]+)\)/) }
            .map { String($0.1) }.filter { !$0.contains(":") }
    }

    /// The paths of the repository that the page names in code spans.
    var paths: [String] {
        self.prose.filter { $0.contains("`") && $0.contains("/") }
            .flatMap { $0.matches(of: /`((?:Sources|Tests|cluster|proto)\/[^` ]*)`/) }
            .map { String($0.1) }
    }

    /// The anchors that git hosts give to the headings.
    var anchors: Set<String> {
        var anchors: Set<String> = []
        for line in self.prose where line.hasPrefix("#") {
            let words = line.drop { $0 == "#" }.dropFirst().lowercased()
                .filter { $0.isLetter || $0.isNumber || "-_ ".contains($0) }
            let anchor = words.replacing(" ", with: "-")
            var repeats = 0
            while !anchors.insert(repeats == 0 ? anchor : "\(anchor)-\(repeats)").inserted {
                repeats += 1
            }
        }
        return anchors
    }

    /// The path in the repository and the anchor of a link on the page at `path`.
    static func resolve(_ link: String, on path: String) -> (path: String, anchor: String?) {
        let parts = link.split(separator: "#", maxSplits: 1, omittingEmptySubsequences: false)
        var names = path.split(separator: "/").dropLast(parts[0].isEmpty ? 0 : 1)
        for name in parts[0].split(separator: "/") where name != "." {
            if name == "..", names.popLast() != nil { continue }
            names.append(name)
        }
        return (names.joined(separator: "/"), parts.count > 1 ? String(parts[1]) : nil)
    }
}
