internal import Declarative
internal import Experiments
internal import FlagStore
internal import Flags

/// Files with one object, which the options of commands name.
extension DeclarativeFile {
    /// Reads a list of rules, or an object with the list in `rules`.
    func rules() throws(FileFailure) -> [Rule] {
        guard case .object(let members) = self.root.content else {
            return try self.items(self.root.expandingRules, at: "")
        }
        guard let rules = members.first, members.count == 1, rules.name == "rules" else {
            throw self.failure(
                at: self.root.line,
                "expected a list of rules, or an object with only the member 'rules'"
            )
        }
        return try self.items(rules.node.expandingRules, at: "rules")
    }

    /// Reads a release plan: a list of steps, or an object with `steps` and `guardrails`.
    func plan() throws(FileFailure) -> ReleasePlan {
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
    func segment(_ key: String) throws(FileFailure) -> SegmentDefinition {
        guard case .object(var members) = self.root.content else {
            throw self.failure(at: self.root.line, FileTexts.expectedObject)
        }
        if !members.contains(where: { $0.name == "key" }) {
            let node = FileNode(.scalar(.string(key)), line: self.root.line)
            members.append(FileNode.Member(name: "key", line: self.root.line, node: node))
        }
        // Those of 'segment get' that only the cluster sets.
        let stamps = ["created_at", "created_by", "updated_at", "updated_by", "revision"]
        members.removeAll { stamps.contains($0.name) }
        let node = FileNode(.object(members), line: self.root.line).expandingSegmentRules
        let definition = try self.item(node, at: "", as: SegmentDefinition.self) {
            (definition) throws(FlagsError) in _ = try definition.divided()
        }
        guard definition.key == key else {
            throw self.failure(
                at: node.line(of: "key"),
                "the file has segment \(definition.key), but the command is about segment \(key)"
            )
        }
        return definition
    }

    /// The revision at which 'segment get' has written the file; `nil` for other files.
    var readRevision: Revision? {
        guard case .object(let members) = self.root.content,
            case .scalar(.number(let number))? = members.first(where: { $0.name == "revision" })?
                .node.content
        else { return nil }
        return UInt64(exactly: number).map { Revision($0) }
    }

    /// Reads the plan of an experiment.
    func experimentPlan() throws(FileFailure) -> ExperimentPlan {
        try self.item(self.root.expandingTextForms, at: "")
    }
}

extension FileNode {
    /// A plan in which the text forms of the goal and the guardrails are replaced by their objects.
    var expandingTextForms: FileNode {
        guard case .object(let members) = self.content else { return self }
        let expanded = members.map { member in
            var node = member.node
            if member.name == "goal" {
                node = node.expanding(as: FlagMetric.init(text:))
            } else if member.name == "secondary_goals", case .list(let items) = node.content {
                node = FileNode(
                    .list(items.map { $0.expanding(as: FlagMetric.init(text:)) }),
                    line: node.line
                )
            } else if member.name == "guardrails", case .list(let items) = node.content {
                node = FileNode(
                    .list(items.map { $0.expanding(as: Guardrail.init(text:)) }),
                    line: node.line
                )
            }
            return Member(name: member.name, line: member.line, node: node)
        }
        return FileNode(.object(expanded), line: self.line)
    }

    private func expanding(as read: (String) throws(FlagsError) -> some Documented) -> FileNode {
        self.expanding { (text) throws(FlagsError) in try read(text).document }
    }
}
