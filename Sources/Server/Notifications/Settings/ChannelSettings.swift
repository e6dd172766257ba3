internal import BanderaCrypto
internal import Flags
internal import Service
internal import WebClient

/// One receiver, and the events that it gets.
package struct ChannelSettings: Hashable, Sendable {
    enum Kind: String, CaseIterable {
        case webhook, slack, email, alertmanager, sentry

        /// The settings of this type.
        fileprivate var names: [String] {
            let own =
                switch self {
                case .webhook: ["events", "language", "secret_file"]
                case .slack, .alertmanager: ["events", "language"]
                case .email: ["events", "language", "from", "to"]
                case .sentry: ["secret_file"]
                }
            return [
                "name", "type", "url", "url_file", "scope", "user", "password_file", "ca",
                "allow_plaintext",
            ] + own
        }
    }

    enum Receiver: Hashable {
        case webhook(RemoteURL, key: [UInt8])
        case slack(RemoteURL)
        case email(MailServer, from: MailAddress, to: [MailAddress])
        case alertmanager(RemoteURL)
        case sentry(RemoteURL, key: [UInt8])
    }

    package let name: String
    package let filter: EventFilter
    /// `nil` uses the system's certificate authorities.
    package private(set) var authorityPath: String?
    let kind: Kind
    let receiver: Receiver
    let language: Language
    private var user: String?
    private var password = ""
    /// The addresses that it may reach; `nil` if the operator chose the receiver.
    private(set) var destinations: DestinationPolicy?

    /// Whether the receiver forgets open incidents unless they are repeated.
    package var needsRefresh: Bool { self.kind == .alertmanager }

    /// The least time between two messages, in milliseconds.
    package var spacing: Int64 { self.kind == .slack ? NotificationLimits.slackSpacing : 0 }

    /// The most events in one message.
    package var batchMax: Int { self.kind == .sentry ? NotificationLimits.batchMax : 1 }

    var credentials: (user: String, password: String)? { self.user.map { ($0, self.password) } }

    init(_ document: Value, files: some SettingFiles) throws(FlagsError) {
        self.kind = try DocumentReader(opening: document, "the channel").choice("type")
        let reader = try DocumentReader(document, "the \(self.kind) channel", self.kind.names)
        self.name = try reader.text("name")
        guard Self.isName(self.name) else {
            throw .setting(
                "name must have 1 to \(NotificationLimits.nameBytesMax) ASCII letters, digits, - or _"
            )
        }
        let events = reader.has("events") ? try reader.texts("events") : nil
        self.filter = try EventFilter(
            events: self.kind == .sentry ? [NotificationEvent.flagChanged] : events,
            scope: reader.has("scope") ? try reader.texts("scope") : nil
        )
        self.language = try reader.choiceIfAny("language") ?? .english
        self.receiver = try Receiver(self.kind, reader, files)
        if let path = try reader.textIfAny("ca") {
            self.authorityPath = try files.authority(at: path)
        }
        guard reader.has("user") || reader.has("password_file") else { return }
        guard try !reader.bool("allow_plaintext", default: false) else {
            throw .setting("a password needs TLS; remove allow_plaintext")
        }
        self.user = try reader.text("user")
        self.password = try files.secret(at: try reader.text("password_file"))
    }

    /// The settings of an organization's channel, with the credentials and authorities of `account`.
    init(
        _ channel: TenantChannel,
        _ kind: Kind,
        _ receiver: Receiver,
        _ destinations: DestinationPolicy?,
        accountOf account: ChannelSettings? = nil
    ) {
        self.name = channel.name
        self.filter = channel.filter
        self.language = channel.language
        self.kind = kind
        self.receiver = receiver
        self.destinations = destinations
        self.authorityPath = account?.authorityPath
        self.user = account?.user
        self.password = account?.password ?? ""
    }

    static func isName(_ text: String) -> Bool {
        (1...NotificationLimits.nameBytesMax).contains(text.utf8.count)
            && text.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "-_".contains($0)) }
    }
}

/// No error repeats a URL: it can contain a secret.
extension ChannelSettings.Receiver {
    fileprivate init(
        _ kind: ChannelSettings.Kind,
        _ reader: DocumentReader,
        _ files: some SettingFiles
    ) throws(FlagsError) {
        guard reader.has("url") != reader.has("url_file") else {
            throw .setting("set either url or url_file")
        }
        let text =
            try reader.has("url") ? reader.text("url") : files.secret(at: reader.text("url_file"))
        let allowsPlaintext = try reader.bool("allow_plaintext", default: false)
        func web(_ text: String) throws(FlagsError) -> RemoteURL {
            guard let url = RemoteURL(text, allowsPlaintext: allowsPlaintext) else {
                throw .setting(
                    "the URL must start with https:// and contain no user; http:// needs allow_plaintext"
                )
            }
            return url
        }
        func secret() throws(FlagsError) -> String {
            try files.secret(at: try reader.text("secret_file"))
        }
        switch kind {
        case .webhook: self = .webhook(try web(text), key: try Self.signingKey(try secret()))
        case .slack: self = .slack(try web(text))
        case .sentry: self = .sentry(try web(text), key: Array(try secret().utf8))
        case .alertmanager:
            let base = text.hasSuffix("/") ? String(text.dropLast()) : text
            let path = "/api/v2/alerts"
            self = .alertmanager(try web(base.hasSuffix(path) ? base : try web(base).text + path))
        case .email:
            guard let server = MailServer(text, allowsPlaintext: allowsPlaintext) else {
                throw .setting(
                    "the URL must be smtp://HOST:PORT or smtps://HOST:PORT, optionally with /EHLO-NAME"
                )
            }
            let recipients = try reader.texts("to").map(Self.address)
            guard (1...NotificationLimits.recipientsMax).contains(recipients.count) else {
                throw .setting("to must list 1 to \(NotificationLimits.recipientsMax) addresses")
            }
            self = .email(server, from: try Self.address(try reader.text("from")), to: recipients)
        }
    }

    /// Reads a secret as the libraries of Standard Webhooks do.
    static func signingKey(_ secret: String) throws(FlagsError) -> [UInt8] {
        guard let key = Base64.decode(secret.trimmingPrefix("whsec_")),
            key.count >= NotificationLimits.signingKeyBytesMin
        else {
            throw .setting(
                "secret_file must contain at least \(NotificationLimits.signingKeyBytesMin) bytes "
                    + "in Base64; create it with 'openssl rand -base64 32'"
            )
        }
        return key
    }

    private static func address(_ text: String) throws(FlagsError) -> MailAddress {
        guard let address = MailAddress(text) else {
            throw .setting("\(Value.string(text).json) is not an address such as ops@example.com")
        }
        return address
    }
}
