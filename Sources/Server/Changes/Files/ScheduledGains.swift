internal import BanderaClientProtocol
internal import BanderaReleases
internal import Declarative
internal import FlagStore
internal import Flags
internal import Merging

/// Finds the users who would get a flag by files before the time that earlier files have scheduled for them.
///
/// Drift keeps an element for its schedule. It cannot follow one that the files rename, or move to another list.
struct ScheduledGains {
    private let place: EnvironmentID
    private let store: FlagStore
    private let flags: [FlagKey: ObjectChange]
    /// The segments with and without the files.
    private let segments: SegmentIndex
    /// The flags that the files change, also through their segments.
    private let reached: Set<FlagKey>

    /// The refusal of some changes of stored objects; `nil` if they bring nobody early.
    ///
    /// - Parameter time: when they run; `nil` is now.
    static func failure(
        of written: @autoclosure () -> [ObjectChange],
        of owner: String,
        at time: Timestamp?,
        in context: PlanningContext
    ) -> FileFailure? {
        let later = context.waitingSets(of: owner, after: time).schedules.filter {
            $0.set.source == FilePlan.source
        }
        guard !later.isEmpty else { return nil }
        let served = written().filter { [.flag, .segment].contains($0.object.kind) }
        for (name, own) in Dictionary(grouping: served, by: \.object.environment).sorted(by: {
            $0.key < $1.key
        }) {
            let schedules = later.filter { $0.set.environments.contains(name) }
            guard !schedules.isEmpty else { continue }
            let search = Self(
                own,
                in: EnvironmentID(organization: owner, environment: name),
                context.store
            )
            for stored in schedules {
                if let failure = search.failure(before: stored) { return failure }
            }
        }
        return nil
    }

    private init(_ changes: [ObjectChange], in place: EnvironmentID, _ store: FlagStore) {
        let lists = changes.filter { $0.object.kind == .segment }
        (self.place, self.store) = (place, store)
        self.flags = Dictionary(
            changes.filter { $0.object.kind == .flag }.map { (FlagKey($0.object.subject), $0) }
        ) { $1 }
        self.segments = SegmentIndex { store.segment(place, $0) }
            .with(lists.compactMap { try? SegmentDefinition(document: $0.after) })
        self.reached = Set(self.flags.keys).union(
            store.flags(reachedFrom: lists.map { .segment($0.object.subject) }, in: place)
        )
    }

    private func failure(before stored: StoredChangeSet) -> FileFailure? {
        let own = stored.parts.filter { $0.place == self.place }
        let lists = own.filter { $0.object.kind == .segment }
        let parts = Dictionary(grouping: own.filter { $0.object.kind == .flag }) {
            FlagKey($0.object.subject)
        }
        let keys = self.reached.intersection(
            parts.keys
                + self.store.flags(
                    reachedFrom: lists.map { .segment($0.object.subject) },
                    in: self.place
                )
        )
        let then = self.segments.base.with(lists.compactMap(\.command.statedSegment))
        for key in keys.sorted() {
            guard let flag = self.store.flag(self.place, key)?.flag, self.flags[key]?.after != .null
            else { continue }
            let versions = [self.flags[key]?.before, self.flags[key]?.after].map {
                $0.flatMap { try? FlagDefinition(document: $0) }.map(flag.with) ?? flag
            }
            guard versions[1].isServing else { continue }
            let before = FlagUsers(of: versions[0], in: self.segments.base)
            let written = FlagUsers(of: versions[1], in: self.segments)
            let scheduled = FlagUsers(
                of: versions[0].stating(parts[key] ?? [], of: stored.set),
                in: then
            )
            let early = Set(
                scheduled.gains(since: before).flatMap { place, values in
                    values.filter { written.gains($0, in: place, since: before) }
                }
            )
            let lost = written.ids(endedEarlyOf: scheduled, since: before)
            guard let whom = early.members ?? lost.names else { continue }
            let (id, state) = (stored.set.id, early.isEmpty ? "off" : "on")
            return .conflict(
                "nothing was changed: with these files, flag \(key) in \(self.place) would be \(state) for \(whom) now, and not with change set \(id)",
                next: "to keep that time, apply them with --at \(stored.set.at?.rfc3339 ?? ""); "
                    + "to change it now, run that change set first: bandera schedule move \(id) --at now"
            )
        }
        return nil
    }
}
