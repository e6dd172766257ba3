internal import Flags

extension ClusterRendering {
    private static func seconds(_ milliseconds: Int64) -> String {
        "\(milliseconds / 1_000).\(milliseconds % 1_000 / 100) s"
    }

    /// The dry run of correcting a replicated time that is `ahead` milliseconds ahead.
    static func document(trialOfCorrecting ahead: Int64) -> Document {
        let text =
            ahead > 0
            ? "dry run: nothing was changed; the replicated time would be set back by "
                + "\(self.seconds(ahead))"
            : "dry run: nothing was changed; the replicated time is not ahead"
        return Document(text: text, json: TimeCorrection(ahead: ahead, revision: nil))
    }

    /// The result of correcting a replicated time that was `ahead` milliseconds ahead.
    static func document(corrected ahead: Int64, at revision: Revision) -> Document {
        let text =
            ahead > 0
            ? "the replicated time was set back by \(self.seconds(ahead)) at revision \(revision)"
            : "the replicated time was not ahead; nothing was changed"
        return Document(text: text, json: TimeCorrection(ahead: ahead, revision: revision))
    }
}
