package import Flags

/// The memory that organizations use, and that commands add.
///
/// No command reads these figures: the node that receives a write does, before the log.
extension FlagStore {
    /// The estimated bytes that an organization keeps in memory.
    ///
    /// It takes one step for each environment.
    package func memoryBytes(of organization: String) -> Int {
        var bytes = self.waitingBytes(of: organization) + self.tokens.weight(of: organization)
        for kind in self.resources.values { bytes += kind[organization]?.weight ?? 0 }
        guard let tenant = self.tenants[organization] else { return bytes }
        for name in tenant.environments {
            let id = EnvironmentID(organization: organization, environment: name)
            bytes += self.states[id]?.weight ?? 0
        }
        return bytes + tenant.weight
    }

    /// The part of `memoryBytes` that is in proposals and change sets.
    package func waitingBytes(of organization: String) -> Int {
        (self.changeSets.sets[organization]?.weight ?? 0)
            + (self.tenants[organization]?.proposals.weight ?? 0)
    }

    /// About what a command would add to its organization.
    ///
    /// It is nothing for what must always be possible: emergency rollbacks, turning off, and managing access. Of an existing
    /// object, only the lists count, so a longer name is no growth.
    package func growth(by command: Command) -> Growth {
        var growth = Growth(of: command.organization)
        var isSpare = false
        growth.bytes = self.bytes(addedBy: command, &isSpare)
        growth.isEdit = command.isEdit
        if isSpare { growth.spare() }
        return growth
    }

    /// - Parameter isSpare: is set if the bytes may use the reserve.
    private func bytes(addedBy command: Command, _ isSpare: inout Bool) -> Int {
        switch command {
        case .putOrganization(let organization):
            return self.tenants[organization.id] == nil ? Weights.organization : 0
        case .putEnvironment(let environment):
            return self.hasEnvironment(environment.id) ? 0 : Weights.record
        case .putPlan(let plan):
            return self.tenants[plan.organization]?.plans[plan.id] == nil ? plan.weight : 0
        case .putCompany(let company):
            guard let old = self.company(company.id, of: company.organization) else {
                return company.weight
            }
            return company.attributes.packedWeight - old.attributes.packedWeight
        case .removeCompany(let organization, let id):
            return -(self.company(id, of: organization)?.weight ?? 0)
        case .putSegment(let environment, let definition):
            guard var old = self.segment(environment, definition.key)?.definition else {
                return definition.weight
            }
            (old.name, old.description) = (definition.name, definition.description)
            return definition.weight - old.weight
        case .removeSegment(let environment, let key):
            return -(self.states[environment]?.segments[key]?.weight ?? 0)
        case .createFlag(let environment, let definition):
            guard self.flag(environment, definition.key) == nil else { return 0 }
            return Weights.record + definition.packedWeight + definition.targeting.patternWeight
        case .updateFlag(let environment, let key, let patch):
            guard command.isEdit, var definition = self.flag(environment, key)?.flag.definition
            else { return 0 }
            let before = definition.listWeight
            patch.fill(&definition)
            return definition.listWeight - before
        case .restoreFlag(let environment, let key, let definition, _):
            guard let old = self.flag(environment, key) else { return 0 }
            isSpare = true
            return definition.listWeight - old.flag.definition.listWeight
        case .setOverride(let environment, let key, let override):
            return self.bytes(addedBy: [override], to: key, in: environment, &isSpare)
        case .startRelease(_, _, let plan): return Weights.record + plan.packedWeight
        case .tenancy(let command): return self.bytes(addedBy: command.kind, &isSpare)
        case .openSession, .archiveFlag, .emergencyRollback, .removeOverride,
            .removePlan, .putMember, .removeMember, .createToken, .revokeToken, .controlRelease,
            .acknowledgeAlert, .recordSchedule, .advanceRelease, .recordUsage, .cluster:
            return 0
        }
    }

