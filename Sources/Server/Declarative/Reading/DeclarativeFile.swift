package import BanderaClientProtocol
package import Flags

/// A file in YAML or JSON, with line numbers for errors.
package struct DeclarativeFile: Sendable {
    package let path: String
    package let root: FileNode
    /// The fingerprint that an export in YAML has in a comment; empty without one.
    package var source = ""

    /// Reads files that share their limits.
    ///
    /// With `joinsDocuments`, a YAML file with several documents is read as their list.
    package static func parse(
        _ texts: [FileText],
        within limits: FileLimits,
        joinsDocuments: Bool = false
    ) throws(FileFailure) -> [DeclarativeFile] {
        guard limits.admits(texts) else {
            throw .invalid(
                "the limit is \(limits.files) files with \(limits.bytes >> 20) MiB in all"
            )
        }
        var room = limits
        return try texts.map { text throws(FileFailure) in
            func read(isJSON: Bool) throws(FileFailure) -> DeclarativeFile {
                try Self.parse(
                    text.content,
                    path: text.name,
                    isJSON: isJSON,
                    joinsDocuments: joinsDocuments,
                    &room
                )
            }
            let name = text.name.lowercased()
            guard ![".json", ".yaml", ".yml"].contains(where: { name.hasSuffix($0) }) else {
                return try read(isJSON: name.hasSuffix(".json"))
            }
            // YAML does not have all escapes of JSON.
            do throws(FileFailure) {
                return try read(isJSON: true)
            } catch {
                guard text.content.lazy.filter({ $0 > 0x20 }).starts(with: "{\"".utf8) else {
                    return try read(isJSON: false)
                }
                guard let yaml = try? read(isJSON: false) else { throw error }
                return yaml
            }
        }
    }

    /// Reads the contents of the file at `path`: JSON if its name ends in .json, otherwise YAML.
    package static func parse(_ bytes: [UInt8], path: String) throws(FileFailure) -> DeclarativeFile
    {
        var room = FileLimits.local
        return try Self.parse(
            bytes,
            path: path,
            isJSON: path.lowercased().hasSuffix(".json"),
            &room
        )
    }

    private static func parse(
        _ bytes: [UInt8],
        path: String,
        isJSON: Bool,
        joinsDocuments: Bool = false,
        _ room: inout FileLimits
    ) throws(FileFailure) -> DeclarativeFile {
        guard let text = SavedText.utf8(bytes) else {
            throw .invalid(FileTexts.cannotRead(path, FileTexts.notUTF8))
        }
        guard text.contains(where: { $0 > 0x20 }) else {
            throw .invalid(FileTexts.cannotRead(path, FileTexts.fileIsEmpty))
        }
        let root: FileNode?
        if isJSON {
            do throws(FlagsError) {
                root = try JSONFileReader.read(text, &room)
            } catch {
                let content = String(decoding: text, as: UTF8.self)
                let cause = SyntaxCause.find(in: content, line: error.line ?? 1, isJSON: true)
                let message = error.message.replacing("JSON, line \(error.line ?? 0), ", with: "")
                throw .file(path, line: cause?.line ?? error.line, cause?.reason ?? message)
            }
        } else {
            root = try YAMLReader.read(text, path: path, joinsDocuments: joinsDocuments, &room)
        }
        guard let root else { throw .invalid(FileTexts.cannotRead(path, FileTexts.fileIsEmpty)) }
        let source = root.member("exported") == nil ? "" : ExportOrigin.source(inYAML: text)
        return DeclarativeFile(path: path, root: root, source: source)
    }

    /// Reads the items of a list; `place` is that of the list, such as `rules`.
    package func items<Item: Documented>(
        _ node: FileNode,
        at place: String,
        as type: Item.Type = Item.self
    ) throws(FileFailure) -> [Item] {
        guard case .list(let nodes) = node.content else {
            throw .file(self.path, line: node.line, member: place, FileTexts.expectedList)
        }
        var items: [Item] = []
        var problems: [FileProblem] = []
        for (index, node) in nodes.enumerated() {
            do {
                items.append(try self.item(node, at: "\(place)[\(index)]"))
            } catch {
                problems += error.problems
            }
        }
        guard problems.isEmpty else { throw .file(problems) }
        return items
    }

    /// Reads one item; the failure has all of its errors.
    package func item<Item: Documented>(
        _ node: FileNode,
        at place: String,
        as type: Item.Type = Item.self,
        validate: (Item) throws(FlagsError) -> Void = { _ in }
    ) throws(FileFailure) -> Item {
        var reading = FileItem(node, at: place, of: self.path)
        let item = reading.read { (document) throws(FlagsError) in
            let item = try Item(document: document)
            try validate(item)
            return item
        }
        guard let item else { throw .file(reading.problems) }
        return item
    }

    /// The string that a member of the file is.
    package func string(_ member: FileNode.Member) throws(FileFailure) -> String {
        if case .scalar(.string(let text)) = member.node.content { return text }
        let reason = member.node.faults().first?.reason ?? FileTexts.expectedString(member.name)
        throw .file(self.path, line: member.line, member: member.name, reason)
    }

    /// An error in a line.
    package func failure(at line: Int?, member: String = "", _ message: String) -> FileFailure {
        .file(self.path, line: line, member: member, message)
    }
}
