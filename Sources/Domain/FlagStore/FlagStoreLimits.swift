internal import Flags

/// The largest of everything that a `FlagStore` keeps beside its flags.
///
/// All of them decide what a command does, so all nodes of a cluster must have the same.
package struct FlagStoreLimits: Hashable, Sendable {
    /// Resources of one kind in an organization; the service layer has lower limits for most kinds.
    package static let resourcesPerKindMax = 100_000
    /// The longest retention of history that can be set.
    static let historyDaysMax: UInt32 = 3_660
    /// The size of a resource as JSON.
    package static let resourceBytesMax = 64 << 10
    /// How long the receipt of an idempotency key is kept, by the times of commands.
    package static let receiptMilliseconds: Int64 = 86_400_000
    /// Old receipts that one command may end, so that no command takes long.
    static let receiptsEndedPerCommandMax = 256
    /// The size of a stored object as JSON.
    ///
    /// Every earlier release stops on a larger one, so its refusal needs no format level. A lower limit would.
    package var objectBytesMax = 8 << 20
    /// Receipts of one organization; its oldest one ends when there are more.
    package var receiptsPerOrganizationMax = 10_000
    /// The same for the size of their notes.
    package var receiptBytesPerOrganizationMax = 8 << 20
    /// Open sessions; the least recently used one ends when there are more.
    package var sessionsMax = 100_000
    /// Open sessions of one actor; the actor's own least recently used one ends when there are more.
    package var sessionsPerActorMax = 1_000
    /// How long a session may be idle, by the times of commands.
    package var sessionIdleMilliseconds: Int64 = 3_600_000
    /// Sessions that one command may end, so that no command takes long.
    package var sessionsExpiredPerCommandMax = 64
    /// Tokens of one organization; a revoked or expired one is forgotten for one more.
    package var tokensPerOrganizationMax = FlagsLimits.tokensPerOrganizationMax
    /// Panel sessions and links of one person; the one that expires first ends for one more.
    package var signInsPerActorMax = 100
    /// The same for one organization.
    package var signInsPerOrganizationMax = 5_000
    /// Releases of one organization that have ended and are still kept; history keeps them all.
    package var endedReleasesMax = FlagsLimits.endedReleasesPerOrganizationMax
    /// Alerts of one organization that are kept; history keeps them all.
    package var alertsMax = FlagsLimits.alertsPerOrganizationMax
    /// Proposals of one organization that are open.
    package var openProposalsMax = 1_000
    /// Proposals of one organization that have ended and are still kept; history keeps them all.
    package var endedProposalsMax = 1_000
    /// Running experiments and guarded releases of one organization.
    package var experimentsPerOrganizationMax = 100
    /// The same of all organizations.
    package var experimentsMax = 2_000
    /// Those that an organization can run whatever the others do.
    package var experimentsAssured = 2
    /// Finished ones that an organization keeps.
    package var endedExperimentsMax = 200
    /// Units in the running experiments of one organization.
    package var unitsPerOrganizationMax = 4_000_000
    /// The same of all organizations.
    package var unitsMax = 16_000_000
    /// The units that an organization can have whatever the others do.
    package var unitsAssured = 20_000
    /// Reports of how an alert's change was delivered, one of each node.
    package var deliveriesPerAlertMax = 256
    /// Revocations of certificates; those whose certificates have expired are forgotten.
    package var revocationsMax = 1_000
    /// Epochs of the log that are remembered: a watch from before them starts anew.
    static let epochsMax = 64
    /// Recoveries and restores that are remembered.
    static let recoveriesMax = 16
    /// Revisions that a recovery skips, at least, if the clock is wrong.
    static let recoveryRevisionGap: UInt64 = 1_000_000_000
    /// More than a cluster writes, so that its revisions never overtake the clock.
    static let revisionsPerMillisecond: UInt64 = 250
    /// The highest revision to recover from; history ids are exact in JSON up to revision 2^50.
    static let resumedRevisionMax: UInt64 = 1_100_000_000_000_000
    /// How far it is followed who created a token with a token.
    static let actorChainMax = 64

    /// The limits that clusters run with.
    package init() {}
}
