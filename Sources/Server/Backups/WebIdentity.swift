internal import BanderaValues
internal import WebClient

/// Exchanges a token, such as that of a Kubernetes service account, for credentials at STS.
struct WebIdentity {
    /// Temporary credentials.
    struct Session {
        let keys: S3Signature.Credentials
        let end: Timestamp
    }

    let url: RemoteURL
    private let authorityPath: String?
    private let tokenPath: String
    private let role: String
    private let sessionName: String

    /// `nil` if the environment names no web identity.
    init?(_ settings: S3Settings) throws {
        let environment = settings.environment
        guard let tokenPath = environment["AWS_WEB_IDENTITY_TOKEN_FILE"] else { return nil }
        guard let role = environment["AWS_ROLE_ARN"] else {
            throw BackupError("AWS_WEB_IDENTITY_TOKEN_FILE is set; also set AWS_ROLE_ARN")
        }
        let own = try settings.tokenService ?? environment.endpoint(of: "STS")
        let standard = "https://" + AWSEnvironment.host(of: "sts", in: settings.region)
        guard let url = own ?? RemoteURL(standard) else {
            throw BackupError("\(standard) is not a valid URL; check the region")
        }
        self.url = url
        // The private authority of a bucket does not sign AWS's certificates.
        self.authorityPath = own == nil ? environment["AWS_CA_BUNDLE"] : settings.authorityPath
        self.tokenPath = tokenPath
        self.role = role
        self.sessionName = environment["AWS_ROLE_SESSION_NAME"] ?? "bandera"
        _ = try BackupSecrets.token(in: tokenPath)
    }

    /// Reads the token again, because its issuer rotates the file.
    func assumeRole(isCancelled: @escaping () -> Bool) throws -> Session {
        let token = try BackupSecrets.token(in: self.tokenPath)
        let form = S3Signature.query([
            "Action": "AssumeRoleWithWebIdentity", "Version": "2011-06-15", "RoleArn": self.role,
            "RoleSessionName": self.sessionName, "WebIdentityToken": token,
        ])
        let request = ObjectRequest(
            "POST",
            self.url,
            headers: [("content-type", "application/x-www-form-urlencoded")],
            body: Array(form.utf8)
        )
        let action = "assume the role \(self.role) at \(self.url.text)"
        let response = try AWSRetry.run("cannot \(action)", isCancelled: isCancelled) {
            let response = try request.send(
                authorityPath: self.authorityPath,
                isCancelled: isCancelled
            )
            if let refusal = AWSRefusal(response, hiding: token) { throw refusal }
            return response
        }
        guard let id = response.texts(of: "AccessKeyId").first,
            let secret = response.texts(of: "SecretAccessKey").first,
            let session = response.texts(of: "SessionToken").first,
            let end = response.texts(of: "Expiration").first.flatMap(Timestamp.parse)
        else {
            throw BackupError("cannot \(action): the response has no credentials; check the URL")
        }
        let keys = S3Signature.Credentials(id: id, secret: secret, token: session)
        return Session(keys: try keys.checked(from: "STS"), end: end)
    }
}
