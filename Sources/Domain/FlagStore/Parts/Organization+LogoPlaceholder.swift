package import Flags

/// Answers show an uploaded logo as a short https URL: earlier clients reject `data:` URLs, and the
/// logos of all organizations could exceed the size limit of an answer.
extension Organization {
    private static let placeholderPrefix = "https://uploaded-logo.invalid/"

    /// Whether the logo is the placeholder of an uploaded one.
    package var hasLogoPlaceholder: Bool {
        self.branding.logo.utf8.starts(with: Self.placeholderPrefix.utf8)
    }

    /// The organization as answers show it.
    package var withLogoPlaceholder: Organization {
        guard EmbeddedLogo(url: self.branding.logo) != nil else { return self }
        var digest = StateDigest()
        digest.feed(self.branding.logo)
        var shown = self
        shown.branding.logo = Self.placeholderPrefix + String(digest.value, radix: 16)
        return shown
    }

    /// Replaces the placeholder of the current logo with that logo, and refuses any other placeholder.
    mutating func resolveLogo(from current: Organization?) throws(Refusal) {
        guard self.hasLogoPlaceholder else { return }
        guard let current, current.withLogoPlaceholder.branding.logo == self.branding.logo else {
            throw Refusal(
                code: .invalid,
                message: "the logo refers to an uploaded image that \(self.id) does not have: "
                    + "remove branding.logo, and upload the image in the panel"
            )
        }
        self.branding.logo = current.branding.logo
    }
}
