internal import Declarative
internal import Flags

extension CommandFailure {
    init(_ failure: FileFailure) {
        self.init(failure.isConflict ? .failed : .usage, failure.what, next: failure.next)
        self.problems = failure.problems
    }

    /// Runs `read`, and converts the failure of a file.
    static func catching<Item>(_ read: () throws -> Item) throws(CommandFailure) -> Item {
        do {
            return try read()
        } catch let failure as FileFailure {
            throw CommandFailure(failure)
        } catch {
            throw error as? CommandFailure ?? CommandFailure(.failed, "\(error)")
        }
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
