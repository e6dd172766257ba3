internal import BanderaCompression
internal import BanderaCrypto
internal import Gateway

/// The stylesheet, modules, icons and fonts of the panel, embedded in the program.
package enum PanelAssets {
    /// One file.
    package struct File: Sendable {
        /// The media type.
        package let type: String
        package let body: [UInt8]
        /// The body in the gzip format; `nil` if that is not smaller.
        package let compressed: [UInt8]?

        package init(_ type: String, _ body: [UInt8]) {
            self.type = type
            self.body = body
            self.compressed = Gzip.compress(body, level: 9)
        }
    }

    package static let stylesheet = "text/css; charset=utf-8"

    /// All files, by name.
    package static let files = EmbeddedFiles.files(in: "panel")

    /// One fingerprint for all files, because they refer to each other by their plain names.
    package static let version: String = {
        let all = PanelAssets.files.sorted { $0.key < $1.key }.flatMap(\.value.body)
        return String(SHA256.hex(all).prefix(12))
    }()
}
