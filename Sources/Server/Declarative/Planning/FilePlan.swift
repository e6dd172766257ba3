package import BanderaClientProtocol
internal import FlagStore
package import Flags

/// The steps from the current state to the one that files describe.
package struct FilePlan: Sendable {
    /// The source of its change set.
    package static let source = ChangeSet.fileSource

    package let request: ApplyRequest
    package let files: DesiredFiles
    package let current: CurrentState
    /// The state of the files; for an import, merged with later edits.
    let desired: DesiredState
    package private(set) var steps: [ApplyStep]
    /// The differences that no step writes.
    package private(set) var drift: [FileDrift] = []
    /// The warnings that concern files; the plan of the change set has all others.
    package var warnings: [String]

    /// Plans a step for every difference; `keeping` completes the plan.
    package init(
        _ files: DesiredFiles,
        from current: CurrentState,
        for request: ApplyRequest
    ) throws(FileFailure) {
        var current = current
        current.joinSegments(for: files.merged)
        let merge =
            request.isImport ? try ImportMerge(files.merged, into: current, for: request) : nil
        self.request = request
        self.files = files
        self.current = current
        self.desired = merge?.desired ?? files.merged
        self.steps = try ApplyPlan.steps(from: current, to: self.desired, isPruning: request.prune)
        self.warnings = files.warnings + (merge?.warnings ?? [])
    }

    /// The differences of an organization's stored objects, each with the revision of its export from `cluster`, if it has one.
    package func differences(of organization: String, in cluster: String?) -> [ObjectChange] {
        let exports = self.files.parts.filter { $0.state.exported?.isFrom(cluster) == true }
        return self.steps.filter { $0.organization == organization }.flatMap { step in
            let origin = exports.first { $0.causes(step) }?.state.exported
            return step.stored.map { stored in
                var change = stored.change
                if let origin, step.environment.map(origin.covers) != false {
                    change.revision = origin.revision
                }
                return change
            }
        }
    }

    /// The causes of those differences, with each segment in place of its parts.
    ///
    /// As a short list, a long one stays only if there is a cause for its whole difference.
    ///
    /// - Parameter keepsWholeLists: whether the caller cannot keep single IDs, so that the drift of one part holds the list.
    package func joining(
        _ causes: DriftCauses,
        of organization: String,
        keepsWholeLists: Bool = false
    ) -> DriftCauses {
        var causes = causes
        for step in self.steps where step.organization == organization && !causes.isEmpty {
            let object = step.change.object
            let parts = step.stored.map(\.change.object).filter { $0 != object }
                .map { causes.removeValue(forKey: $0)?.values.first }
            guard let first = parts.first else { continue }
            var own = causes[object] ?? [:]
            let held = (keepsWholeLists ? [own[ObjectFields.included]] + parts : [])
                .compactMap(\.self).first { $0.isStop || $0.isSchedule }
            own[ObjectFields.included] = parts.contains(nil) ? held : first
            let written = ObjectFields(step.difference.before)
                .written(by: ObjectFields(step.difference.after))
            own = own.filter { written.contains($0.key) }
            causes[object] = own.isEmpty ? nil : own
        }
        return causes
    }

    /// The complete plan, which leaves the drift of each organization as it is.
    ///
    /// - Parameters:
    ///   - merged: the documents of the flags and segments that have their drift already.
    ///   - reasons: the differences that would end an "off" or make a scheduled edit, whichever cause their drift has.
    ///   - amend: gives the flag of a step the drift within its lists, and returns that.
    ///   - amendSegment: the same for a segment.
    package func keeping(
        _ drift: [String: [FileDrift]],
        merged: [ChangedObject: Value] = [:],
        reasons: DriftCauses = [:],
        amend: (ApplyStep, inout FlagDefinition) -> [FileDrift] = { _, _ in [] },
        amendSegment: (ApplyStep, inout SegmentDefinition) -> [FileDrift] = { _, _ in [] }
    ) throws(FileFailure) -> FilePlan {
        let byObject = drift.mapValues { Dictionary(grouping: $0, by: \.object) }
        let entries = { (step: ApplyStep) in byObject[step.organization]?[step.change.object] ?? []
        }
        try ApplyPlan.refuseArchived(
            self.steps.filter { entries($0).contains { $0.cause == FileDrift.archived } }
        )
        var plan = self
        plan.drift = drift.sorted { $0.key < $1.key }.flatMap(\.value)
        if !plan.drift.isEmpty || !merged.isEmpty {
            plan.steps = try self.steps(taking: merged) {
                byObject[$0]?[$1].map { Set($0.flatMap(\.fields)) }
            }
            .filter { !entries($0).contains(where: \.fields.isEmpty) }
        }
        try plan.amendSteps(amend, amendSegment)
        plan.keepSegmentsOfDrift()
        if self.request.isImport {
            plan.steps =
                try ImportMerge.detaching(before: plan.steps, in: self.current) + plan.steps
        }
        plan.warnings += plan.drift.map {
            $0.warning(in: self.current, reasons: reasons[$0.object] ?? [:]).english
        }
        plan.warnings += ApplyWarnings.missing(in: plan.steps, from: self.current)
        plan.warnings += ApplyWarnings.ignored(self.desired, self.current)
        plan.warnings += ApplyWarnings.lostFloats(self.desired, self.current)
        plan.warnings += plan.steps.flatMap(\.commands).compactMap {
            ApplyWarnings.missingLogo(in: $0, from: self.current)
        }
        return plan
    }

    private mutating func amendSteps(
        _ amendFlag: (ApplyStep, inout FlagDefinition) -> [FileDrift],
        _ amendSegment: (ApplyStep, inout SegmentDefinition) -> [FileDrift]
    ) throws(FileFailure) {
        var steps: [ApplyStep] = []
        for step in self.steps {
            if let place = step.environment, var flag = step.definition,
                let known = self.current.flags[place]?[flag.key],
                case let drift = amendFlag(step, &flag), flag != step.definition
            {
                self.drift += drift
                steps += try ApplyPlan.update(
                    of: known,
                    to: try ApplyPlan.completed(flag),
                    in: place
                )
            } else if let place = step.environment, var segment = step.segment,
                case let drift = amendSegment(step, &segment), !drift.isEmpty
            {
                self.drift += drift
                steps += try ApplyPlan.segment(.putSegment(place, segment), in: self.current)
            } else {
                steps.append(step)
            }
        }
        self.steps = steps
    }

    /// Prunes no segment that a flag of the files needs only for its drift.
    private mutating func keepSegmentsOfDrift() {
        let isRemoval = { (step: ApplyStep) in
            step.change.object.kind == .segment && step.change.after == .null
        }
        guard self.steps.contains(where: isRemoval) else { return }
        let results = Dictionary(
            self.steps.compactMap { step in step.definition.map { (step.change.object, $0) } }
        ) { $1 }
        var needed: Set<ChangedObject> = []
        for item in self.desired.flags {
            let place = item.environment
            let result =
                results[item.object] ?? self.current.flags[place]?[item.definition.key]?.definition
            var open = (result?.targeting.segmentKeys ?? []).filter {
                !item.definition.targeting.segmentKeys.contains($0)
            }
            while let key = open.popLast() {
                guard needed.insert(ChangedObject(.segment, key, in: place.environment)).inserted
                else { continue }
                open += self.current.segments[place]?[key]?.definition.segmentKeys ?? []
            }
        }
        let stays = { (step: ApplyStep) in isRemoval(step) && needed.contains(step.change.object) }
        self.drift += self.steps.filter(stays).flatMap {
            FileDrift.list(
                [$0.change.object: [ObjectFields.existence: .unchanged]],
                of: $0.organization
            )
        }
        self.steps.removeAll(where: stays)
    }

    /// Refuses archived flags, where no node can tell whether a file has pruned them.
    package func refuseArchived() throws(FileFailure) {
        try ApplyPlan.refuseArchived(self.steps.filter(\.isRestoration))
    }

    private func steps(
        taking merged: [ChangedObject: Value],
        keeping kept: (String, ChangedObject) -> Set<String>?
    ) throws(FileFailure) -> [ApplyStep] {
        do {
            var desired = self.desired
            try desired.keep(from: self.current, kept)
            try desired.take(merged)
            return try ApplyPlan.steps(
                from: self.current,
                to: desired,
                isPruning: self.request.prune
            )
        } catch {
            let cause = (error as? FileFailure)?.what ?? "\(error)"
            throw .conflict(
                Phrase.driftDoesNotFit(cause).english,
                next: Phrase.resolveDrift.english
            )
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
        Set(self.steps.map(\.change.object))
    }

    /// The flags as the files have them.
    package var statedFlags: [(place: EnvironmentID, definition: FlagDefinition)] {
        self.files.merged.flags.map { ($0.environment, $0.definition) }
    }

    /// The flags and segments in the files that match the cluster.
    package var unchangedObjects: Set<ChangedObject> {
        let desired = self.files.merged
        return Set(desired.flags.map(\.object) + desired.segments.map(\.object))
            .subtracting(self.changedObjects).subtracting(self.drift.map(\.object))
    }

    /// The included IDs of a segment in the files; `nil` if they lack it.
    package func ids(of segment: ChangedObject) -> [String]? {
        self.files.merged.segments.first { $0.object == segment }?.definition.included
    }

    /// Whether any of the files is an export.
    package var hasExports: Bool { self.files.parts.contains { $0.state.exported != nil } }

    /// The segments of those files.
    var exportedSegments: Set<ChangedObject> {
        let exports = self.files.parts.filter { $0.state.exported != nil }
        return Set(exports.flatMap { $0.state.segments.map(\.object) })
    }

    /// The revisions of their flags and segments, in the environments that were exported.
    var exportRevisions: [ChangedObject: Revision] {
        var revisions: [ChangedObject: Revision] = [:]
        for state in self.files.parts.map(\.state) {
            guard let origin = state.exported else { continue }
            let covered = Set(state.places.filter(origin.covers).map(\.environment))
            for object in state.flags.map(\.object) + state.segments.map(\.object)
            where covered.contains(object.environment) {
                revisions[object] = origin.revision
            }
        }
        return revisions
    }

    /// The searches for changes of others that the steps would undo, and that an export does not have.
    ///
    /// `cluster` is the name of the cluster, or `nil` if the caller cannot read it. `isChecked` leaves out the objects that a
    /// named source compares with its last files instead.
    package func searches(
        by caller: String,
        in cluster: String?,
        where isChecked: (ChangedObject) -> Bool = { _ in true }
    ) -> [HistorySearch] {
        guard !self.request.overwrites else { return [] }
        var searches: [HistorySearch] = []
        for file in self.files.parts {
            guard let origin = file.state.exported else { continue }
            var own = self.steps.filter { file.causes($0) && isChecked($0.change.object) }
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
            guard origin.isFrom(cluster) else { continue }
            searches.append(
                HistorySearch(own, since: origin.revision, by: caller) {
                    $0.failure(file.path, origin)
                }
            )
        }
        return searches.filter { $0.next != nil }
    }
}

extension ExportOrigin {
    /// Whether its revision can be one of this cluster, whose name is `nil` if the caller cannot read it.
    fileprivate func isFrom(_ cluster: String?) -> Bool {
        self.cluster.isEmpty || cluster?.isSame(as: self.cluster) != false
    }
}
