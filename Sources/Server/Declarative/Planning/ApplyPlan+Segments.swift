internal import Flags

extension ApplyPlan {
    /// The step that puts or removes a segment of any size; empty if the cluster matches.
    ///
    /// - Parameter users: the full names of the objects that must change before it is removed.
    static func segment(
        _ command: Command,
        after users: [String] = [],
        in current: CurrentState
    ) throws(FileFailure) -> [ApplyStep] {
        let object = ChangePart(command).object
        guard let place = ChangePart(command).place else { return [] }
        let changes: [ChangePart]
        do throws(FlagsError) { changes = try current.dividing(command) } catch {
            throw .invalid(error.message)
        }
        // The parts decide the order of a long list.
        guard let whole = current.joining(changes).first?.command else { return [] }
        let known = current.segments[place]?[object.subject]
        var step = ApplyStep(whole, of: known, at: known?.revision, after: users, in: place)
        if changes.map(\.command) != [whole] {
            step.divide(
                into: changes.map {
                    let stored = current.storedSegment(place, $0.object.subject)
                    return ApplyStep($0.command, of: stored, at: $0.basedOn, after: [], in: place)
                }
            )
        }
        return step.difference.isEmpty ? [] : [step]
    }

    static func needs(of segment: SegmentDefinition, in place: EnvironmentID) -> [String] {
        segment.rules.joined().segments.map { "segment \(place)/\($0)" } + self.needs(in: place)
    }
}

extension ApplyStep {
    fileprivate init(
        _ command: Command,
        of known: Segment?,
        at basis: Revision?,
        after users: [String],
        in place: EnvironmentID
    ) {
        var wanted: SegmentDefinition?
        if case .putSegment(_, let segment) = command { wanted = segment }
        self.init(
            wanted == nil ? .remove : known == nil ? .create : .update,
            Difference(
                kind: "segment",
                subject: ChangePart(command).object.subject,
                before: known?.definition.document ?? .null,
                after: wanted?.document ?? .null
            ),
            of: place.organization,
            in: place,
            basis: basis ?? .zero,
            [command],
            needs: wanted.map { ApplyPlan.needs(of: $0, in: place) } ?? users
        )
        self.referred = known.map { ApplyPlan.needs(of: $0.definition, in: place) } ?? []
        self.segment = wanted
    }
}
