internal import BanderaClient
internal import Drills
internal import Flags
internal import FoundationEssentials
internal import Markup
internal import Node

/// The reports of earlier drills, in a folder of the user's.
enum DrillArchive {
    private static let listedMax = 1_000

    /// Writes a report as JSON and as pages; gives the path of the English page.
    static func save(_ report: DrillReport) throws(CommandFailure) -> String {
        let folder = try self.folder()
        try Files.makeFolder(folder)
        let path = "\(folder)/\(self.name(of: report))"
        try self.write(Array(try self.json(report).utf8), to: "\(path).json")
        for language in Language.allCases {
            let page = DrillPage(report, language: language).html
            try self.write(Array(page.utf8), to: self.page(path, language))
        }
        return self.page(path, .english)
    }

    /// Where the page in a language is.
    private static func page(_ path: String, _ language: Language) -> String {
        language == .english ? "\(path).html" : "\(path).\(language.rawValue).html"
    }

    /// The identity of a report: when it began, and which drill.
    static func name(of report: DrillReport) -> String {
        let digits = report.startedAt.rfc3339.prefix(19).filter {
            $0 != "-" && $0 != ":"
        }
        return "\(digits)-\(report.drill)"
    }

    /// All reports, newest first.
    static func all() throws(CommandFailure) -> [DrillReport] {
        let folder = try self.folder()
        let newest = DrillFolder(folder).names.prefix(self.listedMax)
        // A file of somebody else's is none of them.
        return newest.compactMap { try? self.read("\(folder)/\($0).json") }
    }

    /// The report in a file, or by its name.
    static func report(_ name: String) throws(CommandFailure) -> DrillReport {
        let path = Files.exist(name) ? name : "\(try self.folder())/\(name).json"
        return try self.read(path)
    }

    /// A report on one line.
    static func json(_ report: some Encodable) throws(CommandFailure) -> String {
        let encoder = JSONEncoder()
        encoder.keyEncodingStrategy = .convertToSnakeCase
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        do {
            return String(decoding: try encoder.encode(report), as: UTF8.self)
        } catch {
            throw CommandFailure(.failed, "cannot write the report: \(error)")
        }
    }

    private static func read(_ path: String) throws(CommandFailure) -> DrillReport {
        guard let bytes = try Files.read(path) else {
            throw .usage(
                "there is no drill report '\(path)'",
                next: "'bandera drill report' lists the reports"
            )
        }
        guard let report = DrillFolder.decode(bytes)
        else {
            throw .unreadable(path, "it is not a drill report of this version")
        }
        return report
    }

    private static func folder() throws(CommandFailure) -> String {
        guard let folder = Files.stateFolder else {
            throw .usage("cannot find a folder for drill reports: set HOME or XDG_STATE_HOME")
        }
        return "\(folder)/drills"
    }

    /// Writes a file that is there completely or not at all.
    static func write(_ bytes: [UInt8], to path: String) throws(CommandFailure) {
        do throws(BanderaError) {
            try SmallFile.replace(path, by: bytes)
        } catch {
            throw CommandFailure(.failed, error.message)
        }
    }
}
