internal import BanderaClientProtocol
internal import Declarative
internal import FoundationEssentials

extension DeclarativeFile {
    /// Reads a file: JSON if its name ends in .json, otherwise YAML.
    static func read(_ path: String) throws(CommandFailure) -> DeclarativeFile {
        try CommandFailure.catching { try self.parse(try self.bytes(path), path: path) }
    }

    /// The bytes of a file that must exist, within the bound.
    static func bytes(_ path: String) throws(CommandFailure) -> [UInt8] {
        guard let bytes = try Files.read(path) else {
            throw .unreadable(path, "the file does not exist")
        }
        guard bytes.count <= FileLimits.local.bytes else {
            throw .usage(FileTexts.fileTooLarge(path, line: nil))
        }
        return bytes
    }

    /// The texts of files, of the files in folders and their subfolders, and of standard input for `-`; each once.
    static func texts(_ arguments: [String]) throws(CommandFailure) -> [FileText] {
        var seen: Set<String> = []
        let paths = try arguments.map(Self.paths).joined().filter { seen.insert($0).inserted }
        let limits = FileLimits.local
        guard paths.count <= limits.files else {
            throw .usage("there are \(paths.count) files; the limit is \(limits.files)")
        }
        var room = limits.bytes
        return try paths.map { path throws(CommandFailure) in
            let bytes = path == "-" ? try Files.readInput(bytesMax: room) : try Self.bytes(path)
            room -= bytes.count
            guard room >= 0 else {
                throw .usage("the files have more than \(limits.bytes >> 20) MiB in all")
            }
            return FileText(name: path == "-" ? Files.inputName : path, content: bytes)
        }
    }

    /// The YAML and JSON files of a folder, except hidden ones and schemas; any other path itself.
    private static func paths(_ path: String) throws(CommandFailure) -> [String] {
        guard path != "-", Files.exist("\(path)/.") else { return [path] }
        guard let names = try? FileManager.default.subpathsOfDirectory(atPath: path) else {
            throw .unreadable(path, "check the permissions of the folder")
        }
        let files = names.filter { name in
            let name = name.lowercased()
            return [".yaml", ".yml", ".json"].contains { name.hasSuffix($0) }
                && !name.hasSuffix("schema.json")
                && !name.split(separator: "/").contains { $0.hasPrefix(".") }
        }
        guard !files.isEmpty else {
            throw .unreadable(path, "the folder has no .yaml, .yml or .json file")
        }
        return files.sorted().map { path.hasSuffix("/") ? path + $0 : "\(path)/\($0)" }
    }
}
