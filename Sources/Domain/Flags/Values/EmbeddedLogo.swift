/// An image that `Branding.logo` contains as a `data:` URL (RFC 2397).
package struct EmbeddedLogo: Hashable, Sendable {
    /// The permitted media types.
    package enum Format: String, CaseIterable, Sendable {
        case png = "image/png"
        case jpeg = "image/jpeg"
        case webp = "image/webp"
        case svg = "image/svg+xml"

        fileprivate var prefix: String { "data:\(self.rawValue);base64," }
    }

    package let format: Format
    /// The image in base64, with padding.
    package let base64: Substring

    package init(format: Format, base64: Substring) {
        self.format = format
        self.base64 = base64
    }

    /// Returns `nil` unless `url` is a `data:` URL with a permitted media type.
    package init?(url: String) {
        guard let format = Format.allCases.first(where: { url.utf8.starts(with: $0.prefix.utf8) })
        else { return nil }
        self.init(format: format, base64: Substring(url.utf8.dropFirst(format.prefix.utf8.count)))
    }

    /// The value for `Branding.logo`.
    package var url: String { self.format.prefix + self.base64 }

    /// The size of the decoded image.
    package var byteCount: Int { self.digits.count * 3 / 4 }

    /// The base64 text without its padding.
    package var digits: Substring.UTF8View {
        let text = self.base64.utf8
        return text.dropLast(text.reversed().prefix(2).prefix { $0 == UInt8(ascii: "=") }.count)
    }

    /// Requires valid base64 of 1 through `FlagsLimits.logoBytesMax` bytes.
    func validate() throws(FlagsError) {
        guard self.byteCount <= FlagsLimits.logoBytesMax else {
            throw FlagsError(.limitExceeded, .logoTooLarge(FlagsLimits.logoBytesMax))
        }
        guard self.byteCount > 0, self.base64.utf8.count.isMultiple(of: 4),
            self.digits.allSatisfy(Self.isDigit)
        else { throw FlagsError(.invalidText, .invalidLogoData) }
    }

    private static func isDigit(_ byte: UInt8) -> Bool {
        switch Unicode.Scalar(byte) {
        case "A"..."Z", "a"..."z", "0"..."9", "+", "/": true
        default: false
        }
    }
}
