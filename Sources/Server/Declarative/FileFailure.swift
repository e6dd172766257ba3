/// One error in a file.
package struct FileProblem: Equatable, Sendable {
    package let file: String
    /// From 1; `nil` for the file as a whole.
    package let line: Int?
    /// Where it is, such as `flags[2]/rules[0]/serve`; empty for the file as a whole.
    package let member: String
    package let message: String
}

/// The reason why files cannot be read, applied or exported.
package struct FileFailure: Error, Equatable, Sendable {
    /// Whether the files are valid, and the state of the cluster is in the way.
    package let isConflict: Bool
    /// One sentence without a full stop, or a line for each problem.
    package let what: String
    /// The advice for the user; may be empty.
    package let next: String
    package var problems: [FileProblem] = []

    package static func invalid(_ what: String, next: String = "") -> FileFailure {
        FileFailure(isConflict: false, what: what, next: next)
    }

    package static func conflict(_ what: String, next: String = "") -> FileFailure {
        FileFailure(isConflict: true, what: what, next: next)
    }

    /// The errors of a file, of which there must be one or more.
    package static func file(_ problems: [FileProblem]) -> FileFailure {
        let max = FileLimits.problemsShownMax
        let problems = problems.sorted { ($0.file, $0.line ?? 0) < ($1.file, $1.line ?? 0) }
        var lines = problems.prefix(max).map {
            FileTexts.inFile($0.file, line: $0.line, $0.message)
        }
        if problems.count > max { lines.append("there are \(problems.count - max) more errors") }
        var failure = FileFailure.invalid(lines.joined(separator: "\nerror: "))
        failure.problems = problems
        return failure
    }

    /// One error of a file.
    package static func file(
        _ path: String,
        line: Int?,
        member: String = "",
        _ message: String
    ) -> FileFailure {
        .file([FileProblem(file: path, line: line, member: member, message: message)])
    }
}
