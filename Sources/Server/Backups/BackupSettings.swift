package import BanderaValues
internal import WebClient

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
    private let destination: Destination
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

    /// Reads the secrets, which may have been rotated, and checks a folder.
    ///
    /// Uses no network.
    ///
    /// - Parameter isCancelled: ends the requests to a bucket early.
    package func open(
        now: @escaping () -> Timestamp,
        isCancelled: @escaping () -> Bool
    ) throws -> (store: any BackupStore, passphrase: String?) {
        let passphrase = try self.passphrasePath.map(BackupSecrets.passphrase)
        switch self.destination {
        case .folder(let path):
            return (try FolderStore(path: path, passphrase: passphrase), passphrase)
        case .bucket(let settings):
            let credentials = try BackupSecrets.credentials(in: settings.credentialsPath)
            let signature = S3Signature(credentials: credentials, region: settings.region)
            return (
                S3Bucket(
                    settings: settings,
                    signature: signature,
                    now: now,
                    isCancelled: isCancelled
                ), passphrase
            )
        }
    }
}

/// The part `backup.s3` of a node's configuration.
struct S3Settings {
    static let names = ["url", "prefix", "region", "credentials_file", "ca"]

    let scheme: String
    let host: String
    /// `/bucket`, or empty if the host names the bucket.
    let path: String
    /// Empty, or with a final slash.
    let prefix: String
    let region: String
    let credentialsPath: String
    let authorityPath: String?

    init(_ reader: DocumentReader, resolve: (String) -> String) throws {
        let url = try reader.text("url")
        let parts = url.split(separator: "/").map(String.init)
        guard RemoteURL(url) != nil, !url.contains("?"), (2...3).contains(parts.count) else {
            throw BackupError(
                "\"backup.s3.url\" must be https://HOST/BUCKET or https://BUCKET.HOST; "
                    + "put folders in \"prefix\""
            )
        }
        (self.scheme, self.host) = (parts[0], parts[1])
        self.path = parts.count == 3 ? "/" + parts[2] : ""
        let folders = try reader.text("prefix", default: "").split(separator: "/").map(String.init)
        self.prefix = folders.map { $0 + "/" }.joined()
        self.region = try reader.text("region", default: "us-east-1")
        let words = folders + [self.region] + parts.dropFirst(2)
        guard words.joined(separator: "/").utf8.count <= 256,
            words.allSatisfy({ S3Signature.escaped($0) == $0 && !["", ".", ".."].contains($0) })
        else {
            throw BackupError(
                "\"backup.s3\": the bucket, the region and the folders of the prefix may contain "
                    + "only A-Z, a-z, 0-9 and -._~, and together at most 256 bytes"
            )
        }
        self.credentialsPath = resolve(try reader.text("credentials_file"))
        self.authorityPath = try reader.textIfAny("ca").map(resolve)
    }
}
