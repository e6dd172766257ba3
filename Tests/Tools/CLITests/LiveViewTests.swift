import BanderaClientProtocol
import Testing

@testable import CLI

/// What live views show, and what `--wait` waits for.
@Suite struct LiveViewTests {
    /// Nodes 1 to 3 are voters; a node without an applied index is unreachable.
    private func status(applied: [UInt64?]) -> StatusResponse {
        let nodes = applied.enumerated().map { index, applied in
            NodeStatus(
                id: UInt64(index + 1),
                name: "n",
                region: "MX",
                zone: "",
                role: index < 3 ? .follower : .learner,
                term: 1,
                commit: applied ?? 0,
                applied: applied ?? 0,
                health: applied == nil ? .unreachable : .healthy,
                clientAddress: "",
                peerAddress: "",
                lastHeardMilliseconds: 0
            )
        }
        return StatusResponse(nodes: nodes, leader: 1, cluster: "dev", answeredBy: 1)
    }

    @Test func topShowsLagAndRateOnlyWhereTheyAreKnown() {
        let first = TopSample(status: self.status(applied: [10, 90, 10, nil]), time: .now)
        let status = self.status(applied: [110, 80, nil, 100])
        let text = TopSample(status: status, time: first.time + .seconds(2)).text(after: first)
        let figures = text.split(separator: "\n").suffix(4).map {
            $0.split(separator: " ")[4...6].joined(separator: " ")
        }
        #expect(figures == ["110 0 50", "80 30 -", "- - -", "100 10 -"])
        #expect(text.contains("2 of 3 voters reachable, failure tolerance 0"))
    }

    @Test(arguments: 1...6, 1...6)
    func textFitsTheWindowWithoutControlCharacters(columns: Int, rows: Int) {
        let lines = LiveScreen.rows("\u{1b}[2J\n\nlong line", footer: "q", size: (columns, rows))
        #expect(lines.count == rows && lines.last == "q")
        #expect(lines.allSatisfy { $0.count <= columns && !$0.utf8.contains(0x1b) })
    }

    @Test func aChangeWaitsForItsOwnNodeButNotForOtherFailedNodes() {
        let status = self.status(applied: [9, 9, nil, 5])
        let promote = ClusterAction.promote(4)
        #expect(promote.obstacle(before: status, commit: 9) == "node 4 has not caught up")
        #expect(promote.obstacle(before: status, commit: 5) == nil)
        #expect(promote.obstacle(after: status, revision: 5) == nil)
        #expect(
            promote.obstacle(after: status, revision: 9) == "node 4 is still applying the change"
        )
        let replace = ClusterAction.replace(3, with: 4)
        #expect(replace.obstacle(after: status, revision: 5) == "node 3 is still a member")
    }

    @Test func aTransferWaitsUntilTheStatusShowsOneLeader() {
        var status = self.status(applied: [9, 9, 9])
        let transfer = ClusterAction.transfer(to: 1)
        #expect(transfer.obstacle(after: status, revision: 9) != nil)
        (status.nodes[0].role, status.nodes[1].role) = (.leader, .leader)
        #expect(transfer.obstacle(after: status, revision: 9) != nil)
        status.nodes[1].role = .follower
        #expect(transfer.obstacle(after: status, revision: 9) == nil)
    }
}
