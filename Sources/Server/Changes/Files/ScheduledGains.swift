internal import BanderaReleases
internal import Declarative
internal import FlagStore
internal import Flags
internal import Merging

/// Finds the users who would get a flag by files before the time that earlier files have scheduled for them.
///
/// Drift keeps an element for its schedule. It cannot follow one that the files rename, or move to another list.
enum ScheduledGains {
    /// The refusal of some edits; `nil` if they bring nobody early.
    ///
    /// - Parameter time: when they run; `nil` is now.
    static func failure(
        of edits: @autoclosure () -> [EnvironmentEdit],
        of owner: String,
        at time: Timestamp?,
        in context: PlanningContext
    ) -> FileFailure? {
        let later = context.waitingSets(of: owner, after: time).schedules.filter {
            $0.set.source == FilePlan.source
        }
        for edit in later.isEmpty ? [] : edits() {
            for stored in later where stored.set.environments.contains(edit.place.environment) {
                if let failure = Self.failure(of: edit, before: stored) { return failure }
            }
        }
        return nil
    }

    private static func failure(
        of edit: EnvironmentEdit,
        before stored: StoredChangeSet
    ) -> FileFailure? {
        let own = stored.parts.filter { $0.place == edit.place }
        let lists = own.filter { $0.object.kind == .segment }
        let parts = Dictionary(grouping: own.filter { $0.object.kind == .flag }) {
            FlagKey($0.object.subject)
        }
        let keys = edit.reached.intersection(
            parts.keys
                + edit.store.flags(
                    reachedFrom: lists.map { .segment($0.object.subject) },
                    in: edit.place
                )
        )
        let then = edit.segments.base.with(lists.compactMap(\.command.statedSegment))
        for key in keys.sorted() {
            guard let flag = edit.versions(of: key), flag.after.isServing else { continue }
            let before = FlagUsers(of: flag.before, in: edit.segments.base)
            let written = FlagUsers(of: flag.after, in: edit.segments)
            let scheduled = FlagUsers(
                of: flag.before.stating(parts[key] ?? [], of: stored.set),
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
                "\(edit.refusal(for: key)) would be \(state) for \(whom) now, and not with change set \(id)",
                next: "to keep that time, apply them with --at \(stored.set.at?.rfc3339 ?? ""); "
                    + "to change it now, run that change set first: bandera schedule move \(id) --at now"
            )
        }
        return nil
    }
}
