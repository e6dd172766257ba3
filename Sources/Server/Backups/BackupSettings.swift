package import BanderaValues

/// The part `backup` of a node's configuration.
package struct BackupSettings: Sendable {
    enum Destination {
        case folder(String)
        case bucket(S3Settings)
    }

    /// The keys of the part.
    package static let names = ["interval", "keep", "folder", "s3", "passphrase_file"]

    package let intervalMilliseconds: Int64
    /// How many backups stay in the destination.
    package let keep: Int
    let destination: Destination
    private let passphrasePath: String?

    /// - Parameter resolve: completes a relative path.
    package init(_ reader: DocumentReader, resolve: (String) -> String) throws {
        self.intervalMilliseconds = try HoldText.milliseconds(
            reader.text("interval", default: "1h")
        )
        guard (1_000...31 * 86_400_000).contains(self.intervalMilliseconds) else {
            throw BackupError("\"backup.interval\" must be from 1s to 31d")
        }
        self.keep = try reader.whole("keep", default: 24)
        guard (1...10_000).contains(self.keep) else {
            throw BackupError("\"backup.keep\" must be from 1 to 10000")
        }
        self.passphrasePath = try reader.textIfAny("passphrase_file").map(resolve)
        switch (try reader.textIfAny("folder"), try reader.partIfAny("s3", S3Settings.names)) {
        case (let folder?, nil) where !folder.isEmpty: self.destination = .folder(resolve(folder))
        case (nil, let part?): self.destination = .bucket(try S3Settings(part, resolve: resolve))
        default: throw BackupError("\"backup\" needs either \"folder\" or \"s3\"")
        }
    }

    /// Reads the passphrase; `nil` if backups are not encrypted.
    package func passphrase() throws -> String? {
        try self.passphrasePath.map(BackupSecrets.passphrase)
    }

    /// Reads the secrets, which may have been rotated, and checks a folder.
    ///
    /// Uses no network.
    ///
    /// - Parameter isCancelled: ends the requests to a bucket early.
    package func open(
        now: @escaping () -> Timestamp,
        isCancelled: @escaping () -> Bool
    ) throws -> (store: any BackupStore, passphrase: String?) {
        let passphrase = try self.passphrase()
        switch self.destination {
        case .folder(let path):
            return (try FolderStore(path: path, passphrase: passphrase), passphrase)
        case .bucket(let settings):
            return (try S3Bucket(settings, now: now, isCancelled: isCancelled), passphrase)
        }
    }
}
