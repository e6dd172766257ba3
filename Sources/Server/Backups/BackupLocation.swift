package import BanderaValues
internal import RaftStorage

/// A folder with backups, on this machine or in a bucket, for reading.
package struct BackupLocation {
    /// The path or URL; empty for the current folder, otherwise with a final slash.
    package let address: String
    private let bucket: S3Bucket?

    /// Takes a path, or `s3://BUCKET/FOLDER` with the settings of the AWS_* variables.
    package init(_ folder: String, now: @escaping () -> Timestamp) throws {
        self.address = folder.isEmpty || folder.hasSuffix("/") ? folder : folder + "/"
        self.bucket =
            folder.hasPrefix(S3Settings.scheme)
            ? try S3Bucket(S3Settings(folder: folder, environment: .process), now: now) : nil
    }

    /// The destination of scheduled backups.
    package init(_ settings: BackupSettings, now: @escaping () -> Timestamp) throws {
        switch settings.destination {
        case .folder(let path): self = try BackupLocation(path, now: now)
        case .bucket(let bucket): self = BackupLocation(try S3Bucket(bucket, now: now))
        }
    }

    private init(_ bucket: S3Bucket) {
        self.address = bucket.settings.address
        self.bucket = bucket
    }

    /// The scheduled backups of one cluster or of all, oldest first.
    package func list(cluster: String?) throws -> [BackupName] {
        let names =
            try self.bucket?.list(prefix: cluster.map { $0 + "-" } ?? "")
            ?? PosixFileSystem().list(self.address.isEmpty ? "." : self.address)
        return names.compactMap(BackupName.init).filter { cluster == nil || $0.cluster == cluster }
            .sorted { ($0.time, $0.revision) < ($1.time, $1.revision) }
    }

    /// Reads the header of a backup; the rest is downloaded while it is read.
    package func open(_ name: String) throws -> BackupReader {
        guard let bucket = self.bucket else { return try BackupReader(path: self.address + name) }
        return try BackupReader(from: S3Download(name, from: bucket).read)
    }
}

/// The facts in the name of a scheduled backup.
package struct BackupName {
    package let text: String
    package let cluster: String
    package let time: Timestamp
    package let revision: UInt64

    /// `nil` for any other name.
    init?(_ text: String) {
        let parts = text.split(separator: "-", omittingEmptySubsequences: false)
        let cluster = parts.dropLast(2).joined(separator: "-")
        guard !text.contains("/"), let time = BackupCatalog.time(of: text, cluster: cluster),
            let last = parts.last, let revision = UInt64(last.dropFirst().prefix { $0 != "." })
        else { return nil }
        (self.text, self.cluster, self.time, self.revision) = (text, cluster, time, revision)
    }

    /// Whether a wrong clock, here or on the node, dates the backup after `now`.
    package func isInFuture(at now: Timestamp) -> Bool {
        self.time > now.advanced(by: BackupCatalog.skewMillisecondsMax)
    }
}
