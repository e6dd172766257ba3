/// The parts of a workbook that its sheets share.
final class WorkbookContents {
    private static let entriesMax = 4_000_000
    private static let sheetsMax = 1_000

    /// A visible sheet.
    struct Tab {
        let name: String
        let entry: String
        /// Whether it was in front when the workbook was saved.
        let isOpen: Bool
    }

    private(set) var tabs: [Tab] = []
    private(set) var strings: [String] = []
    /// By the index of a cell's style.
    private(set) var formats: [NumberFormat] = []
    /// The styles whose text is struck through.
    private(set) var struckStyles: Set<Int> = []
    /// The number that stands for 1 January 1970.
    private(set) var epoch = 25_569.0

    init(_ archive: ZipArchive) throws(Workbook.Failure) {
        var (byID, byType): ([String: String], [Substring: String]) = ([:], [:])
        try archive.parse("xl/_rels/workbook.xml.rels") { event throws(Workbook.Failure) in
            guard case .start("Relationship", let attributes) = event,
                let target = attributes["Target"],
                let type = attributes["Type"]?.split(separator: "/").last
            else { return }
            let entry = target.hasPrefix("/") ? String(target.dropFirst()) : "xl/\(target)"
            if type == "worksheet" {
                byID[attributes["Id"] ?? ""] = entry
            } else {
                byType[type] = entry
            }
            guard byID.count + byType.count <= Self.sheetsMax else { throw .tooLarge }
        }
        var openTab: Int?
        var position = 0
        try archive.parse("xl/workbook.xml") { event in
            switch event {
            case .start("workbookView", let attributes) where openTab == nil:
                openTab = Int(attributes["activeTab"] ?? "") ?? 0
            case .start("sheet", let attributes):
                defer { position += 1 }
                guard [nil, "visible"].contains(attributes["state"]),
                    let entry = byID.removeValue(forKey: attributes["id"] ?? "")
                else { return }
                self.tabs.append(
                    Tab(name: attributes["name"] ?? "", entry: entry, isOpen: position == openTab)
                )
            case .start("workbookPr", let attributes)
            where ["1", "true"].contains(attributes["date1904"]):
                self.epoch = 24_107
            default: break
            }
        }
        if let entry = byType["sharedStrings"] { try self.readStrings(entry, archive) }
        if let entry = byType["styles"] { try self.readStyles(entry, archive) }
    }

    private func readStrings(_ entry: String, _ archive: ZipArchive) throws(Workbook.Failure) {
        var text = RichText()
        try archive.parse(entry) { event throws(Workbook.Failure) in
            guard case .end("si", _) = event else { return text.take(event) }
            guard self.strings.count < Self.entriesMax else { throw .tooLarge }
            self.strings.append(text.finish())
        }
    }

    private func readStyles(_ entry: String, _ archive: ZipArchive) throws(Workbook.Failure) {
        var (own, isOfCells): ([Int: NumberFormat], Bool) = ([:], false)
        var (font, struckFonts): (Int, Set<Int>) = (-1, [])
        try archive.parse(entry) { event throws(Workbook.Failure) in
            switch event {
            case .start("numFmt", let attributes) where self.formats.isEmpty:
                let id = Int(attributes["numFmtId"] ?? "") ?? 0
                own[id] = NumberFormat(id: id, code: attributes["formatCode"])
            case .start("font", _): font += 1
            case .start("strike", let attributes) where !["0", "false"].contains(attributes["val"]):
                struckFonts.insert(font)
            case .start("cellXfs", _): isOfCells = true
            case .end("cellXfs", _): isOfCells = false
            case .start("xf", let attributes) where isOfCells:
                let id = Int(attributes["numFmtId"] ?? "") ?? 0
                if struckFonts.contains(Int(attributes["fontId"] ?? "") ?? 0) {
                    self.struckStyles.insert(self.formats.count)
                }
                self.formats.append(own[id] ?? NumberFormat(id: id, code: nil))
            default: break
            }
            guard own.count + self.formats.count <= Self.entriesMax else { throw .tooLarge }
        }
    }
}

/// Collects a text from its runs, without phonetic guides.
struct RichText {
    private var text = ""
    private var isPhonetic = false

    mutating func take(_ event: XMLEvent) {
        switch event {
        case .start("rPh", _): self.isPhonetic = true
        case .end("rPh", _): self.isPhonetic = false
        case .end("t", let run) where !self.isPhonetic: self.text += run
        default: break
        }
    }

    /// The text so far, with the characters that XML cannot hold, such as `_x000D_`; the next one begins.
    mutating func finish() -> String {
        defer { self.text = "" }
        guard self.text.utf8.contains(UInt8(ascii: "_")) else { return self.text }
        var (rest, result) = (self.text.unicodeScalars[...], "".unicodeScalars)
        while let first = rest.first {
            let escape = first == "_" ? String(rest.prefix(7)) : ""
            let isEscape = escape.utf8.count == 7 && escape.hasPrefix("_x") && escape.hasSuffix("_")
            let scalar =
                isEscape
                ? UInt16(escape.dropFirst(2).dropLast(), radix: 16).flatMap(Unicode.Scalar.init)
                : nil
            result.append(scalar ?? first)
            rest = rest.dropFirst(scalar == nil ? 1 : 7)
        }
        return String(result)
    }
}
