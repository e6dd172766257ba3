internal import Flags

/// A file in YAML or JSON, with line numbers for errors.
struct DeclarativeFile: Sendable {
    let path: String
    let root: FileNode

    /// Reads a file: JSON if its name ends in .json, otherwise YAML.
    static func read(_ path: String) throws(CommandFailure) -> DeclarativeFile {
        try self.parse(try self.bytes(path), path: path)
    }

    /// The bytes of a file that must exist, within the bound.
    static func bytes(_ path: String) throws(CommandFailure) -> [UInt8] {
        guard let bytes = try Files.read(path) else {
            throw .usage(Texts.cannotRead(path, "the file does not exist"))
        }
        guard bytes.count <= ProgramLimits.fileBytesMax else {
            throw .usage(Texts.fileTooLarge(path, line: nil))
        }
        return bytes
    }

    /// Reads the contents of the file at `path`.
    static func parse(_ bytes: [UInt8], path: String) throws(CommandFailure) -> DeclarativeFile {
        guard let text = SavedText.utf8(bytes) else {
            throw .usage(Texts.cannotRead(path, Texts.notUTF8))
        }
        guard text.contains(where: { $0 > 0x20 }) else {
            throw .usage(Texts.cannotRead(path, Texts.fileIsEmpty))
        }
        let root: FileNode?
        if path.lowercased().hasSuffix(".json") {
            do throws(FlagsError) {
                root = try JSONFileReader.read(text)
            } catch {
                let content = String(decoding: text, as: UTF8.self)
                let cause = SyntaxCause.find(in: content, line: error.line ?? 1, isJSON: true)
                let message = error.message.replacing("JSON, line \(error.line ?? 0), ", with: "")
                throw .file(path, line: cause?.line ?? error.line, cause?.reason ?? message)
            }
        } else {
            root = try YAMLReader.read(String(decoding: text, as: UTF8.self), path: path)
        }
        guard let root else { throw .usage(Texts.cannotRead(path, Texts.fileIsEmpty)) }
        return DeclarativeFile(path: path, root: root)
    }

    /// Reads the items of a list; `place` is that of the list, such as `rules`.
    func items<Item: Documented>(
        _ node: FileNode,
        at place: String,
        as type: Item.Type = Item.self
    ) throws(CommandFailure) -> [Item] {
        guard case .list(let nodes) = node.content else {
            throw .file(self.path, line: node.line, member: place, Texts.expectedList)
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
    func item<Item: Documented>(
        _ node: FileNode,
        at place: String,
        as type: Item.Type = Item.self,
        validate: (Item) throws(FlagsError) -> Void = { _ in }
    ) throws(CommandFailure) -> Item {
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
    func string(_ member: FileNode.Member) throws(CommandFailure) -> String {
        if case .scalar(.string(let text)) = member.node.content { return text }
        let reason = member.node.faults().first?.reason ?? Texts.expectedString(member.name)
        throw .file(self.path, line: member.line, member: member.name, reason)
    }

    /// An error in a line.
    func failure(at line: Int?, member: String = "", _ message: String) -> CommandFailure {
        .file(self.path, line: line, member: member, message)
    }
}

extension DeclarativeFile {
    /// Reads a list of rules, or an object with the list in `rules`.
    func rules() throws(CommandFailure) -> [Rule] {
        guard case .object(let members) = self.root.content else {
            return try self.items(self.root, at: "")
        }
        guard let rules = members.first, members.count == 1, rules.name == "rules" else {
            throw self.failure(
                at: self.root.line,
                "expected a list of rules, or an object with only the member 'rules'"
            )
        }
        return try self.items(rules.node, at: "rules")
    }

    /// Reads a release plan: a list of steps, or an object with `steps` and `guardrails`.
    func plan() throws(CommandFailure) -> ReleasePlan {
        var root = self.root.expandingTextForms
        if case .list = root.content {
            root = FileNode(
                .object([FileNode.Member(name: "steps", line: root.line, node: root)]),
                line: root.line
            )
        }
        return try self.item(root, at: "") { (plan) throws(FlagsError) in try plan.validate() }
    }

    /// A segment; the key may be left out, and must be `key` otherwise.
    func segment(_ key: String) throws(CommandFailure) -> SegmentDefinition {
        guard case .object(var members) = self.root.content else {
            throw self.failure(at: self.root.line, Texts.expectedObject)
        }
        if !members.contains(where: { $0.name == "key" }) {
            let node = FileNode(.scalar(.string(key)), line: self.root.line)
            members.append(FileNode.Member(name: "key", line: self.root.line, node: node))
        }
        let node = FileNode(.object(members), line: self.root.line)
        let definition = try self.item(node, at: "", as: SegmentDefinition.self) {
            (definition) throws(FlagsError) in try definition.validate()
        }
        guard definition.key == key else {
            throw self.failure(
                at: node.line(of: "key"),
                "the file has segment \(definition.key), but the command is about segment \(key)"
            )
        }
        return definition
    }
}
