package import BanderaClientProtocol
package import Flags

/// The steps from the current state to the one that files describe.
package struct FilePlan: Sendable {
    /// The source of its change set.
    package static let source = "apply"

    package let files: DesiredFiles
    package let current: CurrentState
    package let steps: [ApplyStep]
    /// The warnings that concern files; the plan of the change set has all others.
    package let warnings: [String]

    package init(
        _ files: DesiredFiles,
        from current: CurrentState,
        for request: ApplyRequest
    ) throws(FileFailure) {
        let merge =
            request.isImport ? try ImportMerge(files.merged, into: current, for: request) : nil
        let (desired, kept) = (merge?.desired ?? files.merged, merge?.warnings ?? [])
        var steps = try ApplyPlan.steps(from: current, to: desired, isPruning: request.prune)
        if request.isImport {
            steps = try ImportMerge.detaching(before: steps, in: current) + steps
        }
        self.files = files
        self.current = current
        self.steps = steps
        self.warnings =
            files.warnings + kept + ApplyWarnings.missing(in: steps, from: current)
            + ApplyWarnings.ignored(desired, current) + ApplyWarnings.lostFloats(desired, current)
            + steps.flatMap(\.commands).compactMap {
                ApplyWarnings.missingLogo(in: $0, from: current)
            }
    }

    /// The refusal and the warnings that `apply` will give, for a comparison.
    package var forecast: [String] {
        let warnings = ApplyWarnings.foreseen(about: self.steps, from: self.current)
        do {
            try ApplyPlan.checkRollbacks(in: self.steps, from: self.current)
            return warnings
        } catch {
            return [Self.warning(ofRefusal: error.what)] + warnings
        }
    }

    /// The warning that `apply` will be refused with this message.
    package static func warning(ofRefusal message: String) -> String {
        "apply will fail with: \(message)"
    }

    /// The objects that the steps change.
    package var changedObjects: Set<ChangedObject> {
        Set(self.steps.flatMap(\.commands).map { ChangePart($0).object })
    }

    /// The flags and segments in the files that need no step.
    package var unchangedObjects: Set<ChangedObject> {
        let desired = self.files.merged
        let flags = desired.flags.map {
            ChangedObject(.flag, $0.definition.key.rawValue, in: $0.environment.environment)
        }
        let segments = desired.segments.map {
            ChangedObject(.segment, $0.definition.key, in: $0.environment.environment)
        }
        return Set(flags + segments).subtracting(self.changedObjects)
    }

    /// Whether any of the files is an export.
    package var hasExports: Bool { self.files.parts.contains { $0.state.exported != nil } }

    /// The searches for changes of others that the steps would undo, and that an export does not have.
    ///
    /// `cluster` is the name of the cluster, or `nil` if the caller cannot read it.
    package func searches(by caller: String, in cluster: String?) -> [HistorySearch] {
        var searches: [HistorySearch] = []
        for file in self.files.parts {
            guard let origin = file.state.exported else { continue }
            var own = self.steps.filter(file.causes)
            for place in file.state.places where !origin.covers(place) {
                let source = self.current.environments.keys.first {
                    ExportOrigin.fingerprint($0.description) == origin.source
                }
                // The export has none of this environment's changes; a new object undoes none.
                let steps = own.filter { $0.environment == place && $0.action != .create }
                searches.append(
                    HistorySearch(steps, since: .zero, by: caller) {
                        $0.failure(file.path, from: source, to: place)
                    }
                )
                own.removeAll { $0.environment == place }
            }
            // A file from another cluster has no revision of this one.
            guard origin.cluster.isEmpty || cluster?.isSame(as: origin.cluster) != false else {
                continue
            }
            searches.append(
                HistorySearch(own, since: origin.revision, by: caller) {
                    $0.failure(file.path, origin)
                }
            )
        }
        return searches.filter { $0.next != nil }
    }
}
