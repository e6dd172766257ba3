internal import FlagStore
internal import Flags

/// The reason of a change in the history, to which the cluster appends the approvals.
package struct RecordedReason: Equatable {
    /// The author's words.
    package let text: String
    /// The actors who approved the change.
    package let approvers: [String]

    package init(_ recorded: String) {
        // The author's words can resemble the note, which comes last.
        let note = recorded.ranges(of: " (").reversed().lazy.map(\.lowerBound).compactMap { start in
            Phrase.reasonWithApproval.arguments(in: recorded[start...]).map {
                (recorded[..<start], $0[2])
            }
        }.first
        let parts = Phrase.approval.arguments(in: recorded[...]).map { (Substring(), $0[1]) }
        let (text, list) = note ?? parts ?? (recorded[...], "")
        self.text = String(text)
        self.approvers = list.split(separator: ", ").map { String($0.prefix { $0 != " " }) }
    }
}
