internal import Flags
internal import Service
package import WebClient

/// The part `notifications.tenants` of a node's configuration: what organizations' channels may use.
package struct TenantSettings: Hashable, Sendable {
    package private(set) var destinations = DestinationPolicy()
    /// An e-mail channel whose recipients are replaced; `nil` without a mail server.
    private(set) var mail: ChannelSettings?
    /// The person or address that administrators are told to ask.
    private var contact = ""

    /// Public addresses only, and no mail server.
    package init() {}

    init(in notifications: DocumentReader, files: some SettingFiles) throws(FlagsError) {
        let names = ["allow", "deny", "allow_public", "contact", "mail"]
        guard let part = try notifications.partIfAny("tenants", names) else { return }
        self.destinations.allowed = try Self.rules("allow", part)
        self.destinations.denied = try Self.rules("deny", part)
        self.destinations.allowsPublic = try part.bool("allow_public", default: true)
        self.contact = try part.text("contact", default: "")
        let mailNames = [
            "url", "url_file", "from", "user", "password_file", "ca", "allow_plaintext",
        ]
        guard let mail = try part.partIfAny("mail", mailNames) else { return }
        let rest = Value.document([
            "name": .string("mail"), "type": .string("email"),
            "to": .texts([try mail.text("from")]),
        ])
        self.mail = try part.within("notifications.tenants.mail") { () throws(FlagsError) in
            try ChannelSettings(.document(part.value("mail"), and: rest), files: files)
        }
    }

    /// Whether the operator has configured a mail server for organizations.
    package var canSendEmail: Bool { self.mail != nil }

    /// The operator, in a sentence.
    var whomToAsk: Phrase { self.contact.isEmpty ? .theOperator : .theOperatorAt(self.contact) }

    private static func rules(
        _ name: String,
        _ part: DocumentReader
    ) throws(FlagsError) -> [DestinationPolicy.Rule] {
        let texts = try part.texts(name)
        guard texts.count <= NotificationLimits.destinationRulesMax else {
            throw .setting(
                "notifications.tenants.\(name) has more than \(NotificationLimits.destinationRulesMax) entries"
            )
        }
        return try texts.map { text throws(FlagsError) in
            guard let rule = DestinationPolicy.Rule(text) else {
                throw .setting(
                    "notifications.tenants.\(name): \(Value.string(text).json) is not like "
                        + "hooks.example.com, *.example.com, 10.0.0.7 or 10.0.0.0/8"
                )
            }
            return rule
        }
    }
}
