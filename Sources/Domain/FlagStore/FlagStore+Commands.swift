internal import Flags

/// Leads each command to the function that applies it.
extension FlagStore {
    /// Does the command, or throws before anything has changed.
    mutating func effects(
        of command: Command,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        switch command {
        case .openSession:
            preconditionFailure("a session is opened before commands are judged")
        case .putOrganization(let organization): try self.put(organization, stamp)
        case .putEnvironment(let environment): try self.put(environment, stamp)
        case .putPlan(let plan): try self.put(plan, stamp)
        case .putCompany(let company): try self.put(company, stamp)
        case .removePlan(let organization, let id):
            try self.removePlan(id, of: organization, stamp)
        case .removeCompany(let organization, let id):
            try self.removeCompany(id, of: organization, stamp)
        case .putMember(let member): try self.put(member, stamp)
        case .removeMember(let organization, let name):
            try self.removeMember(name, of: organization, stamp)
        case .createToken(let token): try self.create(token, stamp)
        case .revokeToken(let organization, let id):
            try self.revokeToken(id, of: organization, stamp)
        case .acknowledgeAlert(let organization, let id):
            try self.acknowledge(id, of: organization, stamp)
        case .recordUsage(let batch):
            try self.admit(batch) + self.record(batch) + self.record(batch.observations)
        case .putSegment(let environment, let definition):
            try self.put(definition, in: environment, stamp)
        case .removeSegment(let environment, let key):
            try self.removeSegment(key, in: environment, stamp)
        case .cluster(let command): try self.change(command, stamp)
        case .tenancy(let command): try self.change(command, stamp)
        case .createFlag(let environment, let definition):
            try self.create(definition, in: environment, stamp)
        case .updateFlag(let environment, let key, let patch):
            try self.update(key, in: environment, with: patch, stamp)
        case .archiveFlag(let environment, let key):
            try self.archive(key, in: environment, stamp)
        case .restoreFlag(let environment, let key, let definition, let from):
            try self.restore(key, in: environment, to: definition, from: from, stamp)
        case .setOverride(let environment, let key, let override):
            try self.changeOverrides(of: key, in: environment, setting: [override], stamp)
        case .removeOverride(let environment, let key, let level, let subject):
            try self.changeOverrides(
                of: key,
                in: environment,
                removing: [Override(level: level, subject: subject, variation: "")],
                stamp
            )
        case .emergencyRollback(let environment, let key):
            try self.rollBack(key, in: environment, stamp)
        case .startRelease(let environment, let key, let plan):
            try self.startRelease(plan, of: key, in: environment, stamp)
        case .controlRelease(let environment, let key, let action, let step):
            try self.control(key, in: environment, action, step: step, stamp)
        case .recordSchedule(let environment, let key, let edge, let date):
            try self.recordSchedule(edge, date, of: key, in: environment, stamp)
        case .advanceRelease(let environment, let key, let release, let step):
            try self.advance(release, of: key, in: environment, step: step, stamp)
        }
    }

    mutating func change(
        _ command: TenancyCommand,
        _ stamp: CommandStamp
    ) throws(Refusal) -> [Effect] {
        switch command.kind {
        case .deleteFlag(let environment, let key):
            try self.delete(key, in: environment, stamp)
        case .removeEnvironment(let id): try self.removeEnvironment(id, stamp)
        case .removeOrganization(let id): try self.removeOrganization(id, stamp)
        case .erasePerson(let organization, let name): try self.erase(name, of: organization, stamp)
        case .signOutMember(let organization, let name):
            try self.signOut(name, of: organization, stamp)
        case .pruneHistory(let organization, let revision):
            try self.prune(.history(through: revision), of: organization, stamp)
        case .pruneUsage(let organization, let time, let sha256):
            try self.prune(.usage(before: time, sha256: sha256), of: organization, stamp)
        case .setRetention(let retention): try self.set(retention, stamp)
        case .decideProposal(let environment, let id, let isApproved):
            try self.decide(id, in: environment, isApproved: isApproved, stamp)
        case .startExperiment(let environment, let key, let plan):
            try self.startExperiment(plan, of: key, in: environment, stamp)
        case .stopExperiment(let environment, let key, let winner):
            try self.stopExperiment(of: key, in: environment, winner: winner, stamp)
        case .changeGuardrails(let environment, let key, let guardrails, let requireProof):
            try self.changeGuardrails(
                of: key,
                in: environment,
                to: guardrails,
                requireProof: requireProof,
                stamp
            )
        case .steer(let command): try self.steer(command, stamp)
        case .putCodeScan(let scan): try self.put(scan, stamp)
        case .removeCodeScan(let environment, let repository):
            try self.removeCodeScan(of: repository, in: environment, stamp)
        case .changeOverrides(let environment, let key, let removed, let set):
            try self.changeOverrides(
                of: key,
                in: environment,
                removing: removed,
                setting: set,
                stamp
            )
        // A set of its own is resolved before it runs.
        case .patchSegment: throw Refusal(code: .invalid, message: .notInChangeSet("patch segment"))
        case .changeResources(let change): try self.change(change, stamp)
        case .stageChanges(let portion): try self.stage(portion, stamp)
        case .submitChanges: preconditionFailure("a change set asks for its approvals itself")
        case .runChangeSet(let organization, let id):
            try self.runChangeSet(id, of: organization, stamp)
        case .cancelChangeSet(let organization, let id):
            try self.cancelChangeSet(id, of: organization, stamp)
        case .commentOnProposal(let environment, let id, let message):
            try self.comment(message, on: id, in: environment, stamp)
        }
    }
}
