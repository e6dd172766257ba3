internal import BanderaReleases
internal import BanderaUsage
internal import Flags

/// The check that the record store can hold the effects of a command: a node stops if it cannot.
extension FlagStoreLimits {
    /// JSON is at most so many times `Value.sizeInBytes`: a control character takes six bytes.
    private static let jsonGrowthMax = 6

    /// The reason why the record store cannot hold these effects; `nil` if it can.
    func problem(recording effects: [Effect]) -> Phrase? {
        var rows = (revision: Revision.zero, count: UInt64(0))
        for effect in effects {
            if let revision = effect.historyRevision {
                rows = (revision, revision == rows.revision ? rows.count + 1 : 1)
                if rows.count > HistoryRowID.perRevision {
                    return .tooManyHistoryRows(HistoryRowID.perRevision)
                }
            }
            if let document = effect.storedDocument,
                document.sizeInBytes > self.objectBytesMax / Self.jsonGrowthMax,
                document.json.utf8.count > self.objectBytesMax
            {
                return .objectTooLarge(self.objectBytesMax >> 20)
            }
        }
        return nil
    }
}

extension Command {
    /// Whether its effects need no check, which saves frequent writes the copy of the state that a refusal needs.
    ///
    /// A flag is far smaller than a row, its change adds only a few bytes to its release or experiment, and usage is
    /// rows of numbers. A rollback must never be refused.
    var isAlwaysRecordable: Bool {
        switch self {
        case .createFlag, .updateFlag, .emergencyRollback, .recordUsage: true
        default: false
        }
    }
}

extension Effect {
    fileprivate var historyRevision: Revision? {
        switch self {
        case .flag(let row): row.revision
        case .history(let row): row.revision
        default: nil
        }
    }

    /// The document that it adds to the record store; the old value of a history row was checked when it was new.
    fileprivate var storedDocument: Value? {
        switch self {
        case .history(let row): row.after
        case .cluster(let state): state.document
        case .organization(let organization): organization.document
        case .environment(let environment): environment.document
        case .plan(let plan): plan.document
        case .company(let company): company.document
        case .member(let member): member.document
        case .token(let token): token.document
        case .signIn(let signIn): signIn.document
        case .resource(let resource): resource.document
        case .codeScan(let scan): scan.document
        case .segmentErased(_, let segment): segment.document
        case .proposal(let proposal): proposal.document
        case .changeSet(let set): set.document
        case .release(let release): release.document
        case .alert(let alert): alert.document
        case .experiment(.changed(let experiment)): experiment.document
        // Its history row has the same document, which takes long to make.
        case .segment: nil
        // Validation bounds a flag and a part, and the record store splits a portion into its parts.
        case .flag, .flagErased, .changeSetPortion: nil
        // Removals and numbers.
        case .planRemoved, .companyRemoved, .memberRemoved, .tokenForgotten, .signInEnded,
            .resourceRemoved, .codeScanRemoved, .flagDeleted, .environmentRemoved,
            .organizationRemoved, .personErased, .pruning, .proposalForgotten, .changeSetForgotten,
            .segmentRemoved, .lastRemoval, .experiment, .releaseForgotten, .alertForgotten, .usage,
            .totals, .denied, .reads, .dropped, .uncounted, .marks, .marksExpired, .writeWindow:
            nil
        }
    }
}
