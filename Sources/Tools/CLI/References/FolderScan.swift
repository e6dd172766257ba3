internal import Declarative
internal import Flags
internal import Glibc

/// The flag keys in the files of a folder.
struct FolderScan {
    private(set) var scannedFiles = 0
    /// Binary files, symbolic links, devices, submodules, and files that are not checked out.
    private(set) var skippedFiles = 0
    /// A file that git tracks but that is not in the folder, as in a sparse checkout.
    private(set) var missingFile: String?
    private var scanner: KeyScanner

    /// Fails if a file cannot be read: a partial scan would report used flags as unused.
    init(_ folder: GitFolder, keys: [FlagKey]) throws {
        self.scanner = KeyScanner(keys: keys)
        let scanned = try folder.files.filter { try self.scan($0, in: folder.path) }
        self.scannedFiles = scanned.count
        self.skippedFiles = folder.files.count - scanned.count
        // Only now is it known which constants stand for keys.
        guard !self.scanner.languages.isEmpty else { return }
        self.scanner = KeyScanner(keys: keys, constantsIn: self.scanner.languages)
        for file in scanned { _ = try self.scan(file, in: folder.path) }
    }

    var flags: [KeyMatches] { self.scanner.found }

    /// A file name that is safe to print and short enough to upload.
    static func displayName(_ bytes: [UInt8]) -> String {
        let name = Table.printable(String(decoding: bytes, as: UTF8.self))
        guard name.utf8.count > CodeScanLimits.pathBytesMax else { return name }
        let end = name.utf8.suffix(CodeScanLimits.pathBytesMax - "…".utf8.count)
        return "…" + String(decoding: end.drop(while: UTF8.isContinuation), as: UTF8.self)
    }

    private mutating func scan(_ name: [UInt8], in folder: String) throws -> Bool {
        let shown = Self.displayName(name)
        let path = (Array("\(folder)/".utf8) + name + [0]).map { CChar(truncatingIfNeeded: $0) }
        var status = stat()
        guard unsafe lstat(path, &status) == 0 else {
            guard errno == ENOENT || errno == ENOTDIR else { throw Self.unreadable(shown) }
            StandardStreams.warn("skipped \(shown): git tracks it, but it is not in the folder")
            self.missingFile = shown
            return false
        }
        if status.st_mode & S_IFMT == S_IFDIR {
            StandardStreams.warn("skipped the nested repository \(shown): scan it separately")
        }
        guard status.st_mode & S_IFMT == S_IFREG else { return false }
        let file = unsafe open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK)
        guard file >= 0 else { throw Self.unreadable(shown) }
        defer { close(file) }
        var buffer = [UInt8](repeating: 0, count: 1 << 14)
        return try self.scanner.scan(shown) {
            while true {
                let count = unsafe read(file, &buffer, buffer.count)
                if count >= 0 { return Array(buffer[..<count]) }
                guard errno == EINTR else { throw Self.unreadable(shown) }
            }
        }
    }

    private static func unreadable(_ name: String) -> CommandFailure {
        CommandFailure(
            .failed,
            code: .unreadableFile,
            FileTexts.cannotRead(name, Files.reason()),
            next: "make the file readable, or skip it with --exclude"
        )
    }
}

extension CodeScan {
    /// Drops the last locations of the most used flags until the scan fits its size limit.
    ///
    /// - Returns: the locations that a flag may keep; `nil` if the scan already fits.
    mutating func trimToLimit() -> Int? {
        var kept: Int?
        while self.bytes > CodeScanLimits.bytesMax, kept != 0 {
            let count = (kept ?? CodeScanLimits.locationsMax) * 3 / 4
            for index in self.flags.indices {
                self.flags[index].locations = Array(self.flags[index].locations.prefix(count))
            }
            kept = count
        }
        return kept
    }
}
