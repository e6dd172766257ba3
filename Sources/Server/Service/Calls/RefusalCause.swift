internal import Advice
internal import BanderaReleases
package import BanderaWire
internal import FlagStore
internal import Flags

/// The cause of a refusal whose code is shared with others, so that a client can name the remedy.
package enum RefusalCause: String, CaseIterable, Sendable {
    /// The change would be accepted as a proposal.
    case needsApproval = "needs_approval"
    /// The caller has taken part in the change, so no role allows the approval.
    case ownApproval = "own_approval"
    case unknownEnvironment = "unknown_environment"
    case flagArchived = "flag_archived"
    /// The flag can only become a draft.
    case mustReopen = "must_reopen"
    /// A release needs a flag that is on.
    case flagOff = "flag_off"
    /// An experiment needs a flag that is on.
    case experimentFlagOff = "experiment_flag_off"
    /// The history after an export is longer than a node searches.
    case longHistory = "long_history"
    /// A node's file of raw events is damaged.
    case damagedEvents = "damaged_events"

    /// Finds the cause by the entries that the refusal is made of.
    init?(_ refusal: Refusal) {
        func arguments(_ entry: Phrase) -> [Phrase]? {
            guard refusal.phrase.id == nil else { return refusal.phrase.arguments(of: entry) }
            // A session that was loaded from disk has only the English text.
            return Phrase(stored: refusal.message, among: [entry]).arguments(of: entry)
        }
        let entries: [(Phrase, RefusalCause)] = [
            (.changeMustBeProposed, .needsApproval), (.changeNeedsApproval, .needsApproval),
            (.somebodyElseMust, .ownApproval), (.noEnvironment, .unknownEnvironment),
            (.flagArchived, .flagArchived), (.releaseNeedsServing, .flagOff),
            (.experimentNeedsServing, .experimentFlagOff),
        ]
        if let (_, cause) = entries.first(where: { arguments($0.0) != nil }) {
            self = cause
        } else if arguments(.illegalTransition)?.last?.english == FlagStatus.draft.rawValue {
            self = .mustReopen
        } else {
            return nil
        }
    }

    /// The cause in the details of an error.
    package var field: MetadataField { MetadataField(key: self.rawValue, value: "true") }
}

extension Status {
    /// The cause that the details name.
    package var cause: RefusalCause? {
        RefusalCause.allCases.first { self.detail?.metadata.contains($0.field) == true }
    }
}
