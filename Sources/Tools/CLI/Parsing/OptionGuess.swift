/// The advice for arguments that a command does not take.
enum OptionGuess {
    private static let suggestionsMax = 3

    /// Commands whose name suggests something else.
    private static let answers = [
        ["flag", "rollback"]:
            "in an incident, use 'bandera flag emergency-rollback KEY'; 'bandera undo KEY' takes back the last change"
    ]

    /// Names the commands of the same group that have the unknown options.
    static func advice(for arguments: [String]) -> String? {
        let path = CommandPath(leading: arguments)
        guard !path.isGroup else { return nil }
        if let answer = self.answers[path.names] { return answer }
        let known = Synonyms.spellings(of: path)
        let unknown = arguments.prefix { $0 != "--" }.filter { $0.hasPrefix("--") }
            .map { String($0.prefix { $0 != "=" }) }
            .filter { Synonyms.option($0, among: known) == nil }
        guard let first = unknown.first, path.names.count > 1 else { return nil }
        let others = CommandPath(leading: path.names.dropLast()).children.filter { other in
            let known = Synonyms.spellings(of: other)
            return unknown.allSatisfy { Synonyms.option($0, among: known) != nil }
        }
        let names = others.prefix(self.suggestionsMax).map { "'\($0.text)'" }
        return names.isEmpty
            ? nil : "\(Table.printable(first)) is an option of \(names.joined(separator: ", "))"
    }
}
