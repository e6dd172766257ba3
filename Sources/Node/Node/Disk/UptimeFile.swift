internal import RaftStorage
internal import Service

/// The file `uptime` of a data folder: the last time at which the node knew that the cluster could commit.
///
/// It tells when an outage began after all nodes were down. It is never synced, and errors are ignored:
/// an older time only makes that outage look longer.
struct UptimeFile: Sendable {
    private static let digits = 16

    private let path: String
    private let thread: JobThread
    /// In milliseconds since 1970; 0 without a readable file.
    private(set) var timeAtStart: Int64 = 0

    init(in folder: String, thread: JobThread) {
        self.path = "\(folder)/uptime"
        self.thread = thread
        let files = PosixFileSystem()
        guard let file = try? files.open(self.path) else { return }
        defer { files.close(file) }
        var bytes = [UInt8](repeating: 0, count: Self.digits)
        var span = bytes.mutableSpan
        _ = try? files.read(into: &span, from: file, at: 0)
        self.timeAtStart = max(0, Int64(String(decoding: bytes, as: UTF8.self)) ?? 0)
    }

    func write(_ time: Int64) {
        self.thread.submit { [path = self.path] in
            let files = PosixFileSystem()
            guard let file = try? files.open(path) ?? files.create(path) else { return }
            defer { files.close(file) }
            let text = String(repeating: "0", count: Self.digits) + String(time)
            let line = Array(text.utf8.suffix(Self.digits)) + [0x0A]
            try? files.write(line.span, to: file, at: 0)
        }
    }
}
