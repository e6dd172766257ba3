/// The type of a change, as shown in the `action` column of the history.
#if BANDERA_IS_DEPENDENCY
@available(*, deprecated, message: "This type is not part of the SDK, and will become internal.")
#endif
public enum HistoryAction: String, Hashable, Sendable, Codable, CaseIterable {
    /// The object was created.
    case create
    /// The flag was turned on.
    case enable
    /// The flag was turned off.
    case disable
    /// The flag's rollout percentage changed.
    case rolloutUpdate = "rollout_update"
    /// The flag was paused.
    case pause
    /// The flag was resumed.
    case resume
    /// The flag was marked as completed.
    case complete
    /// The flag was restored to an earlier revision.
    case rollback
    /// The object was changed in another way.
    case update
    /// The flag was archived.
    case archive
    /// A rolled-back flag became a draft again.
    case reopen
    /// An emergency rollback turned the flag off everywhere.
    case emergencyRollback = "emergency_rollback"
    /// The flag's start date was reached.
    case scheduleStart = "schedule_start"
    /// The flag's end date was reached.
    case scheduleEnd = "schedule_end"
    /// An override was set.
    case overrideSet = "override_set"
    /// An override was removed.
    case overrideRemove = "override_remove"
    /// A release started.
    case releaseStart = "release_start"
    /// A release started a step.
    case releaseStep = "release_step"
    /// The current step of a release was approved.
    case releaseApprove = "release_approve"
    /// A release was paused.
    case releasePause = "release_pause"
    /// A release was resumed.
    case releaseResume = "release_resume"
    /// A release skipped to its next step.
    case releaseSkip = "release_skip"
    /// A release was aborted, and the flag was left unchanged.
    case releaseAbort = "release_abort"
    /// A release completed.
    case releaseComplete = "release_complete"
    /// The object was removed.
    case remove
    /// A token or a certificate was revoked.
    case revoke
    /// An alert was acknowledged.
    case acknowledge
}

/// A change that watchers receive, with the state of a flag or segment after `revision`.
#if BANDERA_IS_DEPENDENCY
@available(*, deprecated, message: "This type is not part of the SDK, and will become internal.")
#endif
public struct Change: Hashable, Sendable {
    /// The object that changed.
    public enum Item: Hashable, Sendable {
        /// A changed flag, which is also delivered when archived (`isArchived`) so that watchers
        /// remove it.
        case flag(Flag)
        indirect case segment(Segment)
        /// The key of a removed segment.
        case segmentRemoved(String)
    }

    /// The revision of the change.
    public let revision: Revision
    /// The environment of the changed object.
    public let environment: EnvironmentID
    /// The object's state after the change.
    public let item: Item
    /// Whether the change is pushed ahead of all others.
    ///
    /// Emergency rollbacks and restores of an earlier revision are urgent.
    public let isUrgent: Bool
    /// The change of a segment's long lists; on the wire, the segment then comes without them.
    package var edit: SegmentEdit? { self.editIfAny?.wrappedValue }
    /// Indirect, like a segment: every client loop keeps thousands of changes, and most are of flags.
    private let editIfAny: Indirect<SegmentEdit>?

    /// Creates a change.
    public init(
        revision: Revision,
        environment: EnvironmentID,
        item: Item,
        isUrgent: Bool = false
    ) {
        self.init(
            revision: revision,
            environment: environment,
            item: item,
            isUrgent: isUrgent,
            edit: nil
        )
    }

    package init(
        revision: Revision,
        environment: EnvironmentID,
        item: Item,
        isUrgent: Bool,
        edit: SegmentEdit?
    ) {
        self.revision = revision
        self.environment = environment
        self.item = item
        self.isUrgent = isUrgent
        self.editIfAny = edit.map { Indirect(wrappedValue: $0) }
    }

    /// Creates a change of a flag.
    public init(revision: Revision, environment: EnvironmentID, flag: Flag) {
        self.init(revision: revision, environment: environment, item: .flag(flag))
    }

    /// The changed flag, or `nil` if a segment changed.
    public var flag: Flag? {
        if case .flag(let flag) = self.item { flag } else { nil }
    }
}

/// A history entry for an object other than a flag, such as a segment, a company or a member.
#if BANDERA_IS_DEPENDENCY
@available(*, deprecated, message: "This type is not part of the SDK, and will become internal.")
#endif
public struct ObjectHistoryRow: Hashable, Sendable {
    /// The type of object in a history entry.
    public enum Kind: String, Hashable, Sendable, CaseIterable {
        case organization
        case environment
        case plan
        case company
        case member
        case token
        case segment
        case release
        case alert
        case proposal
        case history
        case usage
        case experiment
        case certificate
        /// A problem of a node, such as an expiring certificate.
        case incident
        case cluster
    }

    /// The object's organization, or an empty string for platform objects.
    public let organization: String
    /// The object's environment, or an empty string if it has none.
    public let environment: String
    /// The type of the object.
    public let kind: Kind
    /// The object's ID or key.
    public let subject: String
    /// The revision of the change.
    public let revision: Revision
    /// The time at which the change was requested.
    public let time: Timestamp
    /// The identity that requested the change.
    public let actor: String
    /// The type of the change.
    public let action: HistoryAction
    /// The reason that the actor gave, which may be empty.
    public let reason: String
    /// The object's document before the change, or null if the change created it.
    public let before: Value
    /// The object's document after the change, or null if the change removed it.
    public let after: Value
    /// The ID of the member's token that authenticated the change, or empty for other credentials.
    public let token: String

    /// The type of an object for which the released `Kind` has no case, such as `change_set`.
    package var newerKind: String?
    /// For a segment with long lists, the entries that changed: the history keeps only these.
    package var edit: SegmentEdit?

    /// The type of the object, as the history records it.
    package var kindName: String { self.newerKind ?? self.kind.rawValue }

    /// Creates a row.
    public init(
        organization: String,
        environment: String = "",
        kind: Kind,
        subject: String,
        revision: Revision,
        time: Timestamp,
        actor: String,
        action: HistoryAction,
        reason: String,
        before: Value,
        after: Value,
        token: String = ""
    ) {
        self.organization = organization
        self.environment = environment
        self.kind = kind
        self.subject = subject
        self.revision = revision
        self.time = time
        self.actor = actor
        self.action = action
        self.reason = reason
        self.before = before
        self.after = after
        self.token = token
    }
}
