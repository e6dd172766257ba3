package import BanderaClientProtocol
package import BanderaWire
internal import FlagStore
internal import Flags
package import Service

extension FinalizeUpgradeRequest: ServedRequest {
    package func answer(in context: ServiceContext) async throws(Status) -> FinalizeUpgradeResponse
    {
        var answer = FinalizeUpgradeResponse(
            revision: context.store.applied,
            previousFormatLevel: context.store.cluster.format,
            formatLevel: FormatLevel.newest,
            isDryRun: self.isDryRun
        )
        let previous = answer.previousFormatLevel
        guard previous < FormatLevel.newest else { return answer }
        let nodes = try await context.host.nodes().statuses(seenFrom: context.node.local)
        // The first levels give the cluster its id, which only the leader can do.
        let obstacle =
            nodes.obstacle(toFormat: FormatLevel.newest)
            ?? (previous < FormatLevel.immediateMax ? Phrase.earlierLevelsAreRising : nil)
        if let obstacle {
            throw Status(
                code: .failedPrecondition,
                message: .upgradeIsIncomplete(obstacle),
                detail: ErrorDetail(reason: .formatLevel)
            )
        }
        guard !self.isDryRun else { return answer }
        for level in previous + 1...FormatLevel.newest {
            let raise = ClusterCommand(.raiseFormat(to: level, epoch: 0))
            do throws(Status) {
                answer.revision = try await context.commit(
                    WriteRequest(command: .cluster(raise)),
                    answer: nil
                )
            } catch {
                // The leader or another operator may have been faster.
                let store = try await context.host.state()
                guard store.cluster.format >= level else { throw error }
                answer.revision = store.applied
            }
        }
        return answer
    }
}
