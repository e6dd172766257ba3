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

}
