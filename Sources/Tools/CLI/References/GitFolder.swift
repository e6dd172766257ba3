internal import LocalCluster

/// The files of a folder that git does not ignore.
///
/// git lists them itself, so that every source of ignore rules applies.
struct GitFolder {
    private static let timeout = Duration.seconds(600)

    let path: String
    /// Relative to `path`, sorted; file names need not be UTF-8.
    private(set) var files: [[UInt8]] = []
    /// `nil` outside a repository, and before the first commit.
    private(set) var commit: String?

    init(_ path: String, excluding patterns: [String]) async throws {
        guard !path.isEmpty, Files.exist(path + "/.") else {
            throw CommandFailure.usage("cannot scan \(path): it is not a folder")
        }
        self.path = path
        let scratch = try ScratchFolder(under: "/tmp")
        defer { scratch.remove() }
        var list = ["ls-files", "-z", "--cached", "--others", "--exclude-standard", "--", "."]
        list += patterns.map { ":(exclude)\($0)" }
        let head = try await self.git(["rev-parse", "--verify", "--quiet", "HEAD"])
        if head.isSuccess {
            self.commit = String(decoding: head.output.dropLast(), as: UTF8.self)
        } else if head.error.hasPrefix("fatal: not a git repository") {
            // With an empty repository elsewhere, git still applies the folder's .gitignore files.
            _ = try await self.git(["init", "--quiet", "--bare", scratch.path])
            list = ["--git-dir", scratch.path, "--work-tree", "."] + list
        }
        let listed = try await self.git(list)
        // git only warns about a folder that it cannot open.
        guard listed.isSuccess, !listed.error.contains("could not open directory") else {
            throw CommandFailure(
                .failed,
                "cannot list the files of \(path): \(listed.error)",
                next: "check that git is installed and that 'git status' works in the folder"
            )
        }
        // A file with a merge conflict is listed several times.
        self.files = Set(listed.output.split(separator: 0).map { Array($0) })
            .sorted { $0.lexicographicallyPrecedes($1) }
    }

    private func git(
        _ arguments: [String]
    ) async throws -> (isSuccess: Bool, output: [UInt8], error: String) {
        let scratch = try ScratchFolder(under: "/tmp")
        defer { scratch.remove() }
        let (output, error) = ("\(scratch.path)/output", "\(scratch.path)/error")
        // Not the caller's token, and not the GIT_DIR of a hook, which may be another repository.
        let variables = Files.environment.filter {
            ["PATH", "HOME", "XDG_CONFIG_HOME"].contains($0.key) || $0.key.hasPrefix("GIT_CONFIG")
        }
        let process = try ChildProcess.spawn(
            "/usr/bin/env",
            // The file system monitor is a program that the scanned repository could name.
            arguments: ["git", "-c", "core.fsmonitor=", "-C", self.path] + arguments,
            environment: variables.map { "\($0.key)=\($0.value)" },
            name: "git",
            output: output,
            error: error
        )
        let exit = try await process.exit(within: Self.timeout)
        let lines = String(decoding: try Files.read(error) ?? [], as: UTF8.self)
            .split(separator: "\n")
        let message = Table.printable(lines.joined(separator: " "))
        return (exit == .exited(0), try Files.read(output) ?? [], message)
    }
}
