package import BanderaClientProtocol
package import FlagStore
package import Flags
internal import WebClient

/// No error repeats a URL or a secret.
extension TenantChannel {
    /// The channel after a request.
    package init(
        _ request: PutChannelRequest,
        in store: FlagStore,
        _ tenants: TenantSettings
    ) throws(FlagsError) {
        guard ChannelSettings.isName(request.name) else {
            throw .channel(.channelName(NotificationLimits.nameBytesMax), "name")
        }
        guard let kind = Kind(rawValue: request.kind) else { throw .channel(.channelKind, "kind") }
        guard let language = request.language.isEmpty ? .english : Language(tag: request.language)
        else { throw .channel(.channelLanguage, "language") }
        self.init(organization: request.organization, name: request.name, kind: kind)
        self.language = language
        self.isDisabled = request.isDisabled
        let before = store.channel(request.name, of: request.organization)
        try self.selectEvents(request, in: store, before: before)
        try self.selectReceiver(request, before: before?.kind == kind ? before : nil)
        // A channel that the operator has since forbidden can still be turned off.
        let isKept =
            before?.kind == kind && before?.url == self.url && before?.secret == self.secret
            && before?.recipients == self.recipients
        if !self.isDisabled || !isKept { _ = try self.settings(tenants) }
        guard let before else { return }
        self.revision = before.revision
        self.created = before.created
        // Another selection applies from now on, unless messages wait for a retry.
        let keepsQueue = before.filter == self.filter || ChannelLog(of: before, in: store).isFailing
        if !before.isDisabled, keepsQueue { self.start = before.start }
    }

    /// The settings with which a node sends; fails if the operator does not allow the receiver.
    package func settings(_ tenants: TenantSettings) throws(FlagsError) -> ChannelSettings {
        guard self.kind != .email else { return try self.mailSettings(tenants) }
        guard let url = RemoteURL(self.url, allowsPlaintext: true), let host = url.host else {
            throw .channel(.channelURL, "url")
        }
        guard tenants.destinations.mayPermit(host) else {
            throw .channel(.hostNotAllowed(host, tenants.whomToAsk), "url")
        }
        guard !url.isPlain || tenants.destinations.lists(host) else {
            throw .channel(.channelURL, "url")
        }
        guard self.kind == .webhook else {
            return ChannelSettings(self, .slack, .slack(url), tenants.destinations)
        }
        guard self.secret.utf8.count <= NotificationLimits.tenantSecretBytesMax,
            let key = try? ChannelSettings.Receiver.signingKey(self.secret)
        else {
            let least = NotificationLimits.signingKeyBytesMin
            let most = NotificationLimits.tenantSecretBytesMax
            throw .channel(.channelSecret(least, most), "secret")
        }
        return ChannelSettings(self, .webhook, .webhook(url, key: key), tenants.destinations)
    }

    /// The failure of an attempt if `settings` fails.
    package func refusal(under tenants: TenantSettings) -> DeliveryFailure {
        let lacksServer = self.kind == .email && !tenants.canSendEmail
        return DeliveryFailure(
            lacksServer ? NotificationDelivery.noMailServer : WebClientError.notAllowed
        )
    }

    private func mailSettings(_ tenants: TenantSettings) throws(FlagsError) -> ChannelSettings {
        guard let mail = tenants.mail, case .email(let server, let sender, _) = mail.receiver else {
            throw .channel(.noMailServer(tenants.whomToAsk), "kind")
        }
        guard (1...NotificationLimits.tenantRecipientsMax).contains(self.recipients.count) else {
            throw .channel(.recipientCount(NotificationLimits.tenantRecipientsMax), "recipients")
        }
        let recipients = try self.recipients.map { text throws(FlagsError) -> MailAddress in
            // Some mail servers forward addresses with `%` or `!` to another domain.
            guard let address = MailAddress(text), !text.contains(where: { "%!".contains($0) }),
                RemoteURL.isName(address.domain), address.domain.contains("."),
                IPAddress(address.domain) == nil
            else { throw .channel(.notMailAddress(String(text.prefix(80))), "recipients") }
            guard !tenants.destinations.denies(address.domain.lowercased()) else {
                throw .channel(.hostNotAllowed(address.domain, tenants.whomToAsk), "recipients")
            }
            return address
        }
        let receiver = ChannelSettings.Receiver.email(server, from: sender, to: recipients)
        return ChannelSettings(self, .email, receiver, nil, accountOf: mail)
    }

    private mutating func selectEvents(
        _ request: PutChannelRequest,
        in store: FlagStore,
        before: TenantChannel?
    ) throws(FlagsError) {
        let groups = ["alerts": EventFilter.alertTopics, "approvals": EventFilter.approvalTopics]
        let asked = (request.events.isEmpty ? ["alerts"] : request.events).flatMap {
            groups[$0] ?? [$0]
        }
        if let unknown = asked.first(where: { !Self.events.contains($0) }) {
            let known = (groups.keys.sorted() + Self.events).joined(separator: ", ")
            throw .channel(.channelEvent(unknown, known), "events")
        }
        self.events = Self.events.filter(asked.contains)
        self.environments = Set(request.environments).sorted()
        for name in self.environments where before?.environments.contains(name) != true {
            let environment = EnvironmentID(organization: self.organization, environment: name)
            guard store.environment(environment) != nil else {
                throw .channel(.channelEnvironment(name), "environments")
            }
        }
    }

    private mutating func selectReceiver(
        _ request: PutChannelRequest,
        before: TenantChannel?
    ) throws(FlagsError) {
        let unused = [
            ("url", self.kind == .email && !request.url.isEmpty),
            ("secret", self.kind != .webhook && !request.secret.isEmpty),
            ("recipients", self.kind != .email && !request.recipients.isEmpty),
        ]
        if let (name, _) = unused.first(where: { $0.1 }) {
            throw .channel(.channelSettingUnused(self.kind.rawValue, name), name)
        }
        self.url = request.url.isEmpty ? before?.url ?? "" : request.url
        self.secret = request.secret.isEmpty ? before?.secret ?? "" : request.secret
        self.recipients = Set(request.recipients).sorted()
    }
}

extension FlagsError {
    fileprivate static func channel(_ phrase: Phrase, _ member: String) -> FlagsError {
        FlagsError(.invalidDocument, phrase, member: member)
    }
}
