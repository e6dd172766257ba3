internal import BanderaValues

/// Reads the files with the secrets of backups.
///
/// No error contains a secret.
package enum BackupSecrets {
    private static let fileBytesMax = 64 << 10
    private static let passphraseBytesMin = 16

    /// The only line of a text file, without surrounding blanks.
    package static func passphrase(in path: String) throws -> String {
        guard let lines = try self.lines(in: path), lines.count == 1,
            lines[0].utf8.count >= self.passphraseBytesMin
        else {
            throw BackupError(
                "\(path) must contain one line of text with at least \(self.passphraseBytesMin) "
                    + "bytes; create one with 'openssl rand -base64 32'"
            )
        }
        return lines[0]
    }

    /// The only line of a file with a web identity's token.
    static func token(in path: String) throws -> String {
        guard let lines = try self.lines(in: path), lines.count == 1 else {
            throw BackupError("\(path) must contain one token; check AWS_WEB_IDENTITY_TOKEN_FILE")
        }
        return lines[0]
    }

    /// A profile of a file in the format of AWS's shared credentials.
    static func credentials(in path: String, profile: String) throws -> S3Signature.Credentials {
        var values: [String: String] = [:]
        var isChosen = profile == "default"
        for line in try self.lines(in: path) ?? [] {
            if line.hasPrefix("[") { isChosen = line == "[\(profile)]" }
            let pair = line.split(separator: "=", maxSplits: 1).map(\.trimmed)
            if isChosen, pair.count == 2 { values[pair[0].lowercased()] = pair[1] }
        }
        guard let id = values["aws_access_key_id"], let secret = values["aws_secret_access_key"]
        else {
            throw BackupError(
                "\(path) must set aws_access_key_id and aws_secret_access_key in [\(profile)]"
            )
        }
        let token = values["aws_session_token"]
        return try S3Signature.Credentials(id: id, secret: secret, token: token).checked(from: path)
    }

    /// The lines that are not blank; `nil` if the file is not text.
    private static func lines(in path: String) throws -> [String]? {
        let bytes = try OpenFile(reading: path).read(self.fileBytesMax + 1)
        guard bytes.count <= self.fileBytesMax else {
            throw BackupError("\(path) exceeds \(self.fileBytesMax >> 10) KiB; check the path")
        }
        return SavedText.utf8(bytes).map { text in
            String(decoding: text, as: UTF8.self).split(whereSeparator: \.isNewline)
                .map(\.trimmed).filter { !$0.isEmpty }
        }
    }
}
