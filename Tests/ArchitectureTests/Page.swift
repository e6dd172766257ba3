import RepositoryTestKit

/// A Markdown page.
struct Page {
    /// The lines outside code blocks.
    private let prose: [Substring]
    /// The targets of links and images, except those with a scheme.
    let links: [String]
    /// The anchors that git hosts give to the headings.
    let anchors: Set<String>

    init(_ text: String) {
        var isCode = false
        self.prose = text.split(separator: "\n").filter { line in
            if line.drop(while: \.isWhitespace).hasPrefix("```") { isCode.toggle() }
            return !isCode
        }
        self.links = Self.findLinks(in: self.prose)
        self.anchors = Self.findAnchors(in: self.prose)
    }

    private static func findLinks(in prose: [Substring]) -> [String] {
        prose.filter { $0.mentions("](") }
            .flatMap { $0.replacing(/`[^`]*`/, with: "").matches(of: /\]\(([^)\s]+)\)/) }
            .map { String($0.1) }.filter { !$0.contains(":") }
    }

    /// The paths of the repository that the page names in code spans.
    var paths: [String] {
        self.prose.filter { $0.mentions("`") && $0.mentions("/") }
            .flatMap { $0.matches(of: /`((?:Sources|Tests|cluster|proto)\/[^` ]*)`/) }
            .map { String($0.1) }
    }

    private static func findAnchors(in prose: [Substring]) -> Set<String> {
        var anchors: Set<String> = []
        for line in prose where line.hasPrefix("#") {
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
