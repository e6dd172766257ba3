internal import BanderaValues
internal import WebClient

/// A folder in a bucket: the part `backup.s3` of a node's configuration, or an `s3://` URL.
struct S3Settings {
    static let names = ["url", "prefix", "region", "credentials_file", "ca", "sts_url"]
    static let scheme = "s3://"
    private static let defaultRegion = "us-east-1"

    let scheme: String
    let host: String
    /// `/bucket`, or empty if the host names the bucket.
    let path: String
    /// Empty, or with a final slash.
    let prefix: String
    let region: String
    let environment: AWSEnvironment
    private(set) var credentialsPath: String?
    private(set) var authorityPath: String?
    private(set) var tokenService: RemoteURL?

    /// The folder's URL, with a final slash.
    var address: String { "\(self.scheme)//\(self.host)\(self.path)/\(self.prefix)" }

    init(_ reader: DocumentReader, resolve: (String) -> String) throws {
        let credentialsPath = try reader.textIfAny("credentials_file").map(resolve)
        // Variables that are meant for other programs must not change a complete configuration.
        let environment = credentialsPath == nil ? AWSEnvironment.process : .init { _ in nil }
        try self.init(
            url: reader.text("url"),
            prefix: reader.text("prefix", default: ""),
            region: reader.text("region", default: environment.region ?? Self.defaultRegion),
            environment: environment,
            origin: "\"backup.s3\""
        )
        self.credentialsPath = credentialsPath
        if let path = try reader.textIfAny("ca") { self.authorityPath = resolve(path) }
        guard let text = try reader.textIfAny("sts_url") else { return }
        self.tokenService = RemoteURL(text)
        guard self.tokenService != nil, credentialsPath == nil else {
            throw BackupError(
                "\"backup.s3.sts_url\" must be https://HOST, and excludes \"credentials_file\""
            )
        }
    }

    /// Takes `s3://BUCKET/FOLDER`, and all else from the environment.
    init(folder: String, environment: AWSEnvironment) throws {
        let rest = folder.dropFirst(Self.scheme.count)
        let bucket = String(rest.prefix { $0 != "/" })
        let region = environment.region ?? Self.defaultRegion
        try Self.check([bucket, region], origin: "an s3:// URL")
        let host = AWSEnvironment.host(of: "s3", in: region)
        // AWS's certificates do not cover host names of buckets with dots.
        let standard =
            bucket.contains(".") ? "https://\(host)/\(bucket)" : "https://\(bucket).\(host)"
        try self.init(
            url: environment.endpoint(of: "S3").map { "\($0.text)/\(bucket)" } ?? standard,
            prefix: String(rest.dropFirst(bucket.count)),
            region: region,
            environment: environment,
            origin: "an s3:// URL"
        )
    }

    private init(
        url: String,
        prefix: String,
        region: String,
        environment: AWSEnvironment,
        origin: String
    ) throws {
        let parts = url.split(separator: "/").map(String.init)
        guard RemoteURL(url) != nil, !url.contains("?"), (2...3).contains(parts.count) else {
            throw BackupError(
                "\"backup.s3.url\" must be https://HOST/BUCKET or https://BUCKET.HOST, "
                    + "with http:// only on loopback; put folders in \"prefix\""
            )
        }
        let folders = prefix.split(separator: "/").map(String.init)
        try Self.check(folders + [region] + parts.dropFirst(2), origin: origin)
        (self.scheme, self.host) = (parts[0], parts[1])
        self.path = parts.count == 3 ? "/" + parts[2] : ""
        self.prefix = folders.map { $0 + "/" }.joined()
        self.region = region
        self.environment = environment
        self.authorityPath = environment["AWS_CA_BUNDLE"]
    }

    private static func check(_ words: [String], origin: String) throws {
        guard words.joined(separator: "/").utf8.count <= 256,
            words.allSatisfy({ S3Signature.escaped($0) == $0 && !["", ".", ".."].contains($0) })
        else {
            throw BackupError(
                "\(origin): the bucket, the region and the folders of the prefix may contain "
                    + "only A-Z, a-z, 0-9 and -._~, and together at most 256 bytes"
            )
        }
    }
}
