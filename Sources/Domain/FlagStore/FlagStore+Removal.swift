internal import BanderaReleases
internal import Flags

/// What is forgotten for good.
extension FlagStore {

    /// Forgets an archived flag, so that its key and its place can be used again.
    mutating func delete(
        _ key: FlagKey,
        in environment: EnvironmentID,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        guard self.hasEnvironment(environment) else { throw .noEnvironment(environment) }
        guard let flag = self.flag(environment, key)?.flag else {
            throw .missing(.flag(key), in: environment)
        }
        try Self.checkBase(
            stamp.basedOn,
            .flag(key),
            changedAt: flag.revision,
            by: flag.updatedBy,
            at: flag.updatedAt
        )
        guard flag.isArchived else {
            throw Refusal(code: .illegalTransition, message: .flagNotArchived(key, environment))
        }
        try self.checkOverrides(of: flag, stamp.authority, in: environment)
        self.states[environment]?.remove(key)
        let row = HistoryRow(
            environment: environment,
            revision: stamp.revision,
            time: self.time,
            actor: stamp.actor,
            action: .remove,
            reason: stamp.reason,
            before: flag,
            after: flag,
            token: stamp.memberToken
        )
        return [.flagDeleted(environment, key), .flag(row)]
            + self.noteRemoval(in: environment, at: stamp.revision)
    }

    /// Refuses to forget a flag with an override that the caller could not remove: another flag of its key
    /// would be without it.
    private func checkOverrides(
        of flag: Flag,
        _ authority: Authority,
        in environment: EnvironmentID
    ) throws(Refusal) {
        for override in flag.targeting.overrides {
            guard authority.permits(override.accessAction, in: environment) else {
                throw Refusal(
                    code: .permissionDenied,
                    message: .overrideBlocksRemoval(flag.key, override.level.phrase),
                    needed: AccessQuestion(override.accessAction, environment)
                )
            }
        }
    }

    mutating func removeEnvironment(
        _ id: EnvironmentID,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        guard let before = self.states[id]?.environment else { throw .noEnvironment(id) }
        try Self.checkBase(stamp.basedOn, .environment(id), changedAt: before.revision)
        for stored in self.flags(in: id, includeArchived: true) ?? [] {
            try self.checkOverrides(of: stored.flag, stamp.authority, in: id)
        }
        let waiting = self.changeSets(of: id.organization).reversed().filter(\.isWaiting)
        if let set = waiting.first(where: {
            $0.home == id.environment && $0.environments != [$0.home]
        }) {
            throw Refusal(code: .illegalTransition, message: .homeOfChangeSet(set.id, id))
        }
        var effects: [Effect] = []
        // Another environment of that name must not get their changes.
        for set in waiting {
            guard set.home != id.environment, set.environments.contains(id.environment),
                var stored = self.changeSets[id.organization, set.id], set.conflict == nil
            else { continue }
            stored.set.revision = stamp.revision
            stored.set.conflict = ChangeConflict(
                kind: ChangedObject.Kind.environment.rawValue,
                subject: id.environment,
                actor: stamp.actor,
                revision: stamp.revision
            )
            effects += self.keep(stored)
        }
        self.forget(id)
        effects.append(.environmentRemoved(id))
        effects += self.removeResources(of: id.organization) {
            $0.kind == Resource.eventSettingsKind && $0.name == id.environment
                || $0.kind == Resource.sourceKind && $0.name.hasPrefix("\(id.environment)/")
        }
        for token in self.tokens.all(of: id.organization) where token.environment == id.environment
        {
            self.tokens.remove(token)
            effects.append(.tokenForgotten(id.organization, token.id))
        }
        // Another environment of that name must not find them.
        for var member in self.members(of: id.organization)
        where member.environmentRoles.contains(where: { $0.environment == id.environment }) {
            member.environmentRoles.removeAll { $0.environment == id.environment }
            member.revision = stamp.revision
            self.tenants[id.organization]?.members[member.name] = member
            effects.append(.member(member))
        }
        let row = self.history(
            .environment,
            id.environment,
            of: id.organization,
            in: id,
            from: before,
            to: nil,
            stamp
        )
        return effects + [row]
    }

    /// Forgets everything in an environment, and what is found by it.
    private mutating func forget(_ id: EnvironmentID) {
        for stored in self.flags(in: id) ?? [] {
            var gone = stored.flag
            gone.isArchived = true
            self.noteChange(from: stored.flag, to: gone, in: id)
        }
        for stored in self.tenants[id.organization]?.releases.sorted ?? []
        where stored.release.environment == id {
            self.agenda.move(.release, of: stored.release.flag, in: id, from: stored.due, to: nil)
        }
        self.tenants[id.organization]?.releases.removeAll { $0.release.environment == id }
        for alert in self.alerts(of: id.organization) where alert.environment == id {
            self.alertHomes[alert.id] = nil
        }
        self.tenants[id.organization]?.alerts.removeAll { $0.environment == id }
        self.tenants[id.organization]?.proposals.removeAll { $0.environment == id }
        self.changeSets.remove(of: id.organization) { $0.home == id.environment }
        for stored in self.experiments(in: id) {
            self.openExperimentHomes[stored.experiment.id] = nil
        }
        self.tenants[id.organization]?.experiments.removeAll { $0.experiment.environment == id }
        self.noteApprovals(self.states[id]?.environment, nil)
        for scan in self.codeScans(in: id) { self.setCodeScan(nil, of: scan.repository, in: id) }
        self.states[id] = nil
        self.tenants[id.organization]?.environments.removeAll { $0 == id.environment }
    }

    /// The platform's history says that there was such an organization; its own goes with it.
    mutating func removeOrganization(
        _ id: String,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        guard let before = self.tenants[id]?.organization else { throw .noOrganization(id) }
        try Self.checkBase(stamp.basedOn, .organization(id), changedAt: before.revision)
        for environment in self.environments(of: id) { self.forget(environment.id) }
        for token in self.tokens.all(of: id) { self.tokens.remove(token) }
        if !before.branding.host.isEmpty { self.hosts[before.branding.host] = nil }
        self.noteWriteQuota(before.quotas, Quotas())
        self.changeSets.remove(of: id) { _ in true }
        self.tenants[id] = nil
        let row = self.history(.organization, id, of: "", from: before, to: nil, stamp)
        return self.endSignIns(of: id) { _ in true } + self.removeResources(of: id) { _ in true }
            + [.organizationRemoved(id), row]
    }

    /// Keeps count of the environments that ask for approvals: while there are none, no write looks for one.
    mutating func noteApprovals(_ before: Environment?, _ after: Environment?) {
        if before?.approvals ?? 0 > 0 { self.guardedCount -= 1 }
        if after?.approvals ?? 0 > 0 { self.guardedCount += 1 }
    }
}
