internal import ArgumentParser
internal import BanderaValues

/// The diagnosis of arguments that name no command, with the commands that the user may have meant.
struct CommandGuess {
    private static let suggestionsMax = 3
    private static let wordBytesMax = 64

    /// Words that are no `Synonyms` of a command, and the commands that come close.
    private static let related: [(words: Set<String>, names: [String])] = [
        (["get", "show", "describe", "view", "info", "inspect"], ["status", "list"]),
        (["search", "find", "log", "members", "nodes"], ["list"]),
        (["list", "ls", "members", "nodes"], ["status", "export", "query"]),
        (["create", "add", "new"], ["create", "add"]),
        (["put", "change", "rename"], ["update", "put", "set", "save"]),
        (
            ["delete", "remove", "rm", "del", "destroy"],
            ["archive", "delete", "remove", "revoke", "cancel", "abort"]
        ),
        (["stop", "cancel", "abort", "end"], ["stop", "cancel", "abort", "reject", "off"]),
        (["toggle", "switch"], ["on", "off"]),
        (["revert", "restore"], ["rollback", "undo"]),
        (["log", "logs"], ["history", "audit"]), (["accept"], ["approve"]), (["deny"], ["reject"]),
        (["compare"], ["diff"]),
        (["tenant", "project"], ["organization"]),
        (["server", "serve", "start", "run"], ["node", "demo"]),
        (["ui", "dashboard", "open"], ["panel"]), (["sync"], ["apply"]), (["migrate"], ["import"]),
    ]

    /// Commands that other programs have and this one does not need.
    private static let answers: [(words: Set<String>, next: String)] = [
        (
            ["auth", "config", "configure", "profile", "context"],
            "'bandera login URL' saves a profile, and 'bandera whoami' checks it; see 'bandera explain settings'"
        ),
        (
            ["flag schedule", "schedule create", "schedule add"],
            "add --at to a command, as in 'bandera flag on KEY --at \"2027-03-01 09:00\"'"
        ),
        (["flag rename"], "'bandera flag update KEY --name TEXT' changes the name; a key stays"),
        (["completion", "completions"], "use 'bandera --generate-completion-script bash'"),
    ]

    let failure: CommandFailure

    /// `nil` if the arguments name a command, or only a group.
    init?(_ arguments: [String]) {
        let all = arguments.dropFirst(arguments.first == "help" ? 1 : 0)
        let group = CommandPath(leading: all)
        let words = all.dropFirst(group.names.count)
        guard let word = words.first, group.isGroup else { return nil }
        guard !word.hasPrefix("-") else {
            guard words.contains(where: { group.child($0) != nil }) else { return nil }
            self.failure = CommandFailure(
                .usage,
                code: .usage,
                "an option comes before the command",
                next: "put options after the command, as in 'bandera flag list -o json'"
            )
            return
        }
        let typed = words.prefix { !$0.hasPrefix("-") }.prefix(3).map {
            String(decoding: $0.utf8.prefix(Self.wordBytesMax), as: UTF8.self)
        }
        self.failure = CommandFailure(
            .usage,
            code: .unknownCommand,
            "'\(group.text) \(Table.printable(typed[0]))' is not a command",
            next: Self.advice(for: typed.map { $0.lowercased() }, in: group)
        )
    }

    private static func advice(for words: [String], in group: CommandPath) -> String {
        if let answer = self.answers.first(where: {
            $0.words.contains((group.names + [words[0]]).joined(separator: " "))
        }) {
            return answer.next
        }
        let found = self.suggestions(for: words, in: group).prefix(self.suggestionsMax)
        guard !found.isEmpty else { return "'\(group.text) --help' lists the commands" }
        return "did you mean \(found.map { "'\($0.text)'" }.joined(separator: " or "))?"
    }

    /// The commands of the first kind of mistake that explains the words.
    private static func suggestions(for words: [String], in group: CommandPath) -> [CommandPath] {
        // The verb comes first, as in `list flags`.
        if words.count > 1 {
            let swapped = self.similar(to: words[1], in: group).flatMap {
                self.similar(to: words[0], in: $0)
            }
            if !swapped.isEmpty, self.spelled(like: words[0], in: group).isEmpty { return swapped }
        }
        let meant = self.similar(to: words[0], in: group)
        if !meant.isEmpty { return meant.flatMap { self.completing($0, with: words.dropFirst()) } }
        // The group is missing, as in `enable KEY`; flags are the usual subject.
        let groups =
            group.children.filter { $0.name == "flag" }
            + group.children.filter { $0.name != "flag" }
        let below = groups.compactMap { $0.child(words[0]) }
        if !below.isEmpty { return below.flatMap { self.completing($0, with: words.dropFirst()) } }
        // The group is too much, as in `flag export`.
        if let top = CommandPath().child(words[0]) {
            return self.completing(top, with: words.dropFirst())
        }
        return group.child("flag").map { self.similar(to: words[0], in: $0) } ?? []
    }

    /// Follows the remaining words as far as they are, or resemble, subcommands.
    private static func completing(
        _ path: CommandPath,
        with words: ArraySlice<String>
    ) -> [CommandPath] {
        let next = words.first.map { self.similar(to: $0, in: path) } ?? []
        return next.isEmpty ? [path] : next.flatMap { self.completing($0, with: words.dropFirst()) }
    }

    /// The commands of a group with the meaning or the spelling of a word.
    private static func similar(to word: String, in group: CommandPath) -> [CommandPath] {
        if let child = Synonyms.child(word, of: group) { return [child] }
        for (words, names) in self.related where words.contains(word) {
            let found = group.children.filter { names.contains($0.name) }
            if !found.isEmpty { return found }
        }
        return self.spelled(like: word, in: group)
    }

    /// The commands of a group of which a word is a plural, an abbreviation or a misspelling.
    private static func spelled(like word: String, in group: CommandPath) -> [CommandPath] {
        let stem = word.hasSuffix("s") ? String(word.dropLast()) : word
        let begun = group.children.filter {
            stem.count >= 3 && $0.name.hasPrefix(stem) || $0.name.dropLast() == word
        }
        guard begun.isEmpty else { return begun }
        var nearest = NearestName(to: word)
        for child in group.children { nearest.consider(child.name) }
        return group.children.filter { $0.name == nearest.found }
    }
}
