import ArgumentParser
import FoundationEssentials
import RepositoryTestKit
import Testing

@testable import CLI

@Suite struct CommandReferenceTests {
    private static let path = "Sources/Documentation/Reference/Commands.md"

    @Test("The command reference says what the help says")
    func pageIsCurrent() throws {
        let page = CommandReference(try CommandDescription.program()).text
        if ProcessInfo.processInfo.environment["BANDERA_UPDATE_MANUAL"] != nil {
            try Data(page.utf8).write(to: URL(filePath: "\(Repository.root)/\(Self.path)"))
        }
        let isCurrent = try Repository.text(Self.path) == page
        #expect(isCurrent, "run ./cluster/test --update-manual")
    }

    @Test func everyCommandHasAnExample() {
        let lacking = Bandera.leaves("").filter {
            CommandExamples.lines(of: $0.split(separator: " ").map(String.init), beside: "").isEmpty
        }
        #expect(lacking == [])
    }

    /// The suite Web runs all others.
    @Test func theExamplesThatCannotRunAreUnderstood() throws {
        for line in CommandExamples.script.split(separator: "\n") where line.hasPrefix("~") {
            _ = try Bandera.parseAsRoot(line.split(separator: " ").dropFirst(2).map(String.init))
        }
    }
}

/// The help of all commands as one Markdown page.
private struct CommandReference {
    /// An option that so many commands share is described only once.
    private static let sharedMin = 10

    private let pages: [ManPage]
    /// The table rows of the shared options.
    private let shared: Set<String>

    init(_ program: CommandDescription) {
        self.pages = ManPage(command: program, path: [program.commandName]).tree
        let rows = self.pages.flatMap(\.command.parameters).filter { !$0.isPositional }
        let groups = Dictionary(grouping: rows, by: Self.row).filter { $1.count >= Self.sharedMin }
        // Of options with one name, only the most frequent: commands refer to them by name.
        self.shared = Set(
            Dictionary(grouping: groups, by: { Self.usage($0.value[0]) }).values.compactMap {
                rivals in
                rivals.max { ($0.value.count, $0.key) < ($1.value.count, $1.key) }?.key
            }
        )
    }

    var text: String {
        let head = """
            <!-- Generated from the help by ./cluster/test --update-manual. Do not edit. -->
            # Command reference

            Every command of `bandera`, as `--help` describes it. [Command line](CommandLine.md) explains \
            profiles, output formats and scripts.
            """
        let options = ["## Shared options", Self.table("option", self.shared.sorted())]
        return ([head] + self.pages.flatMap(self.section) + options).joined(separator: "\n\n")
            + "\n"
    }

    private func section(_ page: ManPage) -> [String] {
        let command = page.command
        let level = page.path.count > 2 ? "###" : "##"
        var blocks = [
            "\(level) \(page.path.joined(separator: " "))", Self.escaped(command.abstract ?? ""),
        ]
        blocks += (command.discussion ?? "").split(separator: "\n\n").map { paragraph in
            paragraph.hasPrefix(" ") || paragraph.contains("\n")
                ? "```text\n\(paragraph)\n```" : Self.escaped(String(paragraph))
        }
        let children = command.children.map { child in
            let link = "[`\(child.commandName)`](#\(page.name)-\(child.commandName))"
            return "| \(link) | \(Self.escaped(child.abstract ?? "")) |"
        }
        let own = command.parameters.map(Self.row).filter { !self.shared.contains($0) }
        let names = command.parameters.filter { self.shared.contains(Self.row($0)) }
            .compactMap { $0.spellings.max { $0.count < $1.count } }
            .filter { $0 != "--help" && $0 != "--version" }.map { "`\($0)`" }
        if !children.isEmpty { blocks.append(Self.table("command", children)) }
        if !own.isEmpty { blocks.append(Self.table("argument or option", own)) }
        if !names.isEmpty {
            blocks.append("[Shared options](#shared-options): \(names.joined(separator: ", ")).")
        }
        return blocks
    }

    private static func table(_ title: String, _ rows: [String]) -> String {
        (["| \(title) | description |", "|---|---|"] + rows).joined(separator: "\n")
    }

    private static func row(_ parameter: CommandDescription.Parameter) -> String {
        let text = parameter.sentences.joined(separator: " ").replacing("\n", with: " ")
        return "| `\(self.usage(parameter).replacing("|", with: "\\|"))` | \(self.escaped(text)) |"
    }

    private static func usage(_ parameter: CommandDescription.Parameter) -> String {
        let value = "<\(parameter.valueName ?? "value")>"
        if parameter.isPositional { return parameter.isOptional ? "[\(value)]" : value }
        return parameter.spellings.joined(separator: ", ")
            + (parameter.kind == "flag" ? "" : " " + value)
    }

    private static func escaped(_ text: String) -> String {
        text.map { "\\*<|[$~".contains($0) ? "\\\($0)" : String($0) }.joined()
    }
}
