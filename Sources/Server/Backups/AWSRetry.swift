internal import Glibc
internal import WebClient

/// Repeats requests to S3 and STS after errors that can pass.
enum AWSRetry {
    private static let pausesMilliseconds: [UInt32] = [0, 250, 500, 1_000, 2_000]

    /// - Parameter subject: the start of the error's message.
    static func run(
        _ subject: String,
        isCancelled: () -> Bool,
        _ attempt: () throws -> ObjectResponse
    ) throws -> ObjectResponse {
        var problem = "cancelled"
        for pause in self.pausesMilliseconds where !isCancelled() {
            usleep(pause * 1_000)
            do {
                return try attempt()
            } catch let refusal as AWSRefusal {
                problem = refusal.text
                if !refusal.isTransient { break }
            } catch let error as WebClientError {
                problem = error.message
            }
        }
        throw BackupError("\(subject): \(problem)")
    }
}

/// An error response of S3 or STS.
struct AWSRefusal: Error {
    private static let messageBytesMax = 200
    /// These come with status 400.
    private static let transientCodes = [
        "RequestTimeout", "Throttling", "IDPCommunicationError", "BadDigest", "ExpiredToken",
    ]

    let code: String
    let text: String
    let isTransient: Bool

    /// `nil` for a success; `secret` is removed from the service's message.
    init?(_ response: ObjectResponse, hiding secret: String?) {
        let status = response.status
        // The completion of an upload can fail with status 200.
        let found = response.texts(of: "Code").first
        if (200..<300).contains(status), found == nil { return nil }
        let code = String(S3Signature.escaped(found ?? "").prefix(64))
        var message = response.texts(of: "Message").first ?? ""
        if let secret, !secret.isEmpty { message = message.replacing(secret, with: "...") }
        let shown = message.utf8.prefix(Self.messageBytesMax).map { byte -> UInt8 in
            (0x20...0x7E).contains(byte) ? byte : 0x20
        }
        var text = "status \(status)"
        if !code.isEmpty { text += " \(code)" }
        if !shown.isEmpty { text += " (\(String(decoding: shown, as: UTF8.self)))" }
        if let advice = Self.advice(for: code) { text += "; \(advice)" }
        self.code = code
        self.text = text
        self.isTransient =
            !(300..<500).contains(status) || status == 408 || status == 429
            || Self.transientCodes.contains(code)
    }

    private static func advice(for code: String) -> String? {
        switch code {
        case "NoSuchBucket": "check the bucket's name and the endpoint"
        case "NoSuchKey": "see 'bandera cluster list-backups'"
        case "PermanentRedirect", "AuthorizationHeaderMalformed":
            "set the bucket's region in AWS_REGION or \"backup.s3.region\""
        case "InvalidAccessKeyId", "SignatureDoesNotMatch", "ExpiredToken": "check the credentials"
        case "AccessDenied": "check the policies of the role and the bucket"
        case "InvalidIdentityToken", "ExpiredTokenException": "check AWS_WEB_IDENTITY_TOKEN_FILE"
        case "RequestTimeTooSkewed": "correct this machine's clock"
        case "InvalidObjectState": "retrieve the object from its archive storage class first"
        default: nil
        }
    }
}
