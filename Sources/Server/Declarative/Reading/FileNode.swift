package import Flags

/// A value in a file, with its line.
package struct FileNode: Sendable {
    /// What the value is.
    package enum Content: Sendable {
        case scalar(Value)
        case list([FileNode])
        case object([Member])
        /// A scalar that means nothing here, and what to do about it.
        case invalid(String)
    }

    /// One member of an object.
    package struct Member: Sendable {
        package let name: String
        /// The line of the name, from 1.
        package let line: Int?
        package let node: FileNode

        package init(name: String, line: Int?, node: FileNode) {
            (self.name, self.line, self.node) = (name, line, node)
        }
    }

    package let content: Content
    /// From 1; `nil` for what is not in the file.
    package let line: Int?
    /// Whether it is a number that is written as a float, such as `2.0`.
    private(set) var isFloat = false

    /// The value without its lines.
    package var value: Value {
        switch self.content {
        case .scalar(let value): value
        case .list(let nodes): .array(nodes.map(\.value))
        case .object(let members):
            .object(
                members.map { Value.Field(name: $0.name, value: $0.node.value) }
                    .sorted { $0.name < $1.name }
            )
        case .invalid: .null
        }
    }

    /// What is wrong with scalars by themselves, each with its place such as `rules[0]/serve`.
    ///
    /// In data of the user's own, such as the value of a variation, there may be nothing.
    func faults(isData: Bool = false) -> [(member: String, line: Int?, reason: String)] {
        switch self.content {
        case .scalar: return []
        case .invalid(let reason): return [("", self.line, reason)]
        case .list(let nodes):
            return nodes.enumerated().flatMap { index, node in
                node.faults(isData: isData).map { fault in
                    (Self.path("[\(index)]", fault.member), fault.line, fault.reason)
                }
            }
        case .object(let members):
            return members.flatMap { member in
                if case .scalar(.null) = member.node.content, !isData,
                    Self.neverEmpty.contains(member.name)
                {
                    return [(member.name, member.line, FileTexts.emptyMember(member.name))]
                }
                let isData = isData || Self.data.contains(member.name)
                return member.node.faults(isData: isData).map { fault in
                    (Self.path(member.name, fault.member), fault.line, fault.reason)
                }
            }
        }
    }

    /// The path of something that is within something else, such as `rules[0]/serve`.
    package static func path(_ outer: String, _ inner: String) -> String {
        outer.isEmpty || inner.isEmpty || inner.hasPrefix("[")
            ? outer + inner : "\(outer)/\(inner)"
    }

    /// Members whose default would be another decision than a value that was forgotten.
    private static let neverEmpty: Set<String> = [
        "enabled", "status", "rollout_percentage", "hold", "hold_ms", "approvals",
        "evaluations_min", "negate", "ignore_case", "locked", "target_plans", "target_roles",
        "target_companies", "target_regions", "plans", "roles", "companies", "regions", "rules",
        "clauses", "values", "targets", "prerequisites", "overrides", "weights", "included",
        "excluded", "guardrails", "share", "lenient",
    ]

    /// Members that hold data of the user's own.
    private static let data: Set<String> = ["value", "schema", "attributes"]

    /// The line of what a path such as `rules[0]/serve` names, or of the nearest thing around it.
    package func line(at path: String) -> Int? {
        let (name, index, rest) = FileItem.first(path)
        var node = self
        var line = self.line
        if !name.isEmpty {
            guard case .object(let members) = self.content,
                let member = members.first(where: { $0.name == name })
            else { return self.line }
            (node, line) = (member.node, member.line)
        }
        if let index {
            guard case .list(let nodes) = node.content, nodes.indices.contains(index) else {
                return line
            }
            (node, line) = (nodes[index], nodes[index].line)
        }
        return rest.isEmpty ? line : node.line(at: String(rest.dropFirst())) ?? line
    }

    /// The names of an object's members.
    package var names: [String] {
        if case .object(let members) = self.content { members.map(\.name) } else { [] }
    }

    /// Whether it is a flag that writes a variation as a float.
    package var writesFloats: Bool {
        guard case .list(let variations) = self.member("variations")?.content else { return false }
        return variations.contains { $0.member("value")?.isFloat == true }
    }

    /// The object without one member.
    func without(_ name: String) -> FileNode {
        guard case .object(let members) = self.content else { return self }
        return FileNode(.object(members.filter { $0.name != name }), line: self.line)
    }

    package func member(_ name: String) -> FileNode? {
        guard case .object(let members) = self.content else { return nil }
        return members.first { $0.name == name }?.node
    }

    /// The line of the first member called `name`, here or inside; `nil` when there is none.
    package func line(of name: String) -> Int? {
        switch self.content {
        case .scalar, .invalid: return nil
        case .list(let nodes):
            for node in nodes {
                if let line = node.line(of: name) { return line }
            }
        case .object(let members):
            for member in members {
                if member.name == name { return member.line }
                if let line = member.node.line(of: name) { return line }
            }
        }
        return nil
    }

    package init(_ content: Content, line: Int?) {
        self.content = content
        self.line = line
    }

    /// Creates a scalar that the file writes as `text`.
    package init(_ content: Content, written text: String, line: Int?) {
        self.init(content, line: line)
        if case .scalar(.number) = content {
            self.isFloat = !text.hasPrefix("0x") && Value.isFloat(text)
        }
    }
}
