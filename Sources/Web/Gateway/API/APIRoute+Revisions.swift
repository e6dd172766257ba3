internal import BanderaClientProtocol
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Service

/// A change whose command follows from the present document of its object.
struct ObjectRevision {
    /// The refusal if there is no such object, and the call must not create it.
    let absence: Status
    /// Whether the call creates a missing object, unless `If-Match` expects one.
    var creates = false
    /// Stands for the change if its condition fails: the cluster refuses it, or finds its idempotency key.
    let outdated: Command
    /// Makes the command from the members of the document.
    let command: ([Value.Field]) throws(FlagsError) -> Command
}

/// Operations that revise an object.
extension APIRoute {
    static let ofRevisions: [APIRoute] = [.putFlag, .updateEnvironment]

    private static let putFlag = APIRoute(
        .put,
        [.word("environments"), .pair("environment"), .word("flags"), .name("key")],
        body: .member("definition"),
        names: ["environment", "definition"]
    ) { reader throws(FlagsError) in
        let environment = try reader.environment("environment")
        let members = try reader.members("definition")
        guard !members.contains(Value.Field(name: "archived", value: .bool(true))) else {
            throw FlagsError(
                .invalidDocument,
                "an archived flag cannot be put: use …/archive to archive it, and …/restore to bring it back",
                member: "archived"
            )
        }
        let flag = try FlagDefinition(members: members)
        var call = APICall.change(.createFlag(environment, flag))
        call.revision = ObjectRevision(
            absence: Status(
                code: .aborted,
                message: "there is no flag \(flag.key): omit If-Match to create it",
                detail: ErrorDetail(reason: .stale)
            ),
            creates: true,
            outdated: .updateFlag(environment, flag.key, FlagPatch())
        ) { present throws(FlagsError) in
            .updateFlag(environment, flag.key, try FlagPatch(replacing: present, with: members))
        }
        return call
    }

    private static let updateEnvironment = APIRoute(
        .patch,
        [.word("environments"), .pair("id")],
        body: .members,
        names: nil
    ) { reader throws(FlagsError) in
        let changes: Environment = try reader.all()
        var call = APICall.change(.putEnvironment(changes))
        let name = try reader.textIfAny("name")
        call.revision = ObjectRevision(
            absence: .noEnvironment(changes.id),
            outdated: .putEnvironment(changes)
        ) { present throws(FlagsError) in
            let before = try Environment(document: .object(present))
            var after = changes
            // A put keeps the other members that it lacks.
            after.name = name ?? before.name
            after.webOrigins = changes.webOrigins ?? before.webOrigins
            return .putEnvironment(after)
        }
        return call
    }
}

extension APICall {
    /// Bases a revision on the present document, so that it never mixes with a concurrent change.
    ///
    /// - Returns: the refusal for a caller who has the right to the change; `nil` if there is none.
    mutating func revise(
        _ present: () -> Value?,
        on terms: inout ChangeTerms
    ) throws(FlagsError) -> Status? {
        guard let revision = self.revision else { return nil }
        guard let document = present(), case .object(let members) = document else {
            return revision.creates && terms.basedOn ?? .zero == .zero ? nil : revision.absence
        }
        let reader = try DocumentReader(opening: document, "the object")
        let seen = try reader.revision("revision")
        var creation: (revision: Revision, command: Command)?
        if case .change(let command) = self.kind, revision.creates {
            creation = (try reader.revision("created_revision"), command)
        }
        if let basedOn = terms.basedOn, basedOn < seen {
            self = .change(revision.outdated)
        } else {
            // The cluster refuses a revision that does not exist yet.
            terms.basedOn = max(seen, terms.basedOn ?? seen)
            self = .change(try revision.command(members))
        }
        self.creation = creation
        return nil
    }

    /// Keeps the IDs of a long list in a segment that is sent back without any: its read has shown none.
    mutating func keepUnreadIDs(of present: () -> Value?) {
        guard case .change(.putSegment(let place, let segment)) = self.kind,
            !segment.namesParts,
            let stored = present().flatMap({ try? SegmentDefinition(document: $0) }),
            stored.namesParts, stored.attribute == segment.attribute
        else { return }
        self = .change(.putSegment(place, segment.namingParts))
    }

    /// Makes an outdated write of a long list one of all its IDs, which the cluster then refuses.
    ///
    /// For the sake of released clients, it compares a write that keeps the parts only with the segment itself.
    mutating func checkUnreadIDs(changedAt revision: () -> Revision?, since basis: Revision?) {
        guard case .change(.putSegment(let place, let segment)) = self.kind, segment.namesParts,
            let basis, basis < revision() ?? .zero
        else { return }
        self = .change(.putSegment(place, segment.joined(with: [])))
    }
}

extension FlagDefinition {
    /// The members of a flag that the cluster sets.
    private static let recorded = [
        Flag.Field.archived, .recordedStart, .recordedEnd, .release, .phase, .createdAt, .createdBy,
        .updatedAt, .updatedBy, .revision, .createdRevision,
    ].map(\.rawValue)

    /// Reads the definition in the members of a whole flag.
    fileprivate init(members: [Value.Field]) throws(FlagsError) {
        try self.init(document: .object(members.filter { !Self.recorded.contains($0.name) }))
    }
}

extension FlagPatch {
    /// The members that stay unless they are named: an omission must not move users to other
    /// buckets, show a flag to browsers or change its type.
    private static let kept = [
        Flag.Field.salt, .bucketBy, .overrides, .clientSide, .numberType,
    ].map(\.rawValue)

    /// The differences between two documents of a flag; rights and history then concern only these.
    fileprivate init(
        replacing present: [Value.Field],
        with members: [Value.Field]
    ) throws(FlagsError) {
        let kept = present.filter { old in
            Self.kept.contains(old.name) && !members.contains { $0.name == old.name }
        }
        let before = try FlagDefinition(members: present)
        let after = try FlagDefinition(members: (members + kept).sorted { $0.name < $1.name })
        guard Set(after.targeting.overrides) == Set(before.targeting.overrides) else {
            throw FlagsError(
                .invalidDocument,
                "overrides cannot be changed this way: set and remove them at …/overrides",
                member: "overrides"
            )
        }
        try self.init(from: before, to: after)
    }
}
