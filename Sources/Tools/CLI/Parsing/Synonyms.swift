internal import ArgumentParser

/// Rewrites the words and options that people know from other programs, where they can mean only one thing here.
enum Synonyms {
    /// Words, and the names of the commands that do the same.
    private static let commands: [(words: Set<String>, names: Set<String>)] = [
        (["get", "show", "describe", "view", "inspect", "info"], ["get", "show"]),
        (["ls"], ["list"]),
        (Self.creations, ["create", "put", "save", "set", "add", "start", "issue"]),
        (["update", "edit", "set"], ["update", "put", "save"]),
        (["delete", "remove", "rm", "del"], ["delete", "remove", "revoke", "cancel"]),
        (["eval"], ["evaluate"]), (["why"], ["explain"]), (["feature"], ["flag"]),
        (["env"], ["environment"]), (["org"], ["organization"]), (["cert"], ["certificates"]),
        (["user"], ["member"]), (["companies"], ["company"]), (["approval"], ["proposal"]),
        (["rollout"], ["release"]),
    ]
    private static let creations: Set = ["create", "add", "new"]

    /// Options, each with the arguments that replace it in a command that lacks it.
    private static let options: [String: [String]] = [
        "--env": ["--environment"], "--org": ["--organization"], "--json": ["--output", "json"],
        "-y": ["--yes"], "-m": ["--reason"], "--message": ["--reason"], "--attr": ["--attribute"],
        "--since": ["--from"], "--until": ["--to"], "--from": ["--since"], "--to": ["--until"],
        "--percent": ["--rollout"], "--percentage": ["--rollout"], "--users": ["--user"],
        "--when": ["--if"], "--where": ["--if"], "--rule": ["--if"], "--all": ["--everybody"],
    ]
    /// The options with a value that may come before the command.
    private static let leading: Set = [
        "-e", "--env", "--environment", "-o", "--output", "--profile",
    ]

    /// The arguments with the names of their command first; unchanged if they name none.
    static func command(in arguments: [String]) -> [String] {
        guard arguments.first != "help" else {
            return ["help"]
                + self.command(in: Array(arguments.dropFirst())).prefix { $0 != "--if-revision" }
        }
        var rest = arguments[...]
        var (path, moved, verb, isPlural) = (CommandPath(), [String](), "", false)
        while !path.children.isEmpty {
            while let option = rest.first, self.leading.contains(option), rest.count > 2 {
                moved += rest.prefix(2)
                rest = rest.dropFirst(2)
            }
            guard let word = rest.first, !word.hasPrefix("-") else { break }
            rest.removeFirst()
            verb = word.lowercased()
            if let child = self.child(verb, of: path) {
                isPlural = verb.hasSuffix("s") && !child.name.hasSuffix("s")
                path = child
            } else if path.names.isEmpty, let found = self.command(ofVerb: verb, before: &rest) {
                path = found
            } else {
                return arguments
            }
        }
        if isPlural, !rest.contains("--help"), let list = path.child("list") { path = list }
        guard path.children.isEmpty || moved.isEmpty else { return arguments }
        // These commands also change an object that exists.
        if self.creations.contains(verb), !path.command.configuration.aliases.contains(verb),
            ["put", "save"].contains(path.name), !rest.contains("--if-revision"),
            self.spellings(of: path).contains("--if-revision")
        {
            let end = rest.firstIndex(of: "--") ?? rest.endIndex
            rest.insert(contentsOf: ["--if-revision", "0"], at: end)
        }
        return path.names + moved + rest
    }

    /// The arguments with the options of their command in place of others' names.
    static func options(in arguments: [String]) -> [String] {
        let end = arguments.firstIndex(of: "--") ?? arguments.endIndex
        let names = arguments[..<end].map { String($0.prefix { $0 != "=" }) }
        guard names.contains(where: { self.options[$0] != nil }) else { return arguments }
        let known = self.spellings(of: CommandPath(leading: arguments))
        return zip(arguments, names).flatMap { argument, name -> [String] in
            guard !known.contains(name), let own = self.options[name], known.contains(own[0]) else {
                return [argument]
            }
            return [own[0] + argument.dropFirst(name.count)] + own.dropFirst()
        } + arguments[end...]
    }

    /// The only command of a group that a word means, in the singular or the plural.
    static func child(_ word: String, of group: CommandPath) -> CommandPath? {
        let forms = [word] + (word.hasSuffix("s") ? [String(word.dropLast())] : [])
        if let child = forms.lazy.compactMap(group.child).first { return child }
        let names = self.commands.filter { !$0.words.isDisjoint(with: forms) }.flatMap(\.names)
        let found = group.children.filter { names.contains($0.name) }
        return found.count == 1 ? found[0] : nil
    }

    /// The command of a verb that comes first, as in `get flags`, or that only flags have, as in `on KEY`.
    private static func command(
        ofVerb verb: String,
        before rest: inout ArraySlice<String>
    ) -> CommandPath? {
        let root = CommandPath()
        if let noun = rest.first?.lowercased(), let group = self.child(noun, of: root),
            !group.children.isEmpty
        {
            rest.removeFirst()
            let isAll = verb == "get" && rest.first?.hasPrefix("-") != false
            return self.child(isAll ? "list" : verb, of: group)
        }
        let owners = root.children.filter { self.child(verb, of: $0) != nil }
        return owners.map(\.name) == ["flag"] ? owners[0].child(verb) : nil
    }

    private static func spellings(of path: CommandPath) -> Set<String> {
        guard path.children.isEmpty else { return [] }
        return Set(
            (try? CommandDescription.of(path.command))?.parameters.flatMap(\.spellings) ?? []
        )
    }
}
