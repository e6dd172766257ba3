internal import BanderaClientProtocol
internal import Flags

extension ClusterRendering {
    /// Warnings about wrong clocks and the replicated time.
    static func clockWarnings(_ status: StatusResponse) -> [String] {
        let heard = status.nodes.filter { $0.health == .healthy || $0.health == .lagging }
        let difference = heard.map(\.clockAheadMilliseconds.magnitude).max() ?? 0
        if heard.count == 2, difference >= ProgramLimits.clockDifferenceMin {
            return [
                "The clocks of \(Texts.nodes(heard.map(\.id))) differ by \(difference / 1_000) "
                    + "s. With two nodes, the cluster cannot determine which clock is wrong: "
                    + "check both before you correct one."
            ]
        }
        var lines = status.nodes
            .filter { $0.clockAheadMilliseconds.magnitude >= ProgramLimits.clockDifferenceMin }
            .map(self.clockWarning)
        if status.replicatedAhead >= ProgramLimits.clockDifferenceMin {
            lines.append(
                "The replicated time is \(status.replicatedAhead / 1_000) s ahead of the "
                    + "cluster's time. See 'bandera help cluster correct-time'."
            )
        }
        return lines
    }

    private static func clockWarning(_ node: NodeStatus) -> String {
        let seconds = node.clockAheadMilliseconds.magnitude / 1_000
        let direction = node.clockAheadMilliseconds < 0 ? "behind" : "ahead of"
        return "The clock of node \(node.id) is \(seconds) s \(direction) the cluster's time. "
            + "Correct it, and check that NTP runs on that machine."
    }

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

extension StatusResponse {
    /// By how many milliseconds the replicated time is ahead of the cluster's; 0 when it is not.
    var replicatedAhead: Int64 {
        self.clusterTime.map { max(0, self.replicated.milliseconds(since: $0)) } ?? 0
    }
}
