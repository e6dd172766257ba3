internal import FoundationEssentials

/// The repository that the tests were compiled from.
package enum Repository {
    /// The absolute path of its top folder.
    package static let root = #filePath.split(separator: "/").dropLast(4).map { "/" + $0 }.joined()

    /// The folder of test vectors that other projects publish; `nil` unless `BANDERA_SUITES` names it.
    package static let suites = ProcessInfo.processInfo.environment["BANDERA_SUITES"]
        .flatMap { $0.isEmpty ? nil : $0 }

    /// The content of a file.
    package static func text(_ path: String) throws -> String {
        try String(contentsOfFile: "\(self.root)/\(path)", encoding: .utf8)
    }

    /// Whether a file or a folder exists.
    package static func has(_ path: String) -> Bool {
        FileManager.default.fileExists(atPath: "\(self.root)/\(path)")
    }

    /// The sorted names in a folder, without those that begin with a dot.
    package static func entries(_ folder: String) throws -> [String] {
        try FileManager.default.contentsOfDirectory(atPath: "\(self.root)/\(folder)")
            .filter { !$0.hasPrefix(".") }.sorted()
    }

    /// The sorted paths of all files below a folder that end in `suffix`.
    package static func files(in folder: String, suffix: String) throws -> [String] {
        try FileManager.default.subpathsOfDirectory(atPath: "\(self.root)/\(folder)")
            .map { "\(folder)/\($0)" }.filter { $0.hasSuffix(suffix) }.sorted()
    }

    /// The folder of a target, whichever layer it is in.
    package static func folder(of target: some StringProtocol) throws -> String {
        let folders = try self.entries("Sources").map { "Sources/\($0)/\(target)" }
        guard let folder = folders.first(where: self.has) else { throw CocoaError(.fileNoSuchFile) }
        return folder
    }
}
