package import Flags

/// An item of a file that is being read: finds not only the first error in it, but all.
///
/// What has an error is left out, and the rest is read again.
package struct FileItem {
    /// Such as `flags[2]`; empty for the whole file.
    private let place: String
    private let path: String
    private let node: FileNode
    package private(set) var problems: [FileProblem] = []

    /// The members that are left out, and the elements of lists.
    private var leftOut: Set<String> = []
    private var leftOutElements: [String: Set<Int>] = [:]
    /// Whether what is left no longer tells whether more is wrong.
    private var isSpent = false

    package init(_ node: FileNode, at place: String, of path: String) {
        self.node = node
        self.place = place
        self.path = path
    }

    /// The item, or `nil` when there are problems.
    package mutating func read<Item>(_ make: (Value) throws(FlagsError) -> Item) -> Item? {
        for fault in self.node.faults() {
            self.note(fault.member, fault.reason, line: fault.line)
            self.leaveOut(fault.member)
        }
        while !self.isSpent, self.problems.count < FileLimits.problemsShownMax {
            do throws(FlagsError) {
                let item = try make(self.rest.value)
                return self.problems.isEmpty ? item : nil
            } catch {
                self.take(error)
            }
        }
        return nil
    }

    private mutating func take(_ error: FlagsError) {
        let (name, index, end) = Self.first(error.member)
        var member = error.member
        var message = error.message
        // Elements are counted with those that are left out.
        if let index, let missing = self.leftOutElements[name] {
            var original = index
            for gone in missing.sorted() where gone <= original { original += 1 }
            member = "\(name)[\(original)]\(end)"
            var phrase = error.phrase
            if Phrase.numbered.contains(where: { $0.id == phrase.id }) {
                var number: Phrase? = .verbatim("\(original + 1)")
                phrase = phrase.replacing { $0.literal == nil ? nil : number.take() }
            }
            message = phrase.english.replacing(
                "\(name)[\(index)]",
                with: "\(name)[\(original)]",
                maxReplacements: 1
            )
        }
        self.note(member, message, line: self.line(of: member, message))
        self.leaveOut(member)
    }

    private mutating func note(_ member: String, _ message: String, line: Int?) {
        self.problems.append(
            FileProblem(
                file: self.path,
                line: line,
                member: FileNode.path(self.place, member),
                message: message
            )
        )
    }

    /// The line of a member, or of the name that a message quotes first.
    private func line(of member: String, _ message: String) -> Int? {
        let quoted = message.split(separator: "\"", omittingEmptySubsequences: false)
        let named = member.isEmpty && quoted.count > 2 ? self.node.line(of: String(quoted[1])) : nil
        return named ?? self.node.line(at: member)
    }

    /// Others refer to these members: without them, more would seem wrong than is.
    private static let basic: Set<String> = ["", "key", "id", "variations"]

    private mutating func leaveOut(_ member: String) {
        let (name, index, _) = Self.first(member)
        guard !Self.basic.contains(name), self.node.names.contains(name),
            !self.leftOut.contains(name)
        else {
            self.isSpent = true
            return
        }
        if let index {
            self.leftOutElements[name, default: []].insert(index)
            self.isSpent = self.isSpent || self.isEmpty(name)
        } else {
            self.leftOut.insert(name)
        }
    }

    /// Whether no element of a list is left: some lists must have one.
    private func isEmpty(_ name: String) -> Bool {
        guard case .object(let members) = self.node.content,
            case .list(let nodes)? = members.first(where: { $0.name == name })?.node.content
        else { return true }
        return self.leftOutElements[name]?.count == nodes.count
    }

    private var rest: FileNode {
        guard case .object(let members) = self.node.content, !self.problems.isEmpty else {
            return self.node
        }
        let left = members.filter { !self.leftOut.contains($0.name) }.map { member in
            guard let gone = self.leftOutElements[member.name],
                case .list(let nodes) = member.node.content
            else { return member }
            let rest = nodes.enumerated().filter { !gone.contains($0.offset) }.map(\.element)
            let list = FileNode(.list(rest), line: member.node.line)
            return FileNode.Member(name: member.name, line: member.line, node: list)
        }
        return FileNode(.object(left), line: self.node.line)
    }

    /// The first part of a path such as `rules[0]/serve`, its index, and the rest.
    package static func first(_ path: String) -> (name: String, index: Int?, rest: Substring) {
        let part = path.prefix { $0 != "/" }
        let rest = path.dropFirst(part.count)
        guard let bracket = part.lastIndex(of: "["), part.last == "]",
            let index = Int(part[part.index(after: bracket)...].dropLast())
        else { return (String(part), nil, rest) }
        return (String(part[..<bracket]), index, rest)
    }
}
