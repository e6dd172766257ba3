package import BanderaClientProtocol
internal import FlagStore
package import Flags

/// The reason why a difference between a file and the cluster is not written.
package enum DriftCause: Hashable, Sendable {
    /// The source has not changed the field.
    case unchanged
    /// The source has changed some elements of a list, and others have changed the rest.
    case merged
    /// The source has changed a field that it lists under `ignore`.
    case ignored
    /// The rollback or the undo with this revision took the value back.
    case rollback(Revision)
    /// With this revision, a person or a guardrail turned the flag off, for everybody or for some.
    case turnedOff(Revision)
    /// The change set with this ID sets the value later.
    case scheduled(Revision)
    /// The flag was archived, and not by a file.
    case archived

    fileprivate var inAnswers: (name: String, revision: Revision) {
        switch self {
        case .unchanged: ("unchanged", .zero)
        case .merged: ("merged", .zero)
        case .ignored: ("ignored", .zero)
        case .archived: (FileDrift.archived, .zero)
        case .rollback(let revision): ("rollback", revision)
        case .turnedOff(let revision): ("turned_off", revision)
        case .scheduled(let id): ("scheduled", id)
        }
    }

    var isStop: Bool { if case .turnedOff = self { true } else { false } }

    /// Whether it is a rollback or an undo.
    package var isRollback: Bool { if case .rollback = self { true } else { false } }

    /// Whether it is a schedule.
    package var isSchedule: Bool { if case .scheduled = self { true } else { false } }

    /// Whether it is a change or a schedule that somebody made after a revision.
    package func isLater(than revision: Revision) -> Bool {
        switch self {
        case .rollback(let own), .turnedOff(let own), .scheduled(let own): own > revision
        case .unchanged, .merged, .ignored, .archived: false
        }
    }
}

/// The causes of drift, by object and by the names of `ObjectFields`.
package typealias DriftCauses = [ChangedObject: [String: DriftCause]]

extension DriftCauses {
    /// The causes, and others for the fields that have none.
    package func adding(_ others: DriftCauses) -> DriftCauses {
        self.merging(others) { $0.merging($1) { first, _ in first } }
    }

    /// The causes with each segment in place of its parts.
    package var shown: DriftCauses {
        DriftCauses(self.sorted { $0.key.subject < $1.key.subject }.map { ($0.shown, $1) }) {
            $0.merging($1) { first, _ in first }
        }
    }
}

extension FileDrift {
    /// One entry for each object and cause, sorted.
    package static func list(_ causes: DriftCauses, of organization: String) -> [FileDrift] {
        causes.flatMap { object, fields in
            Dictionary(grouping: fields, by: \.value).map { cause, fields in
                FileDrift(object, of: organization, fields.map(\.key), cause)
            }
        }.sorted {
            ($0.environment, $0.kind, $0.subject, $0.cause, $0.revision)
                < ($1.environment, $1.kind, $1.subject, $1.cause, $1.revision)
        }
    }

    private init(_ object: ChangedObject, of owner: String, _ names: [String], _ cause: DriftCause)
    {
        self.init(
            kind: object.kind.rawValue,
            environment: object.environment.isEmpty ? "" : "\(owner)/\(object.environment)",
            subject: object.kind == .environment ? "\(owner)/\(object.subject)" : object.subject,
            fields: names.filter { $0 != ObjectFields.existence }.sorted(),
            cause: ""
        )
        (self.cause, self.revision) = cause.inAnswers
    }

    /// The inverse of `list`.
    package static func causes(of list: [FileDrift]) -> DriftCauses {
        var causes: DriftCauses = [:]
        for drift in list {
            let cause = drift.knownCause
            for name in drift.fields.isEmpty ? [ObjectFields.existence] : drift.fields {
                causes[drift.object, default: [:]][name] = cause
            }
        }
        return causes
    }

    /// That of a later release counts as `unchanged`.
    private var knownCause: DriftCause {
        let revision = self.revision
        let all: [DriftCause] = [
            .merged, .ignored, .archived, .rollback(revision), .turnedOff(revision),
            .scheduled(revision),
        ]
        return all.first { $0.inAnswers.name == self.cause } ?? .unchanged
    }

    /// The `cause` that refuses the files.
    static let archived = "archived"

    /// The object that differs.
    package var object: ChangedObject {
        ChangedObject(kind: self.kind, environment: self.environment, subject: self.subject)
    }

    /// How a person ends the "off" that it keeps; `nil` if it keeps an audience.
    private var wayOutOfStop: Phrase? {
        guard self.object.kind == .flag else { return .endInSegment }
        guard !self.fields.allSatisfy(ObjectFields.audienceNames.contains) else { return nil }
        let fields = self.fields.compactMap(ObjectFields.field)
        return fields.allSatisfy(Flag.listFields.contains) ? .endException : .endByTurningOn
    }

    /// The warning about it.
    ///
    /// - Parameter reasons: the fields whose differences would end an "off", or make a scheduled edit.
    func warning(in current: CurrentState, reasons: [String: DriftCause]) -> Phrase {
        let own = self.fields.compactMap { reasons[$0] }
        let revisions = own.filter(\.isStop).map(\.inAnswers.revision)
        let schedule = own.first(where: \.isSchedule)?.inAnswers.revision
        let naming = { (advice: Phrase) in revisions.max().map { .endsStop(advice, $0) } ?? advice }
        let place = try? EnvironmentID(parsing: self.environment)
        let isRolledBack =
            self.object.kind == .flag && self.fields.contains(Flag.Field.status.rawValue)
            && place.flatMap { current.flags[$0]?[FlagKey(self.subject)] }?.status == .rolledBack
        let subject = self.object.phrase(naming: self.fields)
        if let schedule, revisions.isEmpty, !isRolledBack,
            [.merged, .unchanged].contains(self.knownCause)
        {
            return .driftAwaitsSchedule(subject, schedule)
        }
        return switch self.knownCause {
        case .merged:
            self.fields.isEmpty ? .editedListStays(subject) : naming(.driftInList(subject))
        case .ignored: .editIgnored(subject)
        case .rollback: naming(.driftOfRollback(subject, self.revision))
        case .turnedOff:
            self.wayOutOfStop.map { .driftOfStop(subject, self.revision, $0) }
                ?? .driftOfAudience(subject, self.revision)
        case .scheduled
        where self.fields.isEmpty && self.object.kind == .segment
            && place.flatMap({ current.segments[$0]?[self.subject] }) != nil:
            .staysForSchedule(subject, self.revision)
        case .scheduled: naming(.driftOfSchedule(subject, self.revision))
        case .unchanged, .archived:
            isRolledBack ? .driftOfEmergency(subject) : naming(.driftOfSource(subject))
        }
    }
}

extension ChangedObject {
    /// Such as `rules of flag pay in production`.
    package func phrase(naming fields: [String]) -> Phrase {
        let object: Phrase =
            self.environment.isEmpty ? self.phrase : .objectIn(self.phrase, self.environment)
        guard !fields.isEmpty else { return object }
        let shown = fields.prefix(FileLimits.fieldsNamedMax)
        let list = shown.joined(separator: ", ") + (shown.count < fields.count ? ", …" : "")
        return .fieldsOfObject(FileTexts.printable(list), object)
    }
}
