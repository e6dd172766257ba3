internal import BanderaClientProtocol
internal import BanderaReleases
internal import Declarative
internal import FlagStore
internal import Flags

/// A flag that files turn on, or whose rollout they raise.
struct Launch {
    /// The fields that launch a flag.
    static let fields: [Flag.Field] = [.rollout, .enabled, .status]

    let object: ChangedObject
    let place: EnvironmentID
    let result: Flag
    /// The segments that keep users from it, in the order of their keys.
    let blocklists: [ChangedObject]

    /// `nil` for any other change.
    init?(_ change: ObjectChange, of owner: String, in store: FlagStore) {
        guard change.object.kind == .flag,
            Self.fields.contains(where: { change.before[$0.rawValue] != change.after[$0.rawValue] }
            ),
            let old = try? Flag(unstored: FlagDefinition(document: change.before)),
            let new = try? Flag(unstored: FlagDefinition(document: change.after)),
            new.isServing, !old.isServing || new.rollout > old.rollout
        else { return nil }
        let place = EnvironmentID(organization: owner, environment: change.object.environment)
        (self.object, self.place, self.result) = (change.object, place, new)
        self.blocklists = SegmentReach(of: new, in: store.segments(of: place))
            .stopping.sorted().map { ChangedObject(.segment, $0, in: place.environment) }
    }
}

/// A share and its limits are one decision, although files can send them in different change sets.
struct LaunchLimits {
    /// All differences of the files, also their drift, by the object that people see.
    private let stated: [ChangedObject: [ObjectChange]]
    private let owner: String
    private let context: PlanningContext

    /// - Parameter differences: those of stored objects.
    init(in differences: [ObjectChange], of owner: String, in context: PlanningContext) {
        self.stated = Dictionary(grouping: differences, by: \.object.shown)
        (self.owner, self.context) = (owner, context)
    }

    /// The refusal of changes that launch a flag without a limit of its files; `nil` if there is none.
    ///
    /// - Parameters:
    ///   - time: when they run; `nil` is now.
    ///   - held: the drift that is no decision against the limits in it.
    func failure(
        of written: [ObjectChange],
        at time: Timestamp?,
        held: DriftCauses,
        _ awaited: AwaitedIDs
    ) -> FileFailure? {
        let schedules = self.context.waitingSets(of: self.owner, after: time).schedules.filter {
            $0.set.source == FilePlan.source
        }
        guard !schedules.isEmpty || !held.isEmpty else { return nil }
        let launches = written.compactMap { Launch($0, of: self.owner, in: self.context.store) }
        guard !launches.isEmpty else { return nil }
        for stored in schedules {
            let (id, parts) = (stored.set.id, Dictionary(grouping: stored.parts, by: \.object))
            for launch in launches {
                let own = parts[launch.object] ?? []
                guard let limit = self.limit(of: launch, awaiting: own, in: id, awaited) else {
                    continue
                }
                return .conflict(
                    "\(launch.refusal(lacking: limit)), and that waits in change set \(id)",
                    next:
                        "apply them with an --at after that schedule, or cancel it and apply them again: bandera schedule cancel \(id)"
                )
            }
        }
        for launch in launches {
            guard let (limit, cause) = self.limit(of: launch, heldBy: held) else { continue }
            let reason =
                if case .rollback(let revision) = cause {
                    "that revision \(revision) took back"
                } else {
                    "that is drift"
                }
            return .conflict(
                "\(launch.refusal(lacking: limit)), and \(reason)",
                next: "take that limit out of the files, or set it by hand first"
            )
        }
        return nil
    }

    /// A limit that only a later launch of the same flag would bring.
    private func limit(
        of launch: Launch,
        awaiting parts: [ChangePart],
        in set: Revision,
        _ awaited: AwaitedIDs
    ) -> String? {
        var (later, fields) = (launch.result, FieldSet<Flag.Field>())
        for case .updateFlag(_, _, let patch) in parts.map(\.command) {
            patch.fill(&later.definition)
            fields = fields.union(patch.fields)
        }
        guard Launch.fields.contains(where: fields.contains), let file = self.flag(launch.object)
        else { return nil }
        return launch.result.limit(lackingFrom: file, and: later)?.rawValue
            ?? launch.blocklists.first { awaited.adds(self.ids(of: $0), to: $0, in: set) }
            .map { "segment \($0.subject)" }
    }

    /// A limit that drift leaves out, with its cause.
    private func limit(of launch: Launch, heldBy held: DriftCauses) -> (String, DriftCause)? {
        let lookup = { self.context.store.segment(launch.place, $0) }
        for list in launch.blocklists {
            guard let cause = held[list]?[ObjectFields.included] else { continue }
            let members = IDSet(lookup(list.subject)?.definition.joined(lookup).included ?? [])
            if !self.ids(of: list).allSatisfy(members.contains) {
                return ("segment \(list.subject)", cause)
            }
        }
        guard let file = self.flag(launch.object),
            let name = launch.result.limit(lackingFrom: file, and: file)?.rawValue
        else { return nil }
        return held[launch.object]?[name].map { (name, $0) }
    }

    /// A flag as the files have it.
    private func flag(_ object: ChangedObject) -> Flag? {
        self.stated[object]?.first.flatMap {
            try? Flag(unstored: FlagDefinition(document: $0.after))
        }
    }

    /// The IDs of a segment in the files, at least those that are new.
    private func ids(of segment: ChangedObject) -> [String] {
        (self.stated[segment] ?? []).flatMap {
            (try? SegmentDefinition(document: $0.after).included) ?? []
        }
    }
}

extension Launch {
    fileprivate func refusal(lacking limit: String) -> String {
        "nothing was changed: flag \(self.object.subject) in \(self.place) would reach more users without a limit that the files have (\(limit))"
    }
}

extension Flag {
    /// A field in which two other versions both keep users from the flag who get it with this one.
    fileprivate func limit(lackingFrom file: Flag, and later: Flag) -> Field? {
        let both = [file, later]
        if both.allSatisfy({ $0.rollout < self.rollout }) { return .rollout }
        if both.allSatisfy({ $0.start != nil && $0.start != self.start }) { return .start }
        if file.targeting.prerequisites.contains(where: {
            later.targeting.prerequisites.contains($0) && !self.targeting.prerequisites.contains($0)
        }) {
            return .prerequisites
        }
        let (own, scheduled) = (self.stops, later.stops)
        return file.stops.filter {
            $0.key.isInList && own[$0.key] == nil && scheduled[$0.key] != nil
        }
        .values.min().flatMap { Field(rawValue: $0) }
    }
}
