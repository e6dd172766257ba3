extension PosixFileSystem {
    /// Writes a file of `folder` that is there completely or not at all, durably; only its owner can
    /// read it.
    package func replace(
        _ name: String,
        in folder: String,
        by bytes: [UInt8]
    ) throws(StorageError) {
        let draft = "\(folder)/\(name).draft"
        let file = try self.create(draft)
        defer { self.close(file) }
        try self.write(bytes.span, to: file, at: 0)
        try self.synchronize(file)
        try self.rename(draft, to: "\(folder)/\(name)")
        try self.synchronizeDirectory(folder)
    }
}
