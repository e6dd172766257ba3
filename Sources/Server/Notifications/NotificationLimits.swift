/// The limits and intervals of notifications; times are in milliseconds.
package enum NotificationLimits {
    /// Channels in the configuration of a node.
    static let channelsMax = 64
    package static let nameBytesMax = 64
    static let recipientsMax = 50
    static let signingKeyBytesMin = 16
    /// Of a file with a secret.
    package static let secretBytesMax = 4_096
    /// Of a text of users in a message for people.
    static let textScalarsMax = 1_000
    /// How often a node looks for work.
    package static let interval = 500
    /// For one request, and for a test e-mail.
    package static let timeout = 10_000
    /// For a write of progress or of an incident; it is repeated afterwards.
    package static let writeTimeout: Int64 = 5_000
    /// Events that a channel holds in memory.
    package static let pageMax = 1_000
    /// The same for a channel that sends only one message in a round.
    package static let pacedPageMax = 20
    /// The time for finding the impact of the changes of one page, in milliseconds.
    package static let impactTime = 100
    /// The later changes of a flag that are undone to find the impact of an earlier one.
    package static let laterChangesMax = 100
    /// The flags or segments of a change set that a message for programs lists.
    static let keysMax = 1_000
    /// Changes in one request to Sentry.
    static let batchMax = 100
    /// Attempts after which a channel stores its progress.
    package static let roundAttemptsMax = 100
    static let retryDelayMin: Int64 = 1_000
    static let retryDelayMax: Int64 = 60_000
    /// The longest `Retry-After` that is obeyed, in seconds.
    static let retryAfterSecondsMax = 3_600
    /// Between two messages to Slack, which may hide those of a burst.
    static let slackSpacing: Int64 = 1_000
    /// An event whose content the receiver rejects so often in a row is dropped.
    static let rejectionsMax = 3
    /// Older events are dropped.
    static let ageMax: Int64 = 86_400_000
    /// How often a cursor is stored that has only passed unwanted rows.
    package static let cursorInterval: Int64 = 60_000
    /// How often incidents and alerts are sent to Alertmanager again.
    package static let refreshInterval: Int64 = 60_000
    /// After this time, Alertmanager resolves an alert that was not sent again.
    static let alertLifetime: Int64 = 3_600_000
    /// How long before its time a resolved incident ends, because Alertmanager's clock can be behind.
    static let alertClockMargin: Int64 = 60_000
    /// How long a resolved incident is sent to Alertmanager again.
    static let resolvedRepeatTime: Int64 = 300_000
    /// Delivered events that a channel sends to Alertmanager again.
    static let repeatedEventsMax = 100

    /// Channels of one organization.
    package static let tenantChannelsMax = 20
    package static let tenantRecipientsMax = 20
    /// Between two e-mails of one channel of an organization, which use the operator's server.
    static let tenantMailSpacing: Int64 = 6_000
    static let tenantSecretBytesMax = 256
    /// Entries in the log of one channel of an organization.
    package static let tenantDeliveriesMax = 30
    /// Test messages of one organization on one node, per minute.
    package static let tenantTestsMax = 10
    /// Channels of organizations that send at the same time: so many failing ones, and so many others.
    package static let tenantSendersMax = 128
    /// The same for one organization, both together.
    package static let sendersPerTenantMax = 8
    /// Entries of `allow` and of `deny`, each.
    static let destinationRulesMax = 1_000
}
