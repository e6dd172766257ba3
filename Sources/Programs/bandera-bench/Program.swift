internal import Flags
internal import FoundationEssentials
internal import LocalCluster

/// Runs the other programs that measurements need.
enum Program {
    /// Fails with the Debian packages to install, unless all programs are there.
    static func require(_ paths: String..., from packages: String) throws {
        for path in paths where !FileManager.default.isExecutableFile(atPath: path) {
            throw BenchError("\(path) is missing: apt install \(packages)")
        }
    }

    /// Fails unless `path` is an optimized bandera executable, before any cluster is started.
    static func requireBandera(_ path: String) async throws {
        let help = try? await CommandOutcome.run(path, arguments: ["--help"], limit: .seconds(10))
        guard help?.output.split(separator: " ").contains("bandera") == true else {
            throw BenchError("\(path) is not a bandera executable")
        }
        let details = try await CommandOutcome.run(
            path,
            arguments: ["--version"],
            limit: .seconds(10)
        )
        if details.error.split(separator: "\n").contains("build: \(BuildKind.development.rawValue)")
        {
            try self.allowDevelopmentBuild(of: path)
        }
    }

    /// Fails unless the user has asked to measure development builds.
    static func allowDevelopmentBuild(of program: String) throws {
        guard ProcessInfo.processInfo.environment["BANDERA_MEASURE_DEVELOPMENT"] != "1" else {
            return
        }
        throw BenchError(
            "\(program) is a development build, which is several times slower: build it with "
                + "BANDERA_OPTIMIZE=all cluster/build, or set BANDERA_MEASURE_DEVELOPMENT=1"
        )
    }

    /// Runs a program that must succeed, and returns its output.
    @discardableResult
    static func output(_ path: String, _ arguments: [String]) async throws -> String {
        let outcome = try await CommandOutcome.run(
            path,
            arguments: arguments,
            limit: .seconds(BenchLimits.programSecondsMax)
        )
        guard outcome.code == 0 else {
            throw BenchError(
                "\(path) ended with \(outcome.exit): \(outcome.output)\(outcome.error)"
            )
        }
        return outcome.output
    }

    /// The first version number that a program prints for `--version`.
    static func version(of path: String) async throws -> String {
        let words = try await self.output(path, ["--version"])
            .split { $0.isWhitespace || $0 == "=" }
        return String(words.first { $0.first?.isNumber == true } ?? "unknown")
    }

    /// Runs a program that must succeed, and returns how long it took.
    static func seconds(_ path: String, _ arguments: [String]) async throws -> Double {
        let start = BenchProcess.nanoseconds()
        try await self.output(path, arguments)
        return Double(BenchProcess.nanoseconds() - start) / 1e9
    }
}

/// Another project's server, which runs for as long as this object lives.
final class ServerProcess {
    private let process: ChildProcess

    /// Starts the server, and waits until it listens on `port`.
    init(_ path: String, _ arguments: [String], port: UInt16, log: String) async throws {
        let process = try ChildProcess.spawn(
            path,
            arguments: arguments,
            environment: ["PATH=/usr/bin:/bin"],
            name: path,
            output: log,
            error: log
        )
        self.process = process
        try await Patience.wait(.seconds(10), for: "\(path) on port \(port)") {
            process.exit != nil || LoopbackPorts.isTaken(port) ? () : nil
        }
        guard process.exit == nil else {
            let text = (try? String(contentsOfFile: log, encoding: .utf8)) ?? ""
            throw BenchError("\(path) did not start: \(text)")
        }
    }

    deinit { self.process.signal(9) }

    var usage: ProcessUsage {
        get throws {
            guard self.process.exit == nil, let usage = ProcessUsage.read(pid: self.process.pid)
            else { throw BenchError("\(self.process.name) has ended") }
            return usage
        }
    }
}
