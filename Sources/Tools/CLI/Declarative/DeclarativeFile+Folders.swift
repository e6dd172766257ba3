internal import FoundationEssentials

extension DeclarativeFile {
    /// Reads files, the files in folders and their subfolders, and standard input for `-`; each once.
    static func readAll(_ arguments: [String]) throws(CommandFailure) -> [DeclarativeFile] {
        var seen: Set<String> = []
        let paths = try arguments.map(Self.paths).joined().filter { seen.insert($0).inserted }
        guard paths.count <= ProgramLimits.filesMax else {
            throw .usage("there are \(paths.count) files; the limit is \(ProgramLimits.filesMax)")
        }
        var room = ProgramLimits.fileBytesMax
        return try paths.map { path throws(CommandFailure) in
            let bytes = path == "-" ? try Files.readInput(bytesMax: room) : try Self.bytes(path)
            room -= bytes.count
            guard room >= 0 else {
                throw .usage(
                    "the files have more than \(ProgramLimits.fileBytesMax >> 20) MiB in all"
                )
            }
            guard path == "-" else { return try Self.parse(bytes, path: path) }
            // YAML does not have all escapes of JSON.
            if let json = try? Self.parse(bytes, path: "input.json") {
                return DeclarativeFile(path: Files.inputName, root: json.root)
            }
            return try Self.parse(bytes, path: Files.inputName)
        }
    }

    /// The YAML and JSON files of a folder, except hidden ones and schemas; any other path itself.
    private static func paths(_ path: String) throws(CommandFailure) -> [String] {
        guard path != "-", Files.exist("\(path)/.") else { return [path] }
        guard let names = try? FileManager.default.subpathsOfDirectory(atPath: path) else {
            throw .usage(Texts.cannotRead(path, "check the permissions of the folder"))
        }
        let files = names.filter { name in
            let name = name.lowercased()
            return [".yaml", ".yml", ".json"].contains { name.hasSuffix($0) }
                && !name.hasSuffix("schema.json")
                && !name.split(separator: "/").contains { $0.hasPrefix(".") }
        }
        guard !files.isEmpty else {
            throw .usage(Texts.cannotRead(path, "the folder has no .yaml, .yml or .json file"))
        }
        return files.sorted().map { path.hasSuffix("/") ? path + $0 : "\(path)/\($0)" }
    }
}