    private func bytes(addedBy kind: TenancyCommand.Kind, _ isSpare: inout Bool) -> Int {
        switch kind {
        case .deleteFlag(let environment, let key): -(self.flag(environment, key)?.weight ?? 0)
        case .changeOverrides(let environment, let key, _, let set):
            self.bytes(addedBy: set, to: key, in: environment, &isSpare)
        case .patchSegment(let patch):
            SegmentDefinition(key: patch.key, included: patch.added, excluded: patch.excluded)
                .weight
        case .startExperiment(_, _, let plan): Weights.record + plan.packedWeight
        case .changeGuardrails(_, _, let guardrails, _): guardrails.packedWeight
        case .putCodeScan(let scan):
            scan.weight - (self.states[scan.environment]?.codeScans[scan.repository]?.weight ?? 0)
        case .commentOnProposal(_, _, let message): Weights.record + message.utf8.count
        // A change set is judged as a whole when it is planned, and each kind of resource has its own limits.
        case .stageChanges, .submitChanges, .runChangeSet, .cancelChangeSet, .decideProposal,
            .changeResources, .removeEnvironment, .removeOrganization, .erasePerson, .signOutMember,
            .pruneHistory, .pruneUsage, .setRetention, .stopExperiment, .steer, .removeCodeScan:
            0
        }
    }

    private func bytes(
        addedBy overrides: [Override],
        to key: FlagKey,
        in environment: EnvironmentID,
        _ isSpare: inout Bool
    ) -> Int {
        guard let flag = self.flag(environment, key)?.flag else { return 0 }
        let subject = { (one: Override) in
            Override(level: one.level, subject: one.subject, variation: "")
        }
        let known = Set(flag.targeting.overrides.map(subject))
        let added = overrides.filter { !known.contains(subject($0)) }
        isSpare = added.allSatisfy { $0.variation == flag.offVariation }
        return added.packedWeight
    }
}

extension Command {
    private static let emptyStore = FlagStore()

    /// The most bytes that it adds, whatever the state is by then.
    var addedBytesMax: Int {
        switch self {
        case .updateFlag(_, let key, let patch):
            var definition = FlagDefinition(key: key)
            patch.fill(&definition)
            return definition.listWeight
        case .restoreFlag(_, _, let definition, _): return definition.listWeight
        case .setOverride(_, _, let override): return [override].packedWeight
        case .tenancy(let command):
            if case .changeOverrides(_, _, _, let set) = command.kind { return set.packedWeight }
        default: break
        }
        return Self.emptyStore.growth(by: self).bytes
    }

    fileprivate var isEdit: Bool {
        switch self {
        case .putSegment, .putCompany, .putPlan: true
        case .updateFlag(_, _, let patch):
            !patch.fields.isSubset(of: [.enabled, .status, .rollout])
        default: false
        }
    }
}

extension Change {
    /// The estimated bytes that it keeps in memory after its flag or segment has changed again.
    package var memoryBytes: Int {
        switch self.item {
        case .flag(let flag): Weights.record + flag.packedWeight
        case .segment(let segment): Weights.record + segment.definition.packedWeight
        case .segmentRemoved: Weights.record
        }
    }
}

extension FlagDefinition {
    /// The weight of the parts that can be large.
    fileprivate var listWeight: Int {
        self.variations.packedWeight + self.audience.packedWeight + self.labels.tags.packedWeight
            + self.labels.schema.packedWeight + self.targeting.packedWeight
            + self.targeting.patternWeight
    }
}

extension FlagStore.EnvironmentState {
    fileprivate var weight: Int {
        Weights.record + self.flags.weight + self.segments.weight + self.totals.weight
            + self.codeScans.weight
    }
}

extension FlagStore.Tenant {
    /// Without its proposals.
    fileprivate var weight: Int {
        let objects = self.plans.weight + self.companies.weight + self.members.weight
        let recent = self.releases.weight + self.alerts.weight + self.experiments.weight
        let marks = self.marks.values.reduce(0) { $0 + $1.count * Weights.mark }
        return Weights.organization + self.organization.packedWeight + objects + recent + marks
    }
}
