extension Flag {
    /// The flag that `definition`, which has been validated, creates.
    public init(
        creating definition: FlagDefinition,
        time: Timestamp,
        actor: String,
        revision: Revision
    ) {
        self.init(
            definition: definition,
            isArchived: false,
            createdAt: time,
            createdBy: actor,
            updatedAt: time,
            updatedBy: actor,
            revision: revision,
            createdRevision: revision,
            recordedStart: nil,
            recordedEnd: nil,
            release: nil,
            phase: nil
        )
    }

    /// The fields in which the flag differs from `before`, in the order that they are written.
    ///
    /// What every change sets (`updated_at`, `updated_by`, `revision`) is not among them.
    public func changedFields(since before: Flag) -> [Field] {
        var fields = self.changes(since: before)
        fields.subtract(Self.stamped)
        return fields.inOrder
    }

    private static let stamped: FieldSet<Field> = [.updatedAt, .updatedBy, .revision]
}

extension Flag {
    /// Whether applications on users' devices do not learn that there is such a flag: drafts are nobody's
    /// business yet.
    package var isHiddenFromClients: Bool { !self.clientSide || self.status == .draft }

    /// Whether somebody can get something else than from `before`; `nil` when it is new.
    ///
    /// Nobody gets more of a draft than its off variation.
    package func changesWhatUsersGet(since before: Flag?) -> Bool {
        guard let before else { return self.status != .draft }
        guard self.status != .draft || before.status != .draft else { return false }
        var fields = self.changes(since: before)
        fields.subtract(Self.stamped)
        fields.subtract(FlagLabels.fields.union([.name, .description]))
        fields.subtract([.recordedStart, .recordedEnd, .release, .phase])
        return !fields.isEmpty
    }
}

extension FlagDefinition {
    /// What the creator of a flag that is as `flag` is now would have decided.
    public init(_ flag: Flag) { self = flag.definition }

    /// Leaves as it is in `present` what the first release did not have, unless it is among `said`: a file
    /// that was written for that release must not take it away.
    package mutating func keepUnsaid(of present: FlagDefinition, said: FieldSet<Flag.Field>) {
        for field in Flag.Field.later.inOrder where !said.contains(field) {
            self.take(field, from: present)
        }
    }
}

extension FlagPatch {
    /// A bound of the window that can be set or taken away.
    public enum Bound: Hashable, Sendable {
        case none
        case at(Timestamp)
    }
}
