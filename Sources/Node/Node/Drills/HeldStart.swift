internal import BanderaClientProtocol
internal import FoundationEssentials
internal import Glibc
internal import RaftStorage
internal import Synchronization

/// How a node starts again whose process a drill has ended: later, or with something changed.
///
/// It lies in the data folder, so that it holds for whoever starts the node: the process itself, a
/// supervisor, or an operator. It ends by itself.
struct HeldStart: Codable {
    /// What is changed meanwhile.
    enum Change: Codable {
        case nothing
        /// A part of the log.
        case log
        /// The node has this certificate, with this key.
        case certificate(String, key: String)
    }

    private static let name = "drill.json"
    private static let pollInterval = Duration.milliseconds(20)
    /// The process was sent SIGCONT: the drill is over already.
    private static let isReleased = Atomic(false)

    let change: Change
    /// By the machine's clock, in milliseconds since 1970.
    let until: Int64
    /// What a file was before a part of it was changed.
    var original: FilePart?

    init(after fault: NodeFault, until: Int64) {
        self.until = until
        self.change =
            switch fault {
            case .corruptLog: .log
            case .certificate(let certificate, let key): .certificate(certificate, key: key)
            default: .nothing
            }
    }

    /// Has the next start in a data folder go by it.
    func write(to folder: String) throws(NodeError) {
        do {
            let bytes = Array(try JSONEncoder().encode(self))
            try PosixFileSystem().replace(Self.name, in: folder, by: bytes)
        } catch {
            throw NodeError(.storage, "cannot write to \(folder): \(error)")
        }
    }

    private static func path(in folder: String) -> String { "\(folder)/\(self.name)" }

    /// What a drill has left in a data folder; `nil` when it is over.
    ///
    /// A part of a file that was changed is as before.
    static func read(from folder: String) throws(NodeError) -> HeldStart? {
        let path = URL(filePath: Self.path(in: folder))
        guard let bytes = try? Data(contentsOf: path),
            let held = try? JSONDecoder().decode(Self.self, from: bytes)
        else { return nil }
        try held.original?.write()
        // After a change of the clock it must not last for years.
        guard (1...DrillLimits.faultMillisecondsMax).contains(held.remaining) else {
            held.remove(from: folder)
            return nil
        }
        return held
    }

    func remove(from folder: String) { unsafe _ = unlink(Self.path(in: folder)) }

    /// How many milliseconds are left.
    var remaining: Int64 { self.until - NodeClock.system.wallMilliseconds() }

    /// Returns when it is over; SIGCONT ends it early.
    func wait() async {
        Self.isReleased.store(false, ordering: .relaxed)
        signal(SIGCONT) { _ in HeldStart.isReleased.store(true, ordering: .relaxed) }
        defer { signal(SIGCONT, SIG_DFL) }
        while self.remaining > 0, !Self.isReleased.load(ordering: .relaxed), !Task.isCancelled {
            // Not a guess: the pause between two looks at the clock.
            try? await Task.sleep(for: Self.pollInterval)
        }
    }
}

/// Some bytes of a file.
struct FilePart: Codable {
    let path: String
    let offset: Int64
    let bytes: [UInt8]

    /// Reads a part; `nil` when the file is shorter.
    init?(path: String, offset: Int64, count: Int) {
        let descriptor = unsafe open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { return nil }
        defer { close(descriptor) }
        var bytes = [UInt8](repeating: 0, count: count)
        guard unsafe pread(descriptor, &bytes, count, off_t(offset)) == count else { return nil }
        self.path = path
        self.offset = offset
        self.bytes = bytes
    }

    /// Writes the bytes to where they were read, or others in their place.
    func write(_ others: [UInt8]? = nil) throws(NodeError) {
        let descriptor = unsafe open(self.path, O_WRONLY | O_CLOEXEC)
        // A file that is gone needs no repair.
        guard descriptor >= 0 else { return }
        defer { close(descriptor) }
        let bytes = others ?? self.bytes
        guard unsafe pwrite(descriptor, bytes, bytes.count, off_t(self.offset)) == bytes.count,
            fdatasync(descriptor) == 0
        else { throw NodeError(.storage, "cannot write to \(self.path)") }
    }
}
