package import Drills
internal import FoundationEssentials
internal import Glibc
internal import Panel

/// A folder with the JSON reports of drills.
package struct DrillFolder: Sendable {
    private static let fileBytesMax = 4 << 20
    private static let listedMax = 10

    private let path: String

    package init(_ path: String) { self.path = path }

    /// The names of the reports, newest first.
    package var names: [String] {
        let files = (try? FileManager.default.contentsOfDirectory(atPath: self.path)) ?? []
        return files.filter { $0.hasSuffix(".json") }.sorted(by: >).map { String($0.dropLast(5)) }
    }

    /// Decodes a report; returns `nil` for other data and for reports of a newer version.
    package static func decode(_ bytes: [UInt8]) -> DrillReport? {
        let decoder = JSONDecoder()
        decoder.keyDecodingStrategy = .convertFromSnakeCase
        let report = try? decoder.decode(DrillReport.self, from: Data(bytes))
        return report.flatMap { $0.form <= DrillReport.newestForm ? $0 : nil }
    }

    /// The latest reports of a cluster, or the one with a name.
    ///
    /// Opens only files that the folder lists, so a name cannot lead out of it.
    func drills(of cluster: String, named wanted: String?) -> [SavedDrill] {
        let names = self.names.filter { wanted == nil || $0 == wanted }
        return names.prefix(Self.listedMax).compactMap { name in
            guard let json = self.bytes(name), let report = Self.decode(json),
                report.cluster == cluster
            else { return nil }
            return SavedDrill(name: name, report: report, json: json)
        }
    }

    /// Reads a regular file within the size limit.
    private func bytes(_ name: String) -> [UInt8]? {
        let file = "\(self.path)/\(name).json"
        var status = stat()
        guard unsafe stat(file, &status) == 0, status.st_mode & S_IFMT == S_IFREG,
            status.st_size <= Self.fileBytesMax
        else { return nil }
        return FileManager.default.contents(atPath: file).map { Array($0) }
    }
}
