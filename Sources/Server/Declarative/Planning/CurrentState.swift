internal import FlagStore
package import Flags

/// The current state of the organizations and environments in a file.
package struct CurrentState: Sendable {
    /// By id.
    package var organizations: [String: Organization] = [:]
    package var environments: [EnvironmentID: Environment] = [:]
    /// By `organization/id`.
    package var plans: [String: Plan] = [:]
    /// By `organization/id`.
    package var companies: [String: Company] = [:]
    /// By environment and key.
    package var segments: [EnvironmentID: [String: Segment]] = [:]
    /// By environment and key, including archived flags, whose keys cannot be reused.
    package var flags: [EnvironmentID: [FlagKey: Flag]] = [:]
    /// The running experiments, by id.
    package var experiments: [Revision: Experiment] = [:]

    /// The revision that the objects are at least as new as; `nil` before anything is read.
    package private(set) var revision: Revision?

    /// The segments as the cluster stores them, after `joinSegments`.
    private var storedSegments: [EnvironmentID: [String: Segment]] = [:]
    /// The segments that stay in parts, because files name those, as exports of release 0.4 do.
    private(set) var dividedSegments: Set<ChangedObject> = []

    /// Nothing.
    package init() {}

    /// Notes the revision of an answer.
    package mutating func read(at revision: Revision) {
        self.revision = min(self.revision ?? revision, revision)
    }

    /// Keeps only some flags, with the prerequisites and segments that they need.
    mutating func keep(_ keys: [FlagKey], in place: EnvironmentID) throws(FileFailure) {
        let (allFlags, allSegments) = (self.flags[place] ?? [:], self.segments[place] ?? [:])
        if let key = keys.first(where: { allFlags[$0]?.isArchived != false }) {
            throw .conflict("flag \(key) does not exist in \(place), or is archived")
        }
        var (flags, segments) = ([FlagKey: Flag](), [String: Segment]())
        var (openFlags, openSegments) = (keys, [String]())
        while let key = openFlags.popLast() {
            guard let flag = allFlags[key], flags.updateValue(flag, forKey: key) == nil else {
                continue
            }
            openFlags += flag.targeting.prerequisites.map(\.flag)
            openSegments += flag.targeting.segmentKeys
        }
        while let key = openSegments.popLast() {
            guard let segment = allSegments[key], segments.updateValue(segment, forKey: key) == nil
            else { continue }
            openSegments += segment.definition.segmentKeys
        }
        (self.flags[place], self.segments[place]) = (flags, segments)
    }

    /// Makes each segment one with its parts, unless some files name these.
    mutating func joinSegments(for files: DesiredState = DesiredState()) {
        for item in files.segments where item.definition.mentionsParts {
            let (key, place) = (item.definition.wholeKey, item.environment.environment)
            self.dividedSegments.insert(ChangedObject(.segment, key, in: place))
        }
        self.storedSegments = self.segments
        for (place, stored) in self.storedSegments {
            let all = Dictionary(grouping: stored.values) {
                self.isDivided($0.definition, in: place)
            }
            self.segments[place] = Dictionary(
                uniqueKeysWithValues: (all[true, default: []] + all[false, default: []].joined).map
                { ($0.key, $0) }
            )
        }
    }

    /// Whether it belongs to one of the `dividedSegments`.
    func isDivided(_ segment: SegmentDefinition, in place: EnvironmentID) -> Bool {
        !self.dividedSegments.isEmpty
            && self.dividedSegments.contains(
                ChangedObject(.segment, segment.wholeKey, in: place.environment)
            )
    }

    /// A segment or a part as the cluster stores it.
    func storedSegment(_ place: EnvironmentID, _ key: String) -> Segment? {
        (self.storedSegments[place] ?? self.segments[place])?[key]
    }

    /// The parts of a change set, with one for each segment.
    package func joining(_ parts: [ChangePart]) -> [ChangePart] {
        parts.joined(except: self.dividedSegments, self.storedSegment)
    }

    /// The changes that store a command.
    func dividing(_ command: Command) throws(FlagsError) -> [ChangePart] {
        let part = ChangePart(command)
        guard part.object.kind == .segment, let place = part.place else { return [part] }
        let lookup = { self.storedSegment(place, $0) }
        let present = lookup(part.object.subject)
        let alone = [ChangePart(command, basedOn: present?.revision ?? .zero)]
        guard !self.dividedSegments.contains(part.object) else { return alone }
        let parts = present?.partRemovals(in: place, lookup) ?? []
        guard case .putSegment(_, let wanted) = command else { return alone + parts }
        return wanted.needsNoParts && parts.isEmpty ? alone : try wanted.changes(in: place, lookup)
    }
}
