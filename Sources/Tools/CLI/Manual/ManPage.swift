/// A page of section 1 of the manual.
///
/// It has no date, so that the same program always writes the same bytes.
struct ManPage {
    let command: CommandDescription
    /// The words that users type, such as `bandera cluster add`.
    let path: [String]

    /// This page and the pages of all subcommands.
    var tree: [ManPage] { [self] + self.children.flatMap(\.tree) }

    var name: String { self.path.joined(separator: "-") }

    /// The content of the file.
    var text: String {
        let abstract = self.command.abstract ?? ""
        let description = abstract + (self.command.discussion.map { "\n\n" + $0 } ?? "")
        let parameters = self.command.parameters
        let commands = self.children.flatMap { child in
            [".TP", Roff.bold(child.name) + "(1)", Roff.escaped(child.command.abstract ?? "")]
        }
        let parents = self.path.indices.dropFirst().map { end in
            Roff.bold(self.path[..<end].joined(separator: "-")) + "(1)"
        }
        let sections: [(title: String, lines: [String])] = [
            ("NAME", [Roff.escaped("\(self.name) - \(abstract)")]),
            ("SYNOPSIS", self.synopsis),
            ("DESCRIPTION", Roff.paragraphs(description)),
            ("COMMANDS", commands),
            ("ARGUMENTS", parameters.filter(\.isPositional).flatMap(\.entry)),
            ("OPTIONS", parameters.filter { !$0.isPositional }.flatMap(\.entry)),
            ("SEE ALSO", parents.isEmpty ? [] : [parents.joined(separator: ", ")]),
        ]
        let title = Roff.escaped(self.name.uppercased())
        var lines = [
            ".TH \(title) 1 \"\" \"Bandera \(ProgramVersion.text)\" Bandera", ".nh", ".ad l",
        ]
        for section in sections where !section.lines.isEmpty {
            lines += [".SH \(section.title)"] + section.lines
        }
        return lines.joined(separator: "\n") + "\n"
    }

    private var children: [ManPage] {
        self.command.children.map { ManPage(command: $0, path: self.path + [$0.commandName]) }
    }

    private var synopsis: [String] {
        var words = [Roff.bold(self.path.joined(separator: " "))]
        if !self.children.isEmpty { words.append(Roff.italic("command")) }
        for parameter in self.command.parameters
        where parameter.isPositional || !parameter.isOptional {
            let usage = parameter.usage(separator: "|")
            words.append(parameter.isOptional ? "[\(usage)]" : usage)
        }
        return words + ["[\(Roff.italic("options"))]"]
    }
}

extension CommandDescription.Parameter {
    fileprivate var entry: [String] {
        [".TP", self.usage(separator: ", ")] + self.sentences.map(Roff.escaped)
    }

    fileprivate func usage(separator: String) -> String {
        let value = Roff.italic(self.valueName ?? "value")
        if self.isPositional { return value }
        let names = self.spellings.map(Roff.bold)
        return names.joined(separator: separator) + (self.kind == "flag" ? "" : " " + value)
    }
}
