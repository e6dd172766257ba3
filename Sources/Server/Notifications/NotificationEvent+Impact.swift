internal import Advice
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
        var event = self
        let impact =
            if let set = self.changeSet {
                self.impact(of: set, in: store, past)
            } else {
                self.impact(of: action, on: subject, in: store, past)
            }
        event.impact = past.isIncomplete ? nil : impact
        guard !self.segment.isEmpty else { return event }
        let changes = (self.changeSet?.segments ?? [self.segment]).map {
            Change(
                revision: HistoryRowID(self.row).revision,
                environment: place,
                item: .segmentRemoved($0)
            )
        }
        let first =
            event.affectedFlags.first
            ?? (event.impact?.affectsUsers == false
                ? nil : store.flags(affectedBy: changes, in: place).first?.rawValue)
        // The segments of another environment can affect users.
        guard first != nil || (self.changeSet?.environments.count ?? 1) > 1 else { return nil }
        event.subject = .flag(place, key: first ?? "", action: HistoryAction.update.rawValue)
        return event
    }

    private func impact(
        of action: String,
        on subject: String,
        in store: FlagStore,
        _ past: PastObjects
    ) -> ChangeImpact? {
        let key = FlagKey(subject)
        let revision = HistoryRowID(self.row).revision
        let previous = Revision(revision.rawValue - 1)
        var after = past.source(at: revision, self.time)
        var before = after
        guard self.segment.isEmpty else {
            before.segment = { past.segment($0, at: $0 == self.segment ? previous : revision) }
            return store.impact(segments: [self.segment], in: past.place, from: before, to: after)
        }
        guard let flag = after.flag(key) else { return nil }
        before.flag = { past.flag($0, at: $0 == key ? previous : revision) }
        let date: Timestamp? =
            switch HistoryAction(rawValue: action) {
            case .scheduleStart: flag.start
            case .scheduleEnd: flag.end
            default: nil
            }
        if let date { (before.now, after.now) = (date.advanced(by: -1), date) }
        return store.impact(flags: [key], in: past.place, from: before, to: after)
    }

    /// The impact of a whole set: users never get the states between its parts.
    private func impact(
        of set: ReportedChangeSet,
        in store: FlagStore,
        _ past: PastObjects
    ) -> ChangeImpact? {
        guard set.environments.count == 1, set.count <= ChangeImpact.flagsMax else { return nil }
        let previous = Revision(max(set.revisions.lowerBound.rawValue, 1) - 1)
        return store.impact(
            flags: set.flags.map { FlagKey($0) },
            segments: set.segments,
            in: past.place,
            from: past.source(at: previous, self.time),
            to: past.source(at: set.revisions.upperBound, self.time)
        )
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
    let place: EnvironmentID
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
        self.store = store
        self.place = place
        self.readFlag = readFlag
        self.readSegment = readSegment
    }

    func source(at revision: Revision, _ time: Timestamp) -> FlagSource {
        FlagSource(
            at: time,
            flag: { self.flag($0, at: revision) },
            segment: { self.segment($0, at: revision) }
        )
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
