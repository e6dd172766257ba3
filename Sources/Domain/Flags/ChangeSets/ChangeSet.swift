extension ChangeSet {
    /// The stage of a change set's life.
    package enum State: String, Hashable, Sendable, CaseIterable {
        /// Its parts are being written to the log.
        case staging
        /// It waits for approvals.
        case proposed
        /// It waits for its time.
        case scheduled
        case applied
        /// It was rejected or withdrawn.
        case cancelled
        /// It was scheduled, and did not run.
        case failed
    }

    /// The `kind` of its rows in the history, and of its proposal.
    package static let kind = "change_set"

    /// Whether it was submitted and can still be applied.
    package var isWaiting: Bool { self.state == .proposed || self.state == .scheduled }

    /// Whether it is applied, cancelled or failed.
    package var isFinished: Bool { self.state != .staging && !self.isWaiting }

    /// The number of its parts.
    package var count: Int { self.counts.reduce(0) { $0 + Int($1.count) } }

    /// Its counts as people read them, in which a long list is one segment.
    package var objectCounts: [ChangeTally] {
        self.counts.compactMap { all in
            var tally = all
            let stored = self.listCounts.first { $0.action == all.action && $0.kind == all.kind }
            tally.count -= min(stored?.count ?? 0, all.count)
            return tally.count > 0 ? tally : nil
        }
    }

    /// The sum of those.
    package var objectCount: Int { self.objectCounts.reduce(0) { $0 + Int($1.count) } }

    /// The environment that lists its proposal and its alert.
    package var homeEnvironment: EnvironmentID {
        EnvironmentID(organization: self.organization, environment: self.home)
    }

    /// The environments that it changes.
    package var places: [EnvironmentID] {
        self.environments.map { EnvironmentID(organization: self.organization, environment: $0) }
    }

    /// Adds parts to the counts, the environments and the flags.
    package mutating func summarize(_ parts: [ChangePart]) {
        for part in parts {
            let (action, kind, name) = part.command.summary
            self.counts.add(action, kind)
            guard let place = part.place else { continue }
            if !self.environments.contains(place.environment) {
                self.environments.append(place.environment)
            }
            if self.flags.count < ChangeSetLimits.flagsNamedMax, part.object.kind == .flag,
                !self.flags.contains(name)
            {
                self.flags.append(name)
            }
        }
        self.environments.sort()
    }
}

extension [ChangeTally] {
    /// Counts one change.
    package mutating func add(_ action: String, _ kind: String) {
        if let index = self.firstIndex(where: { $0.action == action && $0.kind == kind }) {
            self[index].count += 1
        } else {
            self.append(ChangeTally(action: action, kind: kind, count: 1))
        }
    }
}
