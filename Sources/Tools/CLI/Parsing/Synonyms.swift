internal import ArgumentParser

/// Rewrites the words and options that people know from other programs, where they can mean only one thing here.
enum Synonyms {
    /// Words, and the names of the commands that do the same; the first that a group has is meant.
    private static let commands: [(words: Set<String>, names: [String])] = [
        (["get", "show", "describe", "view", "inspect", "info", "status"], ["get", "show"]),
        (["ls"], ["list"]),
        (Self.creations, ["create", "put", "save", "set", "add", "start", "issue"]),
        (["update", "edit", "set"], ["update", "put", "save"]),
        (["delete", "remove", "rm", "del"], ["delete", "remove", "revoke", "cancel"]),
        (["eval"], ["evaluate"]), (["why"], ["explain"]), (["feature"], ["flag"]),
        (["env"], ["environment"]), (["org"], ["organization"]), (["cert"], ["certificates"]),
        (["user"], ["member"]), (["companies"], ["company"]), (["approval"], ["proposal"]),
        (["rollout"], ["release"]), (["signin"], ["login"]), (["signout"], ["logout"]),
        (["copy", "cp", "duplicate"], ["clone"]), (["kill"], ["emergency-rollback"]),
        (["log"], ["history"]), (["test", "check"], ["evaluate"]),
    ]
    /// The first words of a command line, and the command that they mean.
    private static let phrases: [[String]: [String]] = [
        ["auth", "login"]: ["login"], ["auth", "logout"]: ["logout"],
        ["auth", "status"]: ["whoami"], ["status"]: ["cluster", "status"],
    ]
    /// The commands that can also be typed after `flag`.
    private static let aboutFlags: Set = ["evaluate", "undo", "metrics", "release", "export"]
    /// The verbs that are about a flag if no other noun explains them; none of them removes or stops anything.
    private static let verbsOfFlags: Set = [
        "create", "new", "list", "ls", "get", "show", "describe", "history", "diff", "promote",
        "rollout", "schedule",
    ]
    private static let creations: Set = ["create", "add", "new"]

    /// Options, and the arguments that replace them in a command that lacks them; the first that it has are meant.
    private static let options: [(words: Set<String>, names: [String])] = [
        (["--env"], ["--environment"]), (["--org"], ["--organization"]),
        (["--json"], ["--output json"]), (["-y", "--force"], ["--yes"]),
        (["-m", "--message", "--comment"], ["--reason"]), (["--desc"], ["--description"]),
        (["--attr", "--attributes"], ["--attribute"]), (["--tags"], ["--tag"]),
        (["--since"], ["--from"]), (["--until"], ["--to"]), (["--from"], ["--since"]),
        (["--to"], ["--until"]), (["--percent", "--percentage", "--pct"], ["--rollout"]),
        (["--user", "--users", "--user-id", "--ids", "--members"], ["--user", "--include"]),
        (["--company", "--companies"], ["--company", "--attribute company --include"]),
        (["--plans"], ["--plan"]),
        (["--when", "--where", "--rule", "--condition", "--attribute", "--attr"], ["--if"]),
        (["--all", "--everyone"], ["--everybody"]), (["--from-file", "--csv"], ["--file"]),
        (["--stages"], ["--steps"]), (["--interval", "--every"], ["--hold"]),
        (["--default-value", "--off-value"], ["--default"]), (["--on-value"], ["--value"]),
        (["--variants", "--variations"], ["--values"]),
    ]
    /// Commands, and those that do the same with more options.
    private static let neighbors: [[String]: [[String]]] = [
        ["flag", "enable"]: [["flag", "on"]], ["flag", "disable"]: [["flag", "off"]],
        ["flag", "rollout"]: [["flag", "on"], ["release", "start"]],
        ["flag", "clone"]: [["flag", "promote"]],
        ["flag", "diff"]: [["environment", "diff", "--flag"]],
        ["segment", "put"]: [["segment", "add", "--only"]],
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
        let words = Array(arguments.prefix(2).prefix { !$0.hasPrefix("-") })
        if let meant = self.phrases[words] { return meant + arguments.dropFirst(words.count) }
        if words == ["flag", "schedule"],
            let scheduled = self.switched(later: arguments.dropFirst(2))
        {
            return scheduled
        }
        // A topic has no user.
        let namesUser = arguments.contains { argument in
            ["--user", "--company", "--plan"].contains(where: argument.hasPrefix)
        }
        if arguments.first == "why" || arguments.first == "explain" && namesUser {
            return ["flag", "explain"] + arguments.dropFirst()
        }
        var rest = arguments[...]
        var (path, moved, verb, isPlural) = (CommandPath(), [String](), "", false)
        while path.isGroup {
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
            } else if path.name == "flag", let found = self.child(verb, of: CommandPath()),
                Self.aboutFlags.contains(found.name)
            {
                path = found
            } else {
                return arguments
            }
        }
        if isPlural, !rest.contains("--help"), let list = path.child("list") { path = list }
        guard !path.isGroup || moved.isEmpty else { return arguments }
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

