internal import Flags

/// One error in a file.
struct FileProblem: Equatable, Sendable {
    let file: String
    /// From 1; `nil` for the file as a whole.
    let line: Int?
    /// Where it is, such as `flags[2]/rules[0]/serve`; empty for the file as a whole.
    let member: String
    let message: String
}

extension CommandFailure {
    /// The errors of a file, of which there must be one or more.
    static func file(_ problems: [FileProblem]) -> CommandFailure {
        let max = ProgramLimits.fileProblemsShownMax
        let problems = problems.sorted { ($0.file, $0.line ?? 0) < ($1.file, $1.line ?? 0) }
        var lines = problems.prefix(max).map { Texts.inFile($0.file, line: $0.line, $0.message) }
        if problems.count > max { lines.append("there are \(problems.count - max) more errors") }
        var failure = CommandFailure.usage(lines.joined(separator: "\nerror: "))
        failure.problems = problems
        return failure
    }

    /// One error of a file.
    static func file(
        _ path: String,
        line: Int?,
        member: String = "",
        _ message: String
    ) -> CommandFailure {
        .file([FileProblem(file: path, line: line, member: member, message: message)])
    }

    /// Prints the errors of the file for programs, if the output is JSON.
    func printProblems(_ settings: ConnectionSettings) {
        guard let document, OutputFormat.chosen(settings.output) == .json else { return }
        StandardStreams.output(document.rendered(.json))
    }

    /// The errors of the file, for programs; `nil` when it is another failure.
    var document: Document? {
        guard !self.problems.isEmpty else { return nil }
        return Document(text: "") { json in
            json.beginObject()
            json.members("errors", self.problems) { problem, json in
                json.beginObject()
                json.member("file", problem.file)
                json.name("line")
                if let line = problem.line { json.integer(line) } else { json.null() }
                json.member("member", problem.member)
                json.member("message", problem.message)
                json.endObject()
            }
            json.endObject()
        }
    }
}

extension ConnectionSource {
    /// Runs `read`, which reads options and files before the command connects.
    func reading<Item>(_ read: () throws(CommandFailure) -> Item) throws(CommandFailure) -> Item {
        do {
            return try read()
        } catch {
            if !error.problems.isEmpty {
                let environment = Files.environment
                error.printProblems(
                    try self.settings(environment: environment, read: Files.read)
                )
            }
            throw error
        }
    }
}
