internal import Declarative

extension CommandFailure {
    init(_ failure: FileFailure) {
        self.init(
            failure.isConflict ? .failed : .usage,
            code: failure.isConflict ? .fileConflict : .invalidFile,
            failure.what,
            next: failure.next
        )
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

    /// Prints the errors of a file for programs, also if the output is JSON only by default.
    func printProblems(_ output: OutputFormat?) {
        guard !self.problems.isEmpty, OutputFormat.chosen(output) == .json else { return }
        StandardStreams.output(self.problemLine)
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
                    try self.settings(environment: environment, read: Files.read).output
                )
            }
            throw error
        }
    }
}
