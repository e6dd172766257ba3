extension Flag {
    /// Creates a flag from a validated definition.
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

    /// Returns the fields that differ from `before`, in document order.
    ///
    /// The result omits `updated_at`, `updated_by` and `revision`, which every change sets.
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
    /// Creates a definition from the current state of `flag`.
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
    /// A new value for a flag's start or end date, or the removal of that date.
    public enum Bound: Hashable, Sendable {
        case none
        case at(Timestamp)
    }
}
