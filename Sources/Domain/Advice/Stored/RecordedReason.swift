internal import FlagStore
package import Flags

/// The reason of a change in the history, to which the cluster appends the approvals.
package struct RecordedReason {
    /// The author's words.
    package private(set) var text: String
    /// The actors who approved the change.
    package private(set) var approvers: [String] = []
    /// The whole reason; only the cluster's note is translated.
    package private(set) var phrase: Phrase

    package init(_ recorded: String) {
        self.text = recorded
        self.phrase = .verbatim(recorded)
        // The author's words can resemble the note, which comes last.
        for start in recorded.ranges(of: " (").reversed().map(\.lowerBound) {
            guard let note = Phrase.reasonWithApproval.arguments(in: recorded[start...]) else {
                continue
            }
            self.text = String(recorded[..<start])
            self.approvers = Self.actors(in: note[2])
            self.phrase = .reasonWithApproval(self.text, note[1], note[2])
            return
        }
        guard let note = Phrase.approval.arguments(in: recorded[...]) else { return }
        self.text = ""
        self.approvers = Self.actors(in: note[1])
        self.phrase = .approval(note[0], note[1])
    }

    private static func actors(in list: Substring) -> [String] {
        list.split(separator: ", ").map { String($0.prefix { $0 != " " }) }
    }
}
