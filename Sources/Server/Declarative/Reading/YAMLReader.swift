internal import Flags
internal import Glibc

/// Reads YAML, with the core schema of YAML 1.2 and with merge keys.
///
/// It checks the limits while it reads, because aliases can make a small file very large or deep.
struct YAMLReader {
    /// A value with an anchor, and the cost of each use.
    private struct Anchored {
        let node: FileNode
        /// The text of a scalar.
        let text: String?
        let values: Int
        let bytes: Int
        let height: Int
    }

    private let path: String
    private let events: YAMLEvents
    private var room: FileLimits
    private var anchors: [String: Anchored] = [:]
    /// The deepest level so far in the innermost value with an anchor.
    private var deepest = 0

    private init(_ text: [UInt8], path: String, room: FileLimits) {
        self.path = path
        self.events = YAMLEvents(text, path: path)
        self.room = room
    }

    /// The document in `text`; `nil` if there is none.
    ///
    /// With `joinsDocuments`, several documents become a list of those that are not empty.
    static func read(
        _ text: [UInt8],
        path: String,
        joinsDocuments: Bool,
        _ room: inout FileLimits
    ) throws(FileFailure) -> FileNode? {
        var reader = YAMLReader(text, path: path, room: room)
        guard Self.directives(in: text) <= FileLimits.directivesMax else {
            throw reader.failure(
                at: nil,
                "there are more than \(FileLimits.directivesMax) directives %TAG"
            )
        }
        var documents: [FileNode] = []
        while case let start = try reader.events.next(), start.kind == .document {
            guard joinsDocuments || documents.isEmpty else {
                throw reader.failure(
                    at: start.line,
                    "the file has a second document after '---': put it into its own file"
                )
            }
            reader.anchors = [:]
            let root = try reader.read(try reader.events.next(), depth: 1)
            _ = try reader.events.next()
            if joinsDocuments, case .scalar(.null) = root.content { continue }
            documents.append(root)
        }
        room = reader.room
        return documents.count > 1 ? FileNode(.list(documents), line: 1) : documents.first
    }

    private static func directives(in text: [UInt8]) -> Int {
        var (count, start) = (0, 0)
        while let found = text.index(of: "%", from: start) {
            start = found + 1
            let rest = text[start...]
            if rest.starts(with: "TAG ".utf8) || rest.starts(with: "TAG\t".utf8) { count += 1 }
        }
        return count
    }

    private mutating func spend(
        values: Int,
        bytes: Int,
        depth: Int,
        at line: Int
    ) throws(FileFailure) {
        self.room.values -= values
        self.room.bytes -= bytes
        self.deepest = max(self.deepest, depth)
        guard self.room.values >= 0, self.room.bytes >= 0, depth <= FileLimits.depthMax else {
            throw .invalid(FileTexts.fileTooLarge(self.path, line: line))
        }
    }

    private mutating func read(
        _ event: YAMLEvents.Event,
        depth: Int
    ) throws(FileFailure) -> FileNode {
        guard !event.anchor.isEmpty else { return try self.value(event, depth: depth) }
        let (before, outer) = (self.room, self.deepest)
        self.deepest = depth
        let node = try self.value(event, depth: depth)
        self.anchors[event.anchor] = Anchored(
            node: node,
            text: event.kind == .scalar ? event.text : nil,
            values: before.values - self.room.values,
            bytes: before.bytes - self.room.bytes,
            height: self.deepest - depth
        )
        self.deepest = max(self.deepest, outer)
        return node
    }

    private mutating func value(
        _ event: YAMLEvents.Event,
        depth: Int
    ) throws(FileFailure) -> FileNode {
        let line = event.line
        if event.kind == .alias {
            guard let known = self.anchors[event.text] else {
                throw self.failure(at: line, "not valid YAML: found undefined alias")
            }
            try self.spend(
                values: known.values,
                bytes: known.bytes,
                depth: depth + known.height,
                at: line
            )
            return known.node
        }
        let bytes = event.text.utf8.count + event.tag.utf8.count
        try self.spend(values: 1, bytes: bytes, depth: depth, at: line)
        if event.kind == .scalar {
            let content = YAMLScalar.content(event.text, tag: event.tag)
            return FileNode(content, written: event.text, line: line)
        }
        let isList = event.kind == .list
        let content: FileNode.Content =
            isList
            ? .list(try self.elements(depth: depth)) : .object(try self.members(depth: depth))
        let refusal =
            event.tag.isEmpty ? nil : YAMLScalar.refusal(of: event.tag, for: isList ? "seq" : "map")
        return FileNode(refusal.map { .invalid($0) } ?? content, line: line)
    }

    private mutating func elements(depth: Int) throws(FileFailure) -> [FileNode] {
        var nodes: [FileNode] = []
        while case let event = try self.events.next(), event.kind != .end {
            nodes.append(try self.read(event, depth: depth + 1))
        }
        return nodes
    }

    private mutating func members(depth: Int) throws(FileFailure) -> [FileNode.Member] {
        var members: [FileNode.Member] = []
        var merged: [FileNode.Member] = []
        var lines: [String: Int] = [:]
        while case let key = try self.events.next(), key.kind != .end {
            let name = try self.name(key, depth: depth)
            if let first = lines.updateValue(key.line, forKey: name) {
                throw self.failure(at: first, FileTexts.memberTwice(name))
            }
            let node = try self.read(try self.events.next(), depth: depth + 1)
            if name == "<<", key.isPlain {
                merged = try self.merged(node, at: key.line)
            } else {
                members.append(FileNode.Member(name: name, line: key.line, node: node))
            }
        }
        guard !merged.isEmpty else { return members }
        // Members of the mapping itself win, and of several merged mappings the first one.
        return members + merged.filter { lines.updateValue(0, forKey: $0.name) == nil }
    }

    private mutating func name(_ key: YAMLEvents.Event, depth: Int) throws(FileFailure) -> String {
        let text =
            key.kind == .alias ? self.anchors[key.text]?.text : key.kind == .scalar ? key.text : nil
        guard let text else { throw self.failure(at: key.line, "member names must be strings") }
        if !key.anchor.isEmpty { _ = try self.read(key, depth: depth) }
        try self.spend(
            values: 0,
            bytes: text.utf8.count + key.tag.utf8.count,
            depth: depth,
            at: key.line
        )
        return text
    }

    /// The members of the mapping, or of the list of mappings, that a merge key names.
    private func merged(
        _ node: FileNode,
        at line: Int?
    ) throws(FileFailure) -> [FileNode.Member] {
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

    private func failure(at line: Int?, _ message: String) -> FileFailure {
        .file(self.path, line: line, message)
    }
}

extension [UInt8] {
    /// The position of the next ASCII character; as fast in an unoptimized build.
    func index(of character: Unicode.Scalar, from start: Int) -> Int? {
        self.withUnsafeBytes { bytes in
            guard let base = bytes.baseAddress,
                let found = memchr(base + start, Int32(character.value), bytes.count - start)
            else { return nil }
            return UnsafeRawPointer(found) - base
        }
    }
}
