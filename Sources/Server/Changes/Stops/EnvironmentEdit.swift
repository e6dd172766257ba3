internal import BanderaClientProtocol
internal import BanderaReleases
internal import Declarative
internal import FlagStore
internal import Flags
internal import Merging

/// The flags and segments of one environment, with and without the changes of some files.
final class EnvironmentEdit {
    /// A flag that the files keep.
    struct Versions {
        let stored: Flag
        /// The version that the files find, which earlier schedules can have changed.
        let before: Flag
        let after: Flag
    }

    let place: EnvironmentID
    let store: FlagStore
    /// The changes of flags.
    let flags: [FlagKey: ObjectChange]
    /// Those of segments and their parts.
    let lists: [ObjectChange]
    /// The segments after the files; its base has those before.
    private(set) lazy var segments = self.store.segments(of: self.place)
        .with(self.lists.compactMap { try? SegmentDefinition(document: $0.after) })
    /// The flags that change, also through their segments.
    private(set) lazy var reached = Set(self.flags.keys).union(
        self.store.flags(
            reachedFrom: self.lists.map { .segment($0.object.subject) },
            in: self.place
        )
    )

    /// One for each environment of some changes of stored objects, in the order of their names.
    static func all(
        by changes: [ObjectChange],
        of owner: String,
        in store: FlagStore
    ) -> [EnvironmentEdit] {
        let served = changes.filter { [.flag, .segment].contains($0.object.kind) }
        return Dictionary(grouping: served, by: \.object.environment).sorted { $0.key < $1.key }
            .map { EnvironmentEdit($1, in: .init(organization: owner, environment: $0), store) }
    }

    private init(_ changes: [ObjectChange], in place: EnvironmentID, _ store: FlagStore) {
        (self.place, self.store) = (place, store)
        self.lists = changes.filter { $0.object.kind == .segment }
        self.flags = Dictionary(
            changes.filter { $0.object.kind == .flag }.map { (FlagKey($0.object.subject), $0) }
        ) { $1 }
    }

    /// `nil` for a flag that is not stored, or that the files remove.
    func versions(of key: FlagKey) -> Versions? {
        let change = self.flags[key]
        guard let flag = self.store.flag(self.place, key)?.flag, change?.after != .null else {
            return nil
        }
        let versions = [change?.before, change?.after].map {
            $0.flatMap { try? FlagDefinition(document: $0) }.map(flag.with) ?? flag
        }
        return Versions(stored: flag, before: versions[0], after: versions[1])
    }

    /// The segments that keep one of the flags that it reaches from their members afterwards.
    var blocklists: Set<String> {
        let flags = self.reached.compactMap { key in
            self.versions(of: key)?.after
                ?? self.flags[key].flatMap { try? FlagDefinition(document: $0.after) }.map(
                    Flag.init(unstored:)
                )
        }
        return Set(flags.flatMap { SegmentReach(of: $0, in: self.segments).stopping })
    }

    /// The beginning of a refusal because of one flag.
    func refusal(for key: FlagKey) -> String {
        "nothing was changed: with these files, flag \(key) in \(self.place)"
    }
}
