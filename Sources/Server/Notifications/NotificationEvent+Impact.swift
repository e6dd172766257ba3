package import FlagStore
package import Flags

extension NotificationEvent {
    /// Adds the impact on users to a change of a flag or a segment; `nil` for a segment that affects nobody.
    ///
    /// `store` can be newer than the event. The closures read objects that were changed after a revision;
    /// if one throws, the event is sent without its impact.
    package func withImpact(
        in store: FlagStore,
        pastFlag: @escaping (EnvironmentID, FlagKey, Revision) throws -> Flag?,
        pastSegment: @escaping (EnvironmentID, String, Revision) throws -> Segment?
    ) -> NotificationEvent? {
        guard case .flag(let place, let subject, let action) = self.subject else { return self }
        let past = PastObjects(
            store: store,
            place: place,
            readFlag: pastFlag,
            readSegment: pastSegment
        )
        let (key, revision) = (FlagKey(subject), Revision(self.row >> 3))
        let previous = Revision(revision.rawValue - 1)
        var after = FlagSource(
            at: self.time,
            flag: { past.flag($0, at: revision) },
            segment: { past.segment($0, at: revision) }
        )
        var before = after
        var event = self
        guard self.segment.isEmpty else {
            before.segment = { past.segment($0, at: $0 == self.segment ? previous : revision) }
            let impact = store.impact(segments: [self.segment], in: place, from: before, to: after)
            let change = Change(
                revision: revision,
                environment: place,
                item: .segmentRemoved(self.segment)
            )
            event.impact = past.isIncomplete ? nil : impact
            let first =
                event.affectedFlags.first
                ?? (event.impact?.affectsUsers == false
                    ? nil : store.flags(affectedBy: [change], in: place).first?.rawValue)
            guard let first else { return nil }
            event.subject = .flag(place, key: first, action: HistoryAction.update.rawValue)
            return event
        }
        guard let flag = after.flag(key) else { return self }
        before.flag = { past.flag($0, at: $0 == key ? previous : revision) }
        let date: Timestamp? =
            switch HistoryAction(rawValue: action) {
            case .scheduleStart: flag.start
            case .scheduleEnd: flag.end
            default: nil
            }
        if let date { (before.now, after.now) = (date.advanced(by: -1), date) }
        let impact = store.impact(flags: [key], in: place, from: before, to: after)
        event.impact = past.isIncomplete ? nil : impact
        return event
    }

    /// The flags whose values changed for some users.
    var affectedFlags: [String] {
        var seen: Set<FlagKey> = []
        return (self.impact?.impacts ?? []).filter { seen.insert($0.flag).inserted }.map(
            \.flag.rawValue
        )
    }
}

/// The flags and segments of an environment at earlier revisions, each read once.
private final class PastObjects {
    private let store: FlagStore
    private let place: EnvironmentID
    private let readFlag: (EnvironmentID, FlagKey, Revision) throws -> Flag?
    private let readSegment: (EnvironmentID, String, Revision) throws -> Segment?
    private var flags: [Revision: [FlagKey: Flag?]] = [:]
    private var segments: [Revision: [String: Segment?]] = [:]
    /// Whether an object could not be read.
    private(set) var isIncomplete = false

    init(
        store: FlagStore,
        place: EnvironmentID,
        readFlag: @escaping (EnvironmentID, FlagKey, Revision) throws -> Flag?,
        readSegment: @escaping (EnvironmentID, String, Revision) throws -> Segment?
    ) {
        (self.store, self.place) = (store, place)
        (self.readFlag, self.readSegment) = (readFlag, readSegment)
    }

    func flag(_ key: FlagKey, at revision: Revision) -> Flag? {
        guard let present = self.store.flag(self.place, key)?.flag else {
            self.isIncomplete = true
            return nil
        }
        guard present.revision > revision else { return present }
        guard present.createdRevision <= revision else { return nil }
        if let known = self.flags[revision]?[key] { return known }
        let flag = self.reading { try self.readFlag(self.place, key, revision) }
        self.flags[revision, default: [:]][key] = .some(flag)
        return flag
    }

    func segment(_ key: String, at revision: Revision) -> SegmentDefinition? {
        if let present = self.store.segment(self.place, key), present.revision <= revision {
            return present.definition
        }
        if let known = self.segments[revision]?[key] { return known?.definition }
        let segment = self.reading { try self.readSegment(self.place, key, revision) }
        self.segments[revision, default: [:]][key] = .some(segment)
        return segment?.definition
    }

    private func reading<Object>(_ read: () throws -> Object?) -> Object? {
        do {
            return try read()
        } catch {
            self.isIncomplete = true
            return nil
        }
    }
}