    /// The arguments with the noun `flag`; `nil` unless they begin with a verb that can lack it.
    static func addingNoun(to arguments: [String]) -> [String]? {
        // In `history prune`, the second word is no flag.
        guard let verb = arguments.first, self.verbsOfFlags.contains(verb),
            CommandPath(leading: arguments).names.count < 2
        else { return nil }
        return self.command(in: ["flag"] + arguments)
    }

    /// Other readings of arguments that their command does not take, the nearest first.
    static func readings(of arguments: [String]) -> [[String]] {
        let names = CommandPath(leading: arguments).names
        let rest = arguments.dropFirst(names.count)
        var others = (self.neighbors[names] ?? []).map { $0 + rest }
        if names == ["flag", "list"], rest.contains("--stale") {
            others.append(["flag", "stale"] + rest.filter { $0 != "--stale" })
        }
        return ([arguments] + others).map(self.options).filter { $0 != arguments }
    }

    /// The arguments with the options of their command in place of others' names.
    static func options(in arguments: [String]) -> [String] {
        let end = arguments.firstIndex(of: "--") ?? arguments.endIndex
        let known = self.spellings(of: CommandPath(leading: arguments))
        return arguments[..<end].flatMap { argument -> [String] in
            let name = String(argument.prefix { $0 != "=" })
            guard let own = self.option(name, among: known) else { return [argument] }
            return own.dropLast() + [own[own.count - 1] + argument.dropFirst(name.count)]
        } + arguments[end...]
    }

    /// The arguments that an option means, in a command with some spellings.
    static func option(_ name: String, among known: Set<String>) -> [String]? {
        guard !known.contains(name) else { return [name] }
        let names = self.options.filter { $0.words.contains(name) }.flatMap(\.names)
        return names.map { $0.split(separator: " ").map(String.init) }.first {
            known.isSuperset(of: $0.filter { $0.hasPrefix("-") })
        }
    }

    /// The command of a group that a word means, in the singular or the plural.
    static func child(_ word: String, of group: CommandPath) -> CommandPath? {
        let forms = [word] + (word.hasSuffix("s") ? [String(word.dropLast())] : [])
        if let child = forms.lazy.compactMap(group.child).first { return child }
        let names = self.commands.filter { !$0.words.isDisjoint(with: forms) }.flatMap(\.names)
        return names.lazy.compactMap(group.child).first
    }

    /// The switch that the arguments of `flag schedule` mean; `nil` without a time, which would make it act now.
    private static func switched(later arguments: ArraySlice<String>) -> [String]? {
        let verbs = ["--enable": "on", "--on": "on", "--disable": "off", "--off": "off"]
        let named = arguments.compactMap { verbs[$0] }
        guard named.count == 1, arguments.contains("--at") else { return nil }
        return ["flag"] + named + arguments.filter { verbs[$0] == nil }
    }

    /// The command of a verb that comes first, as in `get flags`, or that only flags have, as in `on KEY`.
    private static func command(
        ofVerb verb: String,
        before rest: inout ArraySlice<String>
    ) -> CommandPath? {
        let root = CommandPath()
        if let noun = rest.first?.lowercased(), let group = self.child(noun, of: root),
            group.isGroup
        {
            rest.removeFirst()
            let isAll = verb == "get" && rest.first?.hasPrefix("-") != false
            return self.child(isAll ? "list" : verb, of: group)
        }
        let owners = root.children.filter { self.child(verb, of: $0) != nil }
        return owners.map(\.name) == ["flag"] ? self.child(verb, of: owners[0]) : nil
    }

    /// All names of the options of a command.
    static func spellings(of path: CommandPath) -> Set<String> {
        guard !path.isGroup else { return [] }
        return Set(
            (try? CommandDescription.of(path.command))?.parameters.flatMap(\.spellings) ?? []
        )
    }
}
