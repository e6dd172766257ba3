package import BanderaClientProtocol
internal import BanderaCrypto
package import FlagStore
package import Flags
internal import WebClient

/// A notification channel that an organization manages itself, stored as a resource.
package struct TenantChannel: Hashable, Sendable {
    /// The kinds of receivers.
    package enum Kind: String, CaseIterable, Sendable {
        case webhook, slack, email
    }

    /// The kind of its resource, and of its history rows.
    package static let resourceKind = "notification_channel"
    /// The events that it can get; incidents belong to the operator.
    package static let events =
        EventFilter.alertTopics + EventFilter.approvalTopics + [NotificationEvent.flagChanged]
    /// The events that it gets by default.
    package static let alerts = EventFilter.alertTopics

    /// A random signing secret in the form of Standard Webhooks.
    package static func newSecret() -> String {
        "whsec_" + Base64.encode(Base64Address.decode(Base64Address.random()) ?? [])
    }

    package let organization: String
    package let name: String
    let kind: Kind
    var recipients: [String] = []
    var events: [String] = []
    var environments: [String] = []
    var language = Language.english
    package internal(set) var isDisabled = false
    var url = ""
    var secret = ""
    /// The revision of its last change.
    package internal(set) var revision = Revision.zero
    /// The revision that created it, which tells it from an earlier channel of the same name.
    package internal(set) var created = Revision.zero
    /// It gets the events after this revision.
    package internal(set) var start = Revision.zero

    /// The id of the last history row before its start.
    package var firstCursor: UInt64 { HistoryRowID(lastOf: self.start).rawValue }

    /// The least time between two messages, in milliseconds.
    package var spacing: Int64 {
        switch self.kind {
        case .webhook: 0
        case .slack: NotificationLimits.slackSpacing
        case .email: NotificationLimits.tenantMailSpacing
        }
    }

    /// Selects its events, which are always those of its organization.
    package var filter: EventFilter {
        let places = self.environments.map { "\(self.organization)/\($0)" }
        return EventFilter(
            topics: self.events.filter(Self.events.contains),
            scope: places.isEmpty ? [self.organization] : places
        )
    }

    private var origin: String { RemoteURL(self.url, allowsPlaintext: true)?.origin ?? "" }

    /// A `created` or `start` of 0 is left out, and then stands for the revision of the write.
    package var resource: Resource {
        Resource(
            organization: self.organization,
            kind: Self.resourceKind,
            name: self.name,
            content: .document([
                "kind": .string(self.kind.rawValue), "origin": .text(self.origin),
                "recipients": .texts(self.recipients), "events": .texts(self.events),
                "environments": .texts(self.environments),
                "language": .string(self.language.rawValue), "enabled": .bool(!self.isDisabled),
            ]),
            unrecorded: .document([
                "url": .text(self.url), "secret": .text(self.secret),
                "created": .revision(self.created), "start": .revision(self.start),
            ]),
            revision: self.revision
        )
    }

    /// The channel as administrators see it.
    package func summary(in store: FlagStore) -> ChannelSummary {
        ChannelSummary(
            name: self.name,
            kind: self.kind.rawValue,
            origin: self.origin,
            recipients: self.recipients,
            events: self.events,
            environments: self.environments,
            language: self.language.rawValue,
            isDisabled: self.isDisabled,
            revision: self.revision,
            deliveries: ChannelLog(of: self, in: store).deliveries.reversed()
        )
    }
}

extension TenantChannel {
    fileprivate init(_ resource: Resource) throws(FlagsError) {
        let content = try DocumentReader(opening: resource.content, "a channel")
        let hidden = try DocumentReader(opening: resource.unrecorded, "a channel")
        let created = try hidden.revision("created")
        let start = try hidden.revision("start")
        self.init(
            organization: resource.organization,
            name: resource.name,
            kind: try content.choice("kind"),
            recipients: try content.texts("recipients"),
            events: try content.texts("events"),
            environments: try content.texts("environments"),
            language: try content.choice("language"),
            isDisabled: try !content.bool("enabled"),
            url: try hidden.text("url", default: ""),
            secret: try hidden.text("secret", default: ""),
            revision: resource.revision,
            created: created == .zero ? resource.revision : created,
            start: start == .zero ? resource.revision : start
        )
    }
}

extension FlagStore {
    /// A channel of an organization.
    package func channel(_ name: String, of organization: String) -> TenantChannel? {
        self.resource(TenantChannel.resourceKind, name, of: organization).flatMap {
            try? TenantChannel($0)
        }
    }

    /// The channels of an organization, sorted by name.
    package func channels(of organization: String) -> [TenantChannel] {
        self.resources(TenantChannel.resourceKind, of: organization).compactMap {
            try? TenantChannel($0)
        }
    }
}
