internal import Flags

extension DeclarativeFile {
    /// The fields of flags that the member `ignore` of an object names; `place` is that of the object.
    func ignoredFields(in object: FileNode, at place: String) throws(FileFailure) -> [Flag.Field] {
        guard let list = object.member("ignore") else { return [] }
        let member = FileNode.path(place, "ignore")
        guard case .list(let nodes) = list.content else {
            throw self.failure(
                at: list.line,
                member: member,
                "ignore must be a list, such as [state]"
            )
        }
        var fields: [Flag.Field] = []
        for node in nodes {
            guard case .string(let name) = node.value, FileSchema.ignorable.contains(name) else {
                let known = FileSchema.ignorable.joined(separator: ", ")
                let given = FileTexts.printable(String(node.value.json.prefix(80)))
                let message = "cannot ignore \(given): expected one of \(known)"
                throw self.failure(at: node.line, member: member, message)
            }
            switch Flag.Field(rawValue: name) {
            case nil: fields += [.enabled, .status, .rollout]
            // The on and off variations of the file could name none of the cluster's.
            case .variations?: fields += [.variations, .onVariation, .offVariation]
            case let field?: fields.append(field)
            }
        }
        return fields
    }
}
