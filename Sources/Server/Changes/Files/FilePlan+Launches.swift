internal import BanderaClientProtocol
internal import BanderaReleases
internal import Declarative
internal import FlagStore
internal import Flags

/// A share and its limits are one decision, although files can send them in different change sets.
extension FilePlan {
    /// A flag that a plan turns on, or whose rollout it raises.
    struct Launch {
        let object: ChangedObject
        let result: Flag
        /// The segments that keep users from it.
        let blocklists: [ChangedObject]
    }

    /// The fields that launch a flag.
    static let launchFields: [Flag.Field] = [.rollout, .enabled, .status]

    func launches(of owner: String, in store: FlagStore) -> [Launch] {
        self.steps.compactMap { step in
            let (change, object) = (step.change, step.change.object)
            guard object.kind == .flag,
                Self.launchFields.contains(where: {
                    change.before[$0.rawValue] != change.after[$0.rawValue]
                }),
                let old = try? Flag(unstored: FlagDefinition(document: change.before)),
                let new = try? Flag(unstored: FlagDefinition(document: change.after)),
                new.isServing, !old.isServing || new.rollout > old.rollout
            else { return nil }
            let place = EnvironmentID(organization: owner, environment: object.environment)
            let keys = SegmentReach(of: new, in: SegmentIndex { store.segment(place, $0) }).stopping
            return Launch(
                object: object,
                result: new,
                blocklists: keys.map { ChangedObject(.segment, $0, in: place.environment) }
            )
        }
    }

    /// The refusal of a launch whose files have limits that only a later launch of that flag would bring.
    ///
    /// - Parameters:
    ///   - files: the plan before its drift was left out.
    ///   - schedules: those of files that run after this plan.
    func failure(
        ofLaunchesAhead schedules: [StoredChangeSet],
        of files: FilePlan,
        _ awaited: AwaitedIDs,
        in store: FlagStore
    ) -> FileFailure? {
        guard let owner = schedules.first?.set.organization,
            case let launches = self.launches(of: owner, in: store), !launches.isEmpty
        else { return nil }
        let stated = Dictionary(files.steps.map { ($0.change.object, $0) }) { first, _ in first }
        for stored in schedules {
            let parts = Dictionary(grouping: stored.parts, by: \.object)
            for launch in launches {
                var (later, fields) = (launch.result, FieldSet<Flag.Field>())
                for case .updateFlag(_, _, let patch) in (parts[launch.object] ?? []).map(\.command)
                {
                    patch.fill(&later.definition)
                    fields = fields.union(patch.fields)
                }
                guard Self.launchFields.contains(where: fields.contains),
                    let document = stated[launch.object]?.change.after,
                    let file = try? Flag(unstored: FlagDefinition(document: document))
                else { continue }
                let list = launch.blocklists.filter {
                    awaited.adds(stated[$0]?.segment?.included ?? [], to: $0, in: stored.set.id)
                }.map(\.subject).min()
                guard
                    let limit = launch.result.limit(lackingFrom: file, and: later)?.rawValue
                        ?? list.map({ "segment \($0)" })
                else { continue }
                let id = stored.set.id
                return .conflict(
                    "\(launch.refusal(lacking: limit, of: owner)), and that waits in change set \(id)",
                    next:
                        "apply them with an --at after that schedule, or cancel it and apply them again: bandera schedule cancel \(id)"
                )
            }
        }
        return nil
    }

    /// The same for limits that a rollback or an undo has taken back.
    func failure(
        ofLaunchesBesides causes: DriftCauses,
        of files: FilePlan,
        _ owner: String,
        in store: FlagStore
    ) -> FileFailure? {
        let undone = causes.mapValues { fields in
            fields.compactMapValues {
                if case .rollback(let revision) = $0 { revision } else { Revision?.none }
            }
        }.filter { !$1.isEmpty }
        guard !undone.isEmpty else { return nil }
        let stated = Dictionary(files.steps.map { ($0.change.object, $0) }) { first, _ in first }
        for launch in self.launches(of: owner, in: store) {
            let place = EnvironmentID(organization: owner, environment: launch.object.environment)
            let lookup = { store.segment(place, $0) }
            var limits = launch.blocklists.sorted { $0.subject < $1.subject }.compactMap {
                list -> (String, Revision)? in
                guard let revision = undone[list]?[ObjectFields.included] else { return nil }
                let members = IDSet(lookup(list.subject)?.definition.joined(lookup).included ?? [])
                return stated[list]?.segment?.included.allSatisfy(members.contains) == false
                    ? ("segment \(list.subject)", revision) : nil
            }
            if let document = stated[launch.object]?.change.after,
                let file = try? Flag(unstored: FlagDefinition(document: document)),
                let name = launch.result.limit(lackingFrom: file, and: file)?.rawValue,
                let revision = undone[launch.object]?[name]
            {
                limits.append((name, revision))
            }
            guard let (limit, revision) = limits.first else { continue }
            return .conflict(
                "\(launch.refusal(lacking: limit, of: owner)), and that revision \(revision) took back",
                next: "take that limit out of the files, or set it by hand first"
            )
        }
        return nil
    }
}

extension FilePlan.Launch {
    fileprivate func refusal(lacking limit: String, of owner: String) -> String {
        "nothing was changed: flag \(self.object.subject) in \(owner)/\(self.object.environment) would reach more users without a limit that the files have (\(limit))"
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
