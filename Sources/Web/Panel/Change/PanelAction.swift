internal import BanderaClientProtocol
internal import Changes
internal import Flags
internal import Markup
internal import Views

/// Turns a form into writes; `ChangeFlow` reviews and commits them.
protocol PanelAction: PanelView {
    /// The last part of its address, `…/do/NAME`.
    static var name: String { get }
    /// The least right that it needs; the service layer checks each write again.
    static var right: AccessAction { get }
    /// Whether a developer can propose it where approvals are required.
    static var isProposable: Bool { get }

    init(context: PanelContext)

    /// What the form asks for, given the current state.
    ///
    /// Runs for the review and again for the commit, and must not change anything itself.
    func change(_ form: PanelForm) async throws -> PanelChange
}

extension PanelAction { static var isProposable: Bool { false } }

/// Writes that a person asks for, and the words of their review.
struct PanelChange {
    /// The heading of the review: "Turn off new_search".
    var title: String
    /// The last button: "Turn off in production".
    var verb: String
    /// In order; `basedOn` is the revision of the object that the action has read.
    var writes: [WriteRequest]
    /// A request that drafts its own writes, instead of `writes`.
    var request: (any ChangeSetRequest)?
    /// Calls a method that makes the change itself, instead of writes, and returns its revision.
    ///
    /// Its form is its confirmation.
    var call: (() async throws -> Revision)?
    /// What else will happen, in a sentence.
    var effect = ""
    /// What must be read before the differences.
    var preface: HTML = ""
    /// Hints that follow the differences.
    var advice: [String] = []
    /// Replaces the list of differences; it may contain further inputs.
    var summary: HTML?
    /// Inputs of the review, each of which has it planned again.
    var choices: HTML?
    /// Whether `choices` are still empty, so that there is no result to show yet.
    var awaitsChoice = false
    /// Whether the reader chooses its users, so that a form without an effect yet is no reason to suggest a later time.
    var namesUsers = false
    /// The flag that `request` changes.
    var flag: FlagKey?
    /// The page to open afterwards, given the last revision; `nil` stays on the page.
    var destination: ((Revision) -> String)?
    /// Shown once after the commit, such as the secret of a token.
    var result: HTML?
    /// Makes `result` by further calls: after the writes, given their revision, or instead of writes and a review.
    var followUp: ((Revision) async throws -> (revision: Revision, result: HTML))?
    /// A button that takes the change back, given its revision.
    var undo: ((Revision) -> HTML)?
    /// A name that must be typed to confirm.
    var confirmation: String?
    /// Whether it takes something away: the last button is red.
    var isDestructive = false
    /// Whether it needs a recent sign-in: it grants access, lowers approvals, or deletes for good.
    var isSensitive = false
    /// Whether its form is confirmation enough, so that there is no review.
    var isImmediate = false
    /// Whether the order of the writes does not matter, so that single ones are sent concurrently.
    var isUnordered = false
    /// New texts for the `data-words` elements of an editor: their kind, and the text.
    var sentences: [(String, String)] = []
}

extension PanelView {
    /// A verb with the environment: "Save in production".
    func here(_ english: String, _ spanish: String) -> String {
        self.say("\(english) in ", "\(spanish) en ") + self.placeName(self.environment)
    }

    /// The name of an environment within a sentence; its ID if that differs only in letter case.
    func placeName(_ id: EnvironmentID) -> String {
        let name = self.store.environment(id)?.name ?? ""
        return name.isEmpty || name.lowercased() == id.environment ? id.environment : name
    }
}

extension PanelChange {
    /// Whether it can be scheduled although it changes nothing today, as the end of an access before its start.
    var mayMatterLater: Bool {
        self.request is EditSegmentRequest
            || (self.request as? SwitchFlagRequest)?.namesUsers == true
    }
}
