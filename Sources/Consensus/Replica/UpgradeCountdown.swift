package import FlagStore
package import Flags

/// The time at which the leader finalizes an upgrade.
///
/// It is a resource of the platform, which the earlier release keeps without reading it. That release does not stop the
/// countdown either, so every leader writes it again in its epoch. After an epoch without that write, the countdown is void:
/// the earlier release has led, or the data was restored.
package struct UpgradeCountdown: Sendable {
    private static let kind = "upgrade"

    /// The time from which the format level may rise.
    package let end: Timestamp
    /// The level that the cluster then reaches.
    let level: UInt32
    /// Whether the leader of the last epoch has written it.
    let isConfirmed: Bool

    /// The countdown to the highest format level; `nil` if none runs.
    package init?(in store: FlagStore) {
        let levels = stride(from: FormatLevel.newest, to: store.cluster.format, by: -1)
        guard let highest = levels.compactMap({ Self(to: $0, in: store) }).first else { return nil }
        self = highest
    }

    private init?(to level: UInt32, in store: FlagStore) {
        let epochs = store.cluster.epochs
        guard let resource = store.resource(Self.kind, String(level), of: ""),
            resource.revision >= epochs.dropLast().last?.start ?? .zero,
            case .number(let number) = resource.unrecorded, let end = Int64(exactly: number)
        else { return nil }
        self.level = level
        self.end = Timestamp(milliseconds: end)
        self.isConfirmed = resource.revision >= epochs.last?.start ?? .zero
    }

    /// The command that sets the end of the countdown to a level; `nil` stops it.
    static func command(ending end: Timestamp?, for level: UInt32) -> Command {
        let resource = Resource(
            kind: Self.kind,
            name: String(level),
            unrecorded: end.map { .number(Double($0.milliseconds)) } ?? .null
        )
        let edit = ResourceEdit(resource: resource, isRemoval: end == nil, isUnconditional: true)
        return .tenancy(TenancyCommand(kind: .changeResources(ResourceChange(edits: [edit]))))
    }
}
