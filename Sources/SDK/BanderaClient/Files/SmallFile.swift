internal import BanderaPlatform

/// Files that are read and replaced as a whole.
///
/// Blocks: only called on the I/O threads.
package enum SmallFile {
    /// The bytes of a file; `nil` when there is no such file.
    package static func bytes(
        of path: String,
        bytesMax: Int
    ) throws(BanderaError) -> [UInt8]? {
        let descriptor = unsafe open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else {
            if errno == ENOENT { return nil }
            throw self.failure("cannot be opened", path)
        }
        defer { close(descriptor) }
        var bytes: [UInt8] = []
        var chunk = [UInt8](repeating: 0, count: 64 << 10)
        while bytes.count <= bytesMax {
            let count = unsafe chunk.withUnsafeMutableBytes {
                unsafe read(descriptor, $0.baseAddress, $0.count)
            }
            if count < 0 {
                if errno == EINTR { continue }
                throw self.failure("cannot be read", path)
            }
            guard count > 0 else { return bytes }
            bytes.append(contentsOf: chunk[..<count])
        }
        throw BanderaError(.invalidConfiguration, "\(path) has more than \(bytesMax) bytes")
    }

    /// The first bytes of a file; none when it cannot be read.
    static func start(of path: String, byteCount: Int) -> [UInt8] {
        let descriptor = unsafe open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { return [] }
        defer { close(descriptor) }
        var bytes = [UInt8](repeating: 0, count: byteCount)
        let count = unsafe bytes.withUnsafeMutableBytes {
            unsafe read(descriptor, $0.baseAddress, $0.count)
        }
        return Array(bytes.prefix(max(0, count)))
    }

    /// Replaces a file at once and wholly: a crash leaves the old one or the new one.
    package static func replace(_ path: String, by bytes: [UInt8]) throws(BanderaError) {
        // Named after the process: two programs that share a file do not share its draft.
        let draft = "\(path).\(getpid()).draft"
        let descriptor = unsafe open(draft, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else { throw self.failure("cannot be created", draft) }
        let isWritten = self.store(bytes, in: descriptor) && fsync(descriptor) == 0
        close(descriptor)
        guard isWritten, unsafe rename(draft, path) == 0 else {
            let error = self.failure("cannot be written", path)
            unsafe unlink(draft)
            throw error
        }
    }

    /// Throws unless a file at `path` can be replaced.
    package static func checkReplaceable(_ path: String) throws(BanderaError) {
        let slash = path.lastIndex(of: "/")
        let folder = slash.map { $0 == path.startIndex ? "/" : String(path[..<$0]) } ?? "."
        guard unsafe access(folder, W_OK | X_OK) == 0 else {
            throw self.failure("cannot be written: its folder \(folder)", path)
        }
        var status = stat()
        if unsafe stat(path, &status) == 0, status.st_mode & S_IFMT == S_IFDIR {
            throw BanderaError(.invalidConfiguration, "\(path) is a folder, not a file")
        }
    }

    /// What tells one version of a file from another, without reading it; `nil` when there is none.
    static func mark(_ path: String) -> [Int]? {
        var status = stat()
        guard unsafe stat(path, &status) == 0 else { return nil }
        #if canImport(Darwin)
        let time = status.st_mtimespec
        #else
        let time = status.st_mtim
        #endif
        return [Int(clamping: status.st_ino), Int(status.st_size), time.tv_sec, time.tv_nsec]
    }

    private static func store(_ bytes: [UInt8], in descriptor: CInt) -> Bool {
        var written = 0
        while written < bytes.count {
            let count = unsafe bytes.withUnsafeBytes { buffer in
                unsafe write(
                    descriptor,
                    buffer.baseAddress.map { unsafe $0 + written },
                    buffer.count - written
                )
            }
            if count < 0, errno == EINTR { continue }
            guard count > 0 else { return false }
            written += count
        }
        return true
    }

    /// Deletes a file, if there is one.
    package static func remove(_ path: String) { unsafe unlink(path) }

    private static func failure(_ what: String, _ path: String) -> BanderaError {
        let reason = unsafe String(cString: strerror(errno))
        return BanderaError(.invalidConfiguration, "\(path) \(what): \(reason)")
    }
}
