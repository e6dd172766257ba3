internal import FoundationEssentials
internal import Glibc

/// The files that the program reads.
enum Files {
    /// The bytes of a file or pipe; `nil` if it does not exist.
    static func read(_ path: String) throws(CommandFailure) -> [UInt8]? {
        let file = unsafe open(path, O_RDONLY | O_CLOEXEC)
        guard file >= 0 else {
            if errno == ENOENT { return nil }
            throw .unreadable(path, Self.reason())
        }
        defer { close(file) }
        return try self.read(file, named: path, bytesMax: .max)
    }

    /// The first bytes of a regular file; `nil` for anything else, or if it cannot be read.
    static func start(of path: String, byteCount: Int) -> [UInt8]? {
        // Opening a pipe would otherwise wait for its writer.
        let file = unsafe open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK)
        guard file >= 0 else { return nil }
        defer { close(file) }
        var status = stat()
        guard unsafe fstat(file, &status) == 0, status.st_mode & S_IFMT == S_IFREG,
            let bytes = try? self.read(file, named: path, bytesMax: byteCount)
        else { return nil }
        return Array(bytes.prefix(byteCount))
    }

    /// Standard input in a message.
    static let inputName = "standard input"

    /// The bytes of standard input; it stops reading once there are more than `bytesMax`.
    static func readInput(bytesMax: Int) throws(CommandFailure) -> [UInt8] {
        if let sandbox = Invocation.current.sandbox { return sandbox.input }
        return try self.read(STDIN_FILENO, named: self.inputName, bytesMax: bytesMax)
    }

    private static func read(
        _ file: Int32,
        named path: String,
        bytesMax: Int
    ) throws(CommandFailure) -> [UInt8] {
        var bytes: [UInt8] = []
        var part = [UInt8](repeating: 0, count: 1 << 16)
        while true {
            let count = unsafe Glibc.read(file, &part, part.count)
            if count == 0 || bytes.count > bytesMax { return bytes }
            if count > 0 {
                bytes.append(contentsOf: part[..<count])
            } else if errno != EINTR {
                throw .unreadable(path, Self.reason())
            }
        }
    }

    /// The error message of the last system call.
    static func reason() -> String { unsafe String(cString: strerror(errno)) }

    /// Whether a file or folder exists at `path`.
    static func exist(_ path: String) -> Bool { FileManager.default.fileExists(atPath: path) }

    /// Gives a file another name; a file that has it is replaced.
    static func rename(_ path: String, to name: String) throws(CommandFailure) {
        guard unsafe Glibc.rename(path, name) == 0 else {
            throw CommandFailure(.failed, "cannot rename \(path) to \(name): \(Self.reason())")
        }
    }

    /// Creates a folder and its parent folders.
    static func makeFolder(_ path: String) throws(CommandFailure) {
        do {
            try FileManager.default.createDirectory(
                atPath: path,
                withIntermediateDirectories: true
            )
        } catch {
            throw CommandFailure(
                .failed,
                "cannot create the folder \(path): check its parent folder and your permissions"
            )
        }
    }

    /// The folder in which the program keeps what it needs again; `nil` without a home.
    static var stateFolder: String? {
        let environment = self.environment
        let state = environment["XDG_STATE_HOME"].flatMap { $0.hasPrefix("/") ? $0 : nil }
        return (state ?? environment["HOME"].map { "\($0)/.local/state" }).map { "\($0)/bandera" }
    }

    /// The process's environment variables.
    static var environment: [String: String] {
        Invocation.current.sandbox?.variables ?? ProcessInfo.processInfo.environment
    }
}
