package import Flags

/// Flags and segments that decide served values together.
extension FlagStore {
    /// The flags among some objects, and those that use any of them, directly or not.
    package func flags(
        dependingOn objects: [ChangedObject],
        in organization: String
    ) -> [ChangedObject] {
        let served = objects.filter { [.flag, .segment].contains($0.kind) }
        return Dictionary(grouping: served, by: \.environment).sorted { $0.key < $1.key }.flatMap {
            name,
            own in
            self.flags(
                reachedFrom: own.map {
                    $0.kind == .flag ? .flag($0.subject) : .segment($0.subject)
                },
                in: EnvironmentID(organization: organization, environment: name)
            )
            .map { ChangedObject(.flag, $0.rawValue, in: name) }
        }
    }

    /// Some objects, and the prerequisites and segments that they use, directly or not.
    package func objects(
        usedBy objects: [ChangedObject],
        in organization: String
    ) -> Set<ChangedObject> {
        var reached: Set<ChangedObject> = []
        var open = objects
        while let object = open.popLast() {
            guard reached.insert(object).inserted else { continue }
            let place = EnvironmentID(organization: organization, environment: object.environment)
            let creation: Command? =
                switch object.kind {
                case .flag:
                    self.flag(place, FlagKey(object.subject)).map {
                        .createFlag(place, $0.flag.definition)
                    }
                case .segment:
                    self.segment(place, object.subject).map { .putSegment(place, $0.definition) }
                default: nil
                }
            open += creation.map { ChangePart($0).objectsRead } ?? []
        }
        return reached
    }
}
