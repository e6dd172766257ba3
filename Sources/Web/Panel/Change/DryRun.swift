internal import BanderaClientProtocol
internal import BanderaWire
internal import Changes
internal import FlagStore
internal import Flags
internal import TimeZones
internal import Views

/// The effects of writes, found by applying them to a copy of the caller's view.
struct DryRun {
    /// The state after all writes, as if they were approved.
    private(set) var store: CallerView
    /// One for each object that changes.
    private(set) var previews: [WritePreview] = []
    private(set) var warnings: [Phrase] = []
    /// The writes that change something; those that need approval are proposals.
    private(set) var writes: [WriteRequest] = []
    /// The plan of the writes as one change set; `nil` if they are made one by one.
    private(set) var plan: ChangeSetPlan?
    private var positions: [[String]: Int] = [:]

    var needsApproval: Bool { self.writes.contains(where: \.isProposal) }

    /// Whether the writes change only flags and segments.
    var isAboutFlags: Bool {
        !self.writes.isEmpty
            && self.writes.allSatisfy {
                let part = ChangePart($0.command)
                return part.isAllowed && [.flag, .segment].contains(part.object.kind)
            }
    }

    /// Plans a change set; throws what the cluster would answer to it.
    init(_ request: some ChangeSetRequest, in context: PanelContext) async throws {
        // The limits of the wire protocol apply to forms, too.
        for write in (request as? ChangeRequest)?.changes ?? [] {
            _ = try WriteRequest.decode(write.encode())
        }
        let (plan, after) = try await context.plan(request)
        (self.store, self.plan) = (after, plan)
        self.previews = plan.objects.previews(seenFrom: context.environment)
        self.warnings = Array(plan.warnings.prefix(PanelLimits.differencesMax))
        self.writes = plan.parts.map {
            WriteRequest(command: $0.command, isProposal: plan.environmentToAsk != nil)
        }
    }

    /// Throws what the cluster would answer to the first write that it rejects.
    init(_ writes: [WriteRequest], in context: PanelContext) throws {
        self.store = context.store
        for var write in writes {
            try Task.checkCancellation()
            // The limits of the wire protocol apply to forms, too.
            _ = try WriteRequest.decode(write.encode())
            let trial = try self.store.rehearse(write) { context.organizationFormat.zone.text($0) }
            guard !trial.previews.isEmpty else { continue }
            write.isProposal = trial.needsApproval
            self.writes.append(write)
            if self.warnings.count < PanelLimits.differencesMax {
                self.warnings += trial.warnings.filter { !self.warnings.contains($0) }
            }
            for preview in trial.previews where !self.add(preview) && write.isProposal {
                // Approving the first proposal would make the second one outdated.
                throw InputError(
                    context.say(
                        "This environment requires approvals: propose one change of \(preview.subject) at a time.",
                        "Este entorno requiere aprobaciones: propón un solo cambio de \(preview.subject) a la vez."
                    )
                )
            }
        }
    }

    /// Runs the Prometheus queries of the writes; throws if one is invalid.
    mutating func checkQueries(in context: PanelContext) async throws {
        for write in self.writes { self.warnings += try await context.checkQueries(of: write) }
    }

    /// Returns whether this is the first change of its object.
    private mutating func add(_ preview: WritePreview) -> Bool {
        let key = [preview.kind, preview.subject]
        if let position = self.positions[key] {
            self.previews[position].after = preview.after
            return false
        }
        self.positions[key] = self.previews.count
        self.previews.append(preview)
        return true
    }
}
