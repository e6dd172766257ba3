internal import Glibc

/// The folder of `history prune --archive`.
struct ArchiveFolder {
    let path: String

    /// Fails if the folder can be neither written nor created.
    func check() throws(CommandFailure) {
        guard unsafe access(self.path, W_OK | X_OK) != 0 else { return }
        guard errno == ENOENT else { throw self.failure(Files.reason()) }
        let parent =
            (self.path.hasPrefix("/") ? "/" : "./")
            + self.path.split(separator: "/").dropLast().joined(separator: "/")
        guard unsafe access(parent, W_OK | X_OK) == 0 else { throw self.failure(Files.reason()) }
    }

    /// Writes a file that only its owner can read, syncs it, and reads it back; returns its path.
    func store(_ bytes: [UInt8], as name: String) throws(CommandFailure) -> String {
        // Only the last folder is created: a missing parent may be a disk that is not mounted.
        if unsafe mkdir(self.path, 0o700) == 0 { try self.sync("\(self.path)/..") }
        let target = "\(self.path)/\(name)"
        var template = Array("\(self.path)/.partial-XXXXXX".utf8CString)
        let file = unsafe mkstemp(&template)
        guard file >= 0 else { throw self.failure(Files.reason()) }
        let draft = String(
            decoding: template.dropLast().map { UInt8(truncatingIfNeeded: $0) },
            as: UTF8.self
        )
        defer {
            close(file)
            unsafe unlink(draft)
        }
        var rest = bytes[...]
        while !rest.isEmpty {
            let count = unsafe rest.withUnsafeBytes { unsafe write(file, $0.baseAddress, $0.count) }
            guard count >= 0 || errno == EINTR else { throw self.failure(Files.reason()) }
            rest = rest.dropFirst(max(0, count))
        }
        guard fsync(file) == 0 else { throw self.failure(Files.reason()) }
        guard try Files.read(draft) == bytes else {
            throw self.failure("the file differs from the data that was written")
        }
        try Files.rename(draft, to: target)
        try self.sync(self.path)
        return target
    }

    private func sync(_ path: String) throws(CommandFailure) {
        let folder = unsafe open(path, O_RDONLY | O_CLOEXEC)
        guard folder >= 0 else { throw self.failure(Files.reason()) }
        defer { close(folder) }
        guard fsync(folder) == 0 else { throw self.failure(Files.reason()) }
    }

    private func failure(_ reason: String) -> CommandFailure {
        CommandFailure(
            .failed,
            "cannot write an archive to \(self.path): \(reason)",
            next: "check the folder and run the command again; only archived rows were deleted"
        )
    }
}
