internal import BanderaCrypto
internal import FlagStore
package import Flags

/// The parts of a flag or a segment that a repeated import merges, each as a whole.
package enum ImportedPart: Int, CaseIterable, Sendable {
    /// Whether a flag is enabled, and its status.
    case state
    /// Everything else that decides what users get.
    case behavior
    /// What people have written about it.
    case words
}

/// A flag or a segment whose description can have the mark of an import.
///
/// The mark is a line with a fingerprint of each part as it was imported. A later import thus knows which side has changed.
package protocol Importable {
    var description: String { get set }
    /// Whether people have written anything about it, which the payloads of SDKs leave out.
    var hasWords: Bool { get }

    /// Replaces one part.
    mutating func take(_ part: ImportedPart, from other: Self)
    /// The document of one part.
    func document(of part: ImportedPart) -> Value
}

extension Importable {
    package func marked(asImportedFrom system: String) -> Self {
        self.marked(with: ImportMark(system: system, fingerprints: self.fingerprints))
    }

    /// Adds the mark that earlier releases gave the same source, if there is room; a merge removes it.
    package func marked(asEqualTo earlier: Self) -> Self {
        guard let system = self.mark?.system else { return self }
        let line = ImportMark(system: system, fingerprints: earlier.fingerprints).line
        var marked = self
        marked.description = "\(line)\n\(self.description)"
        return marked.description.utf8.count <= FlagsLimits.descriptionBytesMax ? marked : self
    }

    /// Replaces its mark by that of `other`, if any: a mark describes the import of one environment.
    package mutating func takeMark(from other: Self?) {
        if self.isImported || other?.isImported == true { self = self.marked(with: other?.mark) }
    }

    /// Whether it has a mark.
    package var isImported: Bool { self.mark != nil }

    /// Whether it has the rules and values of its last import.
    var behavesAsImported: Bool {
        let part = ImportedPart.behavior.rawValue
        return self.mark?.fingerprints[part] == self.fingerprints[part]
    }

    var marks: [ImportMark] { self.lines.compactMap(ImportMark.init) }

    var mark: ImportMark? { self.marks.last }

    var fingerprints: [Substring] {
        let bare = self.marked(with: nil)
        return ImportedPart.allCases.map {
            SHA256.hex(Array(bare.document(of: $0).json.utf8)).prefix($0 == .behavior ? 10 : 4)
        }
    }

    /// With this mark in place of the one that it has.
    func marked(with mark: ImportMark?) -> Self {
        var lines = self.lines.filter { ImportMark($0) == nil }
        while lines.last == "" { lines.removeLast() }
        if let mark { lines += (lines.isEmpty ? [] : [""]) + [mark.line[...]] }
        var marked = self
        marked.description = lines.joined(separator: "\n")
        return marked
    }

    private var lines: [Substring] {
        self.description.split(separator: "\n", omittingEmptySubsequences: false)
    }
}

/// A line such as `Imported from Unleash (91c2-28866058bf-07aa)`.
struct ImportMark {
    private static let start = "Imported from "

    let system: String
    /// One for each ``ImportedPart``.
    var fingerprints: [Substring]

    var line: String { "\(Self.start)\(self.system) (\(self.fingerprints.joined(separator: "-")))" }
}

extension ImportMark {
    init?(_ line: Substring) {
        let words = line.dropFirst(Self.start.count).split { " (-)".contains($0) }
        guard line.hasPrefix(Self.start), words.count == 1 + ImportedPart.allCases.count else {
            return nil
        }
        self.init(system: String(words[0]), fingerprints: Array(words.dropFirst()))
        guard self.line == line else { return nil }
    }
}

extension FlagDefinition: Importable {
    /// One tag is the name of the system.
    package var hasWords: Bool {
        self.labels.tags.count > 1
            || !(self.name + self.labels.owner + self.marked(with: nil).description).isEmpty
    }

    package mutating func take(_ part: ImportedPart, from other: FlagDefinition) {
        for field in Flag.Field.inOrder where Self.part(of: field) == part {
            self.take(field, from: other)
        }
    }

    package func document(of part: ImportedPart) -> Value {
        var only = FlagDefinition(key: self.key)
        only.take(part, from: self)
        return only.document
    }

    /// Whether its import and that of `other` can have written one percentage as a plain rule (100 %) and as no rule (0 %).
    package func mayDifferByWholeRule(from other: FlagDefinition) -> Bool {
        guard let mark = other.mark else { return false }
        func differs(among isCounted: (Rule) -> Bool) -> Bool {
            let counts = [self, other].map {
                $0.targeting.rules.count { !$0.isRolloutFallback && isCounted($0) }
            }
            return counts[0] != counts[1]
        }
        if self.behavesAsImported, differs(among: { _ in true }) { return true }
        // After an edit, only its ID shows that a rule was imported. Other systems keep 0 % as a split.
        let prefixes =
            ["Unleash": ["strategy-"], "GrowthBook": ["fr_", "rule-"]][mark.system] ?? []
        let part = ImportedPart.behavior.rawValue
        return self.mark?.fingerprints[part] != mark.fingerprints[part]
            && differs { rule in prefixes.contains { rule.id.hasPrefix($0) } }
    }

    /// `nil` for the fields that an import leaves as they are once the flag exists.
    private static func part(of field: Flag.Field) -> ImportedPart? {
        switch field {
        case .enabled, .status: .state
        case .name, .description, .owner, .tags: .words
        case .key, .clientSide, .numberType, .salt, .temporaryUntil: nil
        default: .behavior
        }
    }
}

extension SegmentDefinition: Importable {
    package var hasWords: Bool { !(self.name + self.marked(with: nil).description).isEmpty }

    package mutating func take(_ part: ImportedPart, from other: SegmentDefinition) {
        guard part != .state else { return }
        let words = part == .words ? other : self
        if part == .behavior { self = other }
        (self.name, self.description) = (words.name, words.description)
    }

    package func document(of part: ImportedPart) -> Value {
        var only = SegmentDefinition(key: self.key)
        only.take(part, from: self)
        // Parts do not keep the order.
        if !only.needsNoParts { only.included.sort { $0.utf8.lexicographicallyPrecedes($1.utf8) } }
        return only.document
    }
}
