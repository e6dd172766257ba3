package import Drills
internal import FoundationEssentials

/// A folder with the JSON reports of drills.
package struct DrillFolder: Sendable {
    private static let fileBytesMax: UInt64 = 4 << 20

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

    /// Reads one of ``names``; returns `nil` unless it is a regular file with a report.
    func report(_ name: String) -> DrillReport? {
        let file = "\(self.path)/\(name).json"
        guard let attributes = try? FileManager.default.attributesOfItem(atPath: file),
            attributes[.type] as? FileAttributeType == .typeRegular,
            let size = attributes[.size] as? any BinaryInteger,
            UInt64(clamping: size) <= Self.fileBytesMax
        else { return nil }
        return FileManager.default.contents(atPath: file).flatMap { Self.decode(Array($0)) }
    }
}
