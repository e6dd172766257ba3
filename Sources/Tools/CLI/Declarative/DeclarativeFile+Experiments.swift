internal import Experiments
internal import Flags

extension DeclarativeFile {
    /// Reads the plan of an experiment.
    func experimentPlan() throws(CommandFailure) -> ExperimentPlan {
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
                node = node.expanding(FlagMetric.init(text:))
            } else if member.name == "guardrails", case .list(let items) = node.content {
                node = FileNode(
                    .list(items.map { $0.expanding(Guardrail.init(text:)) }),
                    line: node.line
                )
            }
            return Member(name: member.name, line: member.line, node: node)
        }
        return FileNode(.object(expanded), line: self.line)
    }

    private func expanding(_ read: (String) throws(FlagsError) -> some Documented) -> FileNode {
        guard case .scalar(.string(let text)) = self.content else { return self }
        do {
            return FileNode(.scalar(try read(text).document), line: self.line)
        } catch {
            return FileNode(.invalid(Table.printable(error.message)), line: self.line)
        }
    }
}
