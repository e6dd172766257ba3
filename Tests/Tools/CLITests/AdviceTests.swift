import Glibc
import RepositoryTestKit
import Testing

@testable import CLI

/// Holds the commands and options that errors, help and pages of the panel name against the parser.
@Suite struct AdviceTests {
    private static let exported = Result { try CommandDescription.program() }

    private let program: CommandDescription

    init() throws { self.program = try Self.exported.get() }

    @Test func everyCommandAndOptionInAdviceExists() throws {
        // `-u` belongs to journalctl.
        let options = Self.options(below: self.program).union(["-u"])
        var count = 0
        for path in try Repository.files(in: "Sources", suffix: ".swift") {
            let source = try Repository.text(path)
            let hasAdvice = ["bandera ", "next:", "suggesting("].contains { source.mentions($0) }
            guard hasAdvice else { continue }
            let text = Self.joined(source)
            for line in Self.commands(in: text) {
                count += 1
                #expect(self.fault(in: line) == nil, "\(path): bandera \(line)")
            }
            for advice in Self.pieces(of: text, after: "next: \"", until: "\"") {
                #expect(Self.options(in: advice).subtracting(options) == [], "\(path): \(advice)")
            }
        }
        #expect(count > 200, "the search no longer finds the advice")
    }

    @Test(arguments: [
        (#""use 'bandera flag show \(key)'""#, "show"),
        ("\"use 'bandera flag \"\n    + \"list --finished'\"", "--finished"),
        ("see 'bandera help \\\n    cluster heal'", "heal"),
        ("  bandera explain quora\n", "quora"), ("<code>bandera flags</code>", "flags"),
        (#"Invocation.current.suggesting("release redo")"#, "redo"),
    ])
    func findsWrongAdvice(source: String, word: String) {
        #expect(Self.commands(in: Self.joined(source)).map(self.fault) == [word])
    }

    /// The first word that the parser does not know.
    private func fault(in line: String) -> String? {
        var words = line.split(separator: " ").map(String.init).drop { $0 == "help" }
        var (path, command) = (CommandPath(), self.program)
        while let word = words.first, !path.children.isEmpty, word.first?.isLowercase == true {
            guard let child = path.child(word),
                let description = command.children.first(where: { $0.commandName == child.name })
            else { return word }
            (path, command, words) = (child, description, words.dropFirst())
        }
        if path.names == ["explain"], let topic = words.first, topic.first?.isLowercase == true,
            !HelpTopic.all.contains(where: { $0.name == topic })
        {
            return topic
        }
        let named = Self.options(in: line).subtracting(["--generate-completion-script"])
        return named.isEmpty ? nil : named.subtracting(Self.options(below: command)).min()
    }

    private static func options(below command: CommandDescription) -> Set<String> {
        Set(
            command.parameters.flatMap(\.spellings) + command.children.flatMap(self.options(below:))
        )
    }

    private static func options(in text: String) -> Set<String> {
        let words = text.split { !$0.isLetter && !$0.isNumber && $0 != "-" }
        return Set(words.filter { $0.hasPrefix("-") && $0.last?.isLetter == true }.map(String.init))
    }

    /// The words after `bandera` in quotes, in code of HTML, in lines of examples, and in suggestions.
    private static func commands(in text: String) -> [String] {
        [("'", "'"), ("`", "`"), ("<code>", "<"), ("\n", "|")].flatMap { opening, closing in
            self.pieces(of: text, after: opening + "bandera ", until: closing)
        } + self.pieces(of: text, after: "suggesting(\"", until: "\"")
    }

    /// Searches with the C library, because Swift's searches take minutes in an unoptimized build.
    private static func pieces(of text: String, after start: String, until end: String) -> [String]
    {
        text.withCString { first in
            var (pieces, rest) = ([String](), first)
            while let found = strstr(rest, start) {
                rest = UnsafePointer(found) + start.utf8.count
                let piece = UnsafeRawBufferPointer(
                    start: rest,
                    count: Int(strcspn(rest, end + "\n"))
                )
                pieces.append(String(decoding: piece, as: UTF8.self))
            }
            return pieces
        }
    }

    /// The source without indentation and comments, and with each string on one line.
    private static func joined(_ source: String) -> String {
        var text = ""
        for indented in self.pieces(of: "\n" + source, after: "\n", until: "") {
            let line = indented.withCString { String(cString: $0 + Int(strspn($0, " "))) }
            if text.hasSuffix("\""), line.hasPrefix("+ \"") {
                text.removeLast()
                text += line.dropFirst(3)
            } else if text.hasSuffix("\\") {
                text.removeLast()
                text += line
            } else if !line.hasPrefix("// ") {
                text += (text.hasSuffix("next:") ? " " : "\n") + line
            }
        }
        return text
    }
}
