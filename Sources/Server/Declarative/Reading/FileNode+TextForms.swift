internal import Advice
package import Flags

/// Objects that a file can write as one line of text.
extension FileNode {
    /// The object that a string stands for; any other node stays as it is.
    package func expanding(_ read: (String) throws(FlagsError) -> Value) -> FileNode {
        guard case .scalar(.string(let text)) = self.content else { return self }
        do {
            return FileNode(.scalar(try read(text)), line: self.line)
        } catch {
            return FileNode(.invalid(FileTexts.printable(error.message)), line: self.line)
        }
    }

    /// A list of a flag's rules, with objects in place of texts.
    package var expandingRules: FileNode {
        self.mappingItems { item in
            item.asOneLine.expanding { (text) throws(FlagsError) in try Rule(text: text).document }
        }
    }

    /// A flag with objects in place of the texts of its rules.
    var expandingFlagRules: FileNode { self.replacingRules(\.expandingRules) }

    /// The same for a segment.
    package var expandingSegmentRules: FileNode {
        self.replacingRules { rules in
            rules.mappingItems { item in
                item.expanding { (text) throws(FlagsError) in
                    .document(["clauses": .documents(try [Clause](text: text))])
                }
            }
        }
    }

    /// YAML reads `staff: role in STAFF → on` as an object.
    private var asOneLine: FileNode {
        guard case .object(let members) = self.content, members.count == 1,
            !["id", "description", "clauses", "serve"].contains(members[0].name),
            case .scalar(.string(let text)) = members[0].node.content
        else { return self }
        return FileNode(.scalar(.string("\(members[0].name): \(text)")), line: self.line)
    }

    private func mappingItems(_ transform: (FileNode) -> FileNode) -> FileNode {
        guard case .list(let items) = self.content else { return self }
        return FileNode(.list(items.map(transform)), line: self.line)
    }

    private func replacingRules(_ transform: (FileNode) -> FileNode) -> FileNode {
        guard case .object(let members) = self.content else { return self }
        let replaced = members.map {
            $0.name == "rules" ? Member(name: $0.name, line: $0.line, node: transform($0.node)) : $0
        }
        return FileNode(.object(replaced), line: self.line)
    }
}
