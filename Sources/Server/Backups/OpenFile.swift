internal import Glibc

/// A file that is read or written in order, and closed with its last reference.
final class OpenFile {
    let path: String
    private let descriptor: CInt

    init(reading path: String) throws {
        let descriptor = open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { throw BackupError.system("read", path) }
        (self.path, self.descriptor) = (path, descriptor)
    }

    /// Creates and locks a file that only its owner can read; fails if the name exists.
    init(creating path: String) throws {
        let descriptor = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else { throw BackupError.system("create", path) }
        flock(descriptor, LOCK_EX | LOCK_NB)
        (self.path, self.descriptor) = (path, descriptor)
    }

    deinit { close(self.descriptor) }

    /// Whether whoever created the file still has it open.
    var isBeingWritten: Bool {
        flock(self.descriptor, LOCK_SH | LOCK_NB) != 0 && errno == EWOULDBLOCK
    }

    /// Returns fewer than `count` bytes only at the end of the file.
    func read(_ count: Int) throws -> [UInt8] {
        try [UInt8](unsafeUninitializedCapacity: count) { buffer, filled in
            while filled < count {
                let done = Glibc.read(
                    self.descriptor,
                    buffer.baseAddress?.advanced(by: filled),
                    count - filled
                )
                if done == 0 { return }
                guard done > 0 || errno == EINTR else {
                    throw BackupError.system("read", self.path)
                }
                filled += max(0, done)
            }
        }
    }

    func write(_ bytes: [UInt8]) throws {
        var rest = bytes[...]
        while !rest.isEmpty {
            let done = rest.withUnsafeBytes {
                Glibc.write(self.descriptor, $0.baseAddress, $0.count)
            }
            guard done > 0 || errno == EINTR else { throw BackupError.system("write", self.path) }
            rest = rest.dropFirst(max(0, done))
        }
    }

    func synchronize() throws {
        guard fsync(self.descriptor) == 0 else {
            throw BackupError.system("synchronize", self.path)
        }
    }
}
