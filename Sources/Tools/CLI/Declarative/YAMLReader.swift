internal import Flags
internal import Yams

/// Reads YAML, with the core schema of YAML 1.2 and with merge keys.
struct YAMLReader {
    private let path: String
    private let marks: YAMLMarks
    private var count = 0

    private init(path: String, marks: YAMLMarks) {
        self.path = path
        self.marks = marks
    }

    /// The document in `text`; `nil` if there is none.
    static func read(_ text: String, path: String) throws(CommandFailure) -> FileNode? {
        var reader = YAMLReader(path: path, marks: YAMLMarks(text))
        let node: Node?
        do {
            // Scalars are resolved here: the rules of the parser are those of YAML 1.1.
            node = try Yams.compose(yaml: text, .basic)
        } catch {
            throw YAMLFailure.failure(error, in: text, path: path)
        }
        guard let node else { return nil }
        return try reader.read(node, depth: 1)
    }

    private mutating func read(_ node: Node, depth: Int) throws(CommandFailure) -> FileNode {
        self.count += 1
        let line = node.mark?.line
        // Each use of an alias counts, because aliases can make a small file very large.
        guard self.count <= ProgramLimits.fileNodesMax, depth <= ProgramLimits.fileDepthMax else {
            throw .usage(Texts.fileTooLarge(self.path, line: line))
        }
        switch node {
        case .scalar(let scalar):
            let text = self.marks.restored(scalar)
            return FileNode(
                YAMLScalar.content(text, tag: scalar.tag.rawValue),
                written: text,
                line: line
            )
        case .sequence(let sequence):
            if let refusal = YAMLScalar.refusal(of: sequence.tag.rawValue, for: "seq") {
                return FileNode(.invalid(refusal), line: line)
            }
            var nodes: [FileNode] = []
            for element in sequence { nodes.append(try self.read(element, depth: depth + 1)) }
            return FileNode(.list(nodes), line: line)
        case .mapping(let mapping):
            if let refusal = YAMLScalar.refusal(of: mapping.tag.rawValue, for: "map") {
                return FileNode(.invalid(refusal), line: line)
            }
            return FileNode(.object(try self.members(mapping, depth: depth)), line: line)
        case .alias:
            // The parser has already replaced aliases by their values.
            throw self.failure(at: line, "member names must be strings")
        }
    }

    private mutating func members(
        _ mapping: Node.Mapping,
        depth: Int
    ) throws(CommandFailure) -> [FileNode.Member] {
        var members: [FileNode.Member] = []
        var merged: [FileNode.Member] = []
        var names: Set<String> = []
        for (key, element) in mapping {
            let line = key.mark?.line
            guard case .scalar(let name) = key else {
                throw self.failure(at: line, "member names must be strings")
            }
            let node = try self.read(element, depth: depth + 1)
            if name.string == "<<", name.style == .plain {
                merged = try self.merged(node, at: line)
                continue
            }
            let text = self.marks.restored(name)
            guard names.insert(text).inserted else {
                throw self.failure(at: line, Texts.memberTwice(text))
            }
            members.append(FileNode.Member(name: text, line: line, node: node))
        }
        // Members of the mapping itself win, and of several merged mappings the first one.
        return members + merged.filter { names.insert($0.name).inserted }
    }

    /// The members of the mapping, or of the list of mappings, that a merge key names.
    private func merged(
        _ node: FileNode,
        at line: Int?
    ) throws(CommandFailure) -> [FileNode.Member] {
        let nodes = if case .list(let nodes) = node.content { nodes } else { [node] }
        var members: [FileNode.Member] = []
        for node in nodes {
            guard case .object(let others) = node.content else {
                throw self.failure(
                    at: line,
                    "the merge key '<<' needs an object, or a list of objects, such as *common"
                )
            }
            members += others
        }
        return members
    }

    private func failure(at line: Int?, _ message: String) -> CommandFailure {
        .file(self.path, line: line, message)
    }
}

/// Says why a text is not YAML, with the line.
private enum YAMLFailure {
    static func failure(_ error: any Error, in text: String, path: String) -> CommandFailure {
        if case .duplicatedKeysInMapping(let names, let context)? = error as? YamlError {
            return .file(path, line: context.mark.line, Texts.memberTwice(names.first ?? ""))
        }
        let (line, reason) = self.reason(error)
        let cause = SyntaxCause.find(in: text, line: line ?? 1, isJSON: false)
        return .file(path, line: cause?.line ?? line, cause?.reason ?? reason)
    }

    private static func reason(_ error: any Error) -> (line: Int?, String) {
        switch error as? YamlError {
        case .composer(_, "but found another document", let mark, _):
            return (
                mark.line, "the file has a second document after '---': put it into its own file"
            )
        case .scanner(let context, let problem, let mark, _),
            .parser(let context, let problem, let mark, _),
            .composer(let context, let problem, let mark, _):
            let place = context.map { " (\($0.text), which starts in line \($0.mark.line))" } ?? ""
            return (mark.line, "not valid YAML: \(problem)\(place)")
        case .reader(let problem, let offset, let value, let text):
            let line = offset.map { text.prefix($0).count(where: \.isNewline) + 1 }
            let code = String(value, radix: 16, uppercase: true)
            let digits = String(repeating: "0", count: max(0, 4 - code.count)) + code
            return (
                line,
                "not valid YAML: \(problem): write U+\(digits) as \"\\u\(digits)\", in double quotes"
            )
        default:
            return (nil, "not valid YAML: \(error)")
        }
    }
}
