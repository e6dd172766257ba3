internal import BanderaTLS
internal import Flags
internal import FoundationEssentials
internal import Notifications
internal import Service

/// Reads the files that notification channels and Prometheus servers name.
struct NotificationFiles: SettingFiles {
    /// Completes a relative path.
    let resolve: (String) -> String

    func secret(at path: String) throws(FlagsError) -> String {
        let path = self.resolve(path)
        guard let contents = try? Data(contentsOf: URL(filePath: path)) else {
            throw FlagsError(
                .invalidDocument,
                "cannot read \(path); check the path and the permissions"
            )
        }
        guard let bytes = SavedText.utf8(Array(contents)) else {
            throw FlagsError(
                .invalidDocument,
                "\(path) is neither UTF-8 nor UTF-16; save it as UTF-8"
            )
        }
        let text = String(decoding: bytes, as: UTF8.self)
        let line = text.trimmed.prefix { !$0.isNewline }.trimmed
        let bytesMax = NotificationLimits.secretBytesMax
        guard !line.isEmpty, contents.count <= bytesMax else {
            throw FlagsError(
                .invalidDocument,
                "\(path) must contain a text of 1 to \(bytesMax) bytes"
            )
        }
        return line
    }

    func authority(at path: String) throws(FlagsError) -> String {
        let path = self.resolve(path)
        do {
            _ = try CertificateDescription.load(path: path)
        } catch {
            throw FlagsError(.invalidDocument, "ca: \(error)")
        }
        return path
    }
}
