internal import BanderaValues

/// Finds the credentials for a bucket, and renews temporary ones before they expire.
final class S3Credentials {
    private enum Source {
        case file(String, profile: String)
        case variables(S3Signature.Credentials)
        case webIdentity(WebIdentity)
    }

    private static let renewalMarginMilliseconds: Int64 = 300_000

    private let source: Source
    private var session: WebIdentity.Session?

    /// Chooses the source in the order of AWS's tools, and checks it without the network.
    init(_ settings: S3Settings) throws {
        let environment = settings.environment
        let (id, secret) = (environment["AWS_ACCESS_KEY_ID"], environment["AWS_SECRET_ACCESS_KEY"])
        if let path = settings.credentialsPath {
            self.source = .file(path, profile: "default")
        } else if let id, let secret {
            let keys = S3Signature.Credentials(
                id: id,
                secret: secret,
                token: environment["AWS_SESSION_TOKEN"]
            )
            self.source = .variables(try keys.checked(from: "the AWS_* variables"))
        } else if id != nil || secret != nil {
            throw BackupError("set both AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or neither")
        } else if let identity = try WebIdentity(settings) {
            self.source = .webIdentity(identity)
        } else if let path = environment["AWS_SHARED_CREDENTIALS_FILE"] {
            self.source = .file(path, profile: environment["AWS_PROFILE"] ?? "default")
        } else {
            throw BackupError(
                "there are no credentials for S3; set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, "
                    + "AWS_WEB_IDENTITY_TOKEN_FILE and AWS_ROLE_ARN, AWS_SHARED_CREDENTIALS_FILE, "
                    + "or \"backup.s3.credentials_file\". Instance roles are not supported"
            )
        }
        if case .file(let path, let profile) = self.source {
            _ = try BackupSecrets.credentials(in: path, profile: profile)
        }
    }

    /// The credentials for the next request; may read a file or ask STS.
    func current(
        at now: Timestamp,
        isCancelled: @escaping () -> Bool
    ) throws -> S3Signature.Credentials {
        switch self.source {
        case .file(let path, let profile):
            return try BackupSecrets.credentials(in: path, profile: profile)
        case .variables(let keys): return keys
        case .webIdentity(let identity):
            if let session = self.session,
                now.advanced(by: Self.renewalMarginMilliseconds) < session.end
            {
                return session.keys
            }
            let session = try identity.assumeRole(isCancelled: isCancelled)
            self.session = session
            return session.keys
        }
    }

    /// Makes the next request use a new session.
    func expire() { self.session = nil }
}

extension S3Signature.Credentials {
    /// Fails for values that cannot be part of a header.
    func checked(from origin: String) throws -> Self {
        let sent = (self.id + (self.token ?? "")).utf8
        guard sent.count <= 16 << 10, sent.allSatisfy({ (0x20...0x7E).contains($0) }) else {
            throw BackupError(
                "the key id and the session token from \(origin) must be printable ASCII, "
                    + "together at most 16 KiB"
            )
        }
        return self
    }
}
