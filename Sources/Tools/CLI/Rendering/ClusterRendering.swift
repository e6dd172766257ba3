internal import BanderaClientProtocol
internal import Flags
internal import Operations

/// Prints the status of a cluster and the results of changing it.
enum ClusterRendering {
    /// The nodes, a row each.
    static func document(_ status: StatusResponse) -> Document {
        let table = Table(
            [
                .numbers("NODE"), .words("NAME"),
                .words("REGION"), .words("ZONE"), .words("ROLE"),
                .numbers("TERM"), .numbers("COMMIT"),
                .numbers("APPLIED"), .words("HEALTH"),
                .words("CLIENTS"), .numbers("LAST HEARD"), .words("VERSION"),
            ],
            rows: status.nodes.map { node in
                [
                    String(node.id), node.name, node.region, node.zone, node.role.rawValue,
                    String(node.term), String(node.commit), String(node.applied),
                    node.healthText, node.clientAddress,
                    node.wasHeard ? "\(node.lastHeardMilliseconds) ms" : "never",
                    node.version.isEmpty ? "-" : node.version,
                ]
            }
        )
        let lines = [table.text] + status.clockWarnings
        return Document(text: lines.joined(separator: "\n"), json: status)
    }

    /// The result of finalizing an upgrade.
    static func document(_ answer: FinalizeUpgradeResponse) -> Document {
        let rise = "the format level from \(answer.previousFormatLevel) to \(answer.formatLevel)"
        let text =
            if answer.previousFormatLevel == answer.formatLevel {
                "there is nothing to finalize: the format level is \(answer.formatLevel)"
            } else if answer.isDryRun {
                "dry run: nothing was changed; the command would raise \(rise)"
            } else {
                "raised \(rise), revision \(answer.revision)"
            }
        return Document(text: text, json: answer)
    }

    /// The result of a dry run.
    static func document(
        trialOf action: String,
        _ what: String,
        _ command: ClusterAction,
        isNew: Bool
    ) -> Document {
        let text =
            isNew
            ? "dry run: nothing was changed; the command would \(action) \(what), if the leader "
                + "accepts"
            : "dry run: there is nothing to change"
        return Document(text: text, json: ClusterTrial(command: command, isNew: isNew))
    }

    /// The result of a change.
    static func document(
        _ response: AdministerResponse,
        _ action: String,
        _ what: String,
        _ command: ClusterAction
    ) -> Document {
        let revision = response.revision.description
        var text = "\(WriteRendering.pastTense(action)) \(what), revision \(revision)"
        if case .transfer = command, let leader = response.leader {
            text = "node \(leader) is the leader"
        }
        return Document(text: text, json: ClusterChangeAnswer(command, response))
    }
}
