/// The operations of the HTTP API that the team uses, by their IDs in the OpenAPI document.
package enum Operation: String, CaseIterable, Sendable {
    case createFlag, updateFlag, putFlag, archiveFlag, deleteFlag, cloneFlag, restoreFlag,
        emergencyRollback
    case setOverride, removeOverride, putSegment, removeSegment, addToSegment, removeFromSegment
    case excludeFromSegment
    case startRelease, controlRelease, changeGuardrails, startExperiment, stopExperiment
    case makeChanges, promoteFlags, applyFile, exportFile, undo
    case decideProposal, commentOnProposal, cancelChangeSet, acknowledgeAlert
    case putMember, removeMember, erasePerson, createToken, revokeToken, invite, withdrawInvitation
    case signOutMember, resubmit, retryRelease, switchFlag, undoLast
    case putOrganization, putEnvironment, updateEnvironment, removeEnvironment
    case putPlan, removePlan, putCompany, removeCompany
    case putChannel, removeChannel, testChannel, saveReleasePlan, removeReleasePlan
    case saveMetric, removeMetric, putEventSettings, eraseEvents, putCodeScan, removeCodeScan

    /// How often it is chosen.
    var weight: Int {
        switch self {
        case .updateFlag, .decideProposal: 80
        case .applyFile, .controlRelease, .switchFlag: 40
        case .createFlag, .startRelease, .retryRelease, .setOverride: 20
        case .restoreFlag, .promoteFlags, .undo, .makeChanges, .putSegment, .createToken,
            .putMember, .stopExperiment, .changeGuardrails, .addToSegment, .removeFromSegment:
            12
        case .emergencyRollback, .archiveFlag, .deleteFlag, .removeOverride, .exportFile,
            .removeMember, .erasePerson, .updateEnvironment, .excludeFromSegment:
            6
        case .startExperiment, .cancelChangeSet, .resubmit, .revokeToken, .putFlag,
            .cloneFlag, .undoLast:
            4
        default: 1
        }
    }

    /// Whether it can be proposed and scheduled.
    var canWait: Bool {
        switch self {
        case .createFlag, .updateFlag, .putFlag, .archiveFlag, .deleteFlag, .cloneFlag,
            .restoreFlag, .setOverride, .removeOverride,
            .putSegment, .removeSegment, .startRelease, .startExperiment, .stopExperiment,
            .makeChanges, .promoteFlags,
            .applyFile, .undo, .updateEnvironment, .retryRelease, .switchFlag, .undoLast,
            .addToSegment, .removeFromSegment, .excludeFromSegment, .changeGuardrails:
            true
        default: false
        }
    }

    var hasDryRun: Bool { self != .exportFile && self != .testChannel }

    /// Whether it is the work of administrators.
    var isAdministrative: Bool {
        switch self {
        case .deleteFlag, .updateEnvironment: true
        case .emergencyRollback, .controlRelease, .exportFile, .decideProposal, .commentOnProposal,
            .cancelChangeSet, .acknowledgeAlert, .resubmit:
            false
        default: !self.canWait
        }
    }
}
