import BanderaClientProtocol
import BanderaWire
import Flags
import PeerProtocol
import Raft
import Replica
import Service
import Testing

/// From the reports of nodes to the findings that operators read.
struct ClusterFindingTests {
    private static let hour: Int64 = 3_600_000
    private static let now = 100 * Self.hour

    /// Three voters 70 ms apart, as node 2 sees them after a trip over the wire.
    private func status(
        leader: UInt64 = 1,
        broken: [(UInt64, UInt64)] = [],
        electionMilliseconds: UInt64 = 700,
        backups: [UInt64: Vitals.Backups?] = [:],
        events: [UInt64: Vitals.Events] = [:],
        isEarlierRelease: Bool = false
    ) throws -> StatusResponse {
        let cut = broken.map { Connectivity.Link(NodeID($0), NodeID($1)) }
        let views = zip(UInt64(1)..., ["MX", "CO", "AR"]).map { id, region -> NodeView in
            let links = (UInt64(1)...3).filter { $0 != id }.map { peer in
                Vitals.Link(
                    peer: NodeID(peer),
                    isUp: !cut.contains(Connectivity.Link(NodeID(id), NodeID(peer))),
                    roundTripMicroseconds: 70_000
                )
            }
            let network = Vitals.Network(
                heartbeatMilliseconds: 50,
                electionMilliseconds: id == 3 ? electionMilliseconds : 700,
                isTimingFixed: true,
                links: links
            )
            var activity = Vitals.Activity(outageStart: 0, watches: 0, slowestPushMicroseconds: 0)
            activity.events = events[id]
            return NodeView(
                member: Member(
                    id: NodeID(id),
                    name: "",
                    region: region,
                    zone: "",
                    peerAddress: "",
                    clientAddress: "",
                    priority: 0
                ),
                isVoter: true,
                vitals: Vitals(
                    role: id == leader ? .leader : .follower,
                    term: .zero,
                    leader: NodeID(leader),
                    commit: .zero,
                    applied: .zero,
                    network: isEarlierRelease ? nil : network,
                    backups: backups[id] ?? nil,
                    activity: activity
                ),
                isReachable: true,
                lastHeardMilliseconds: 0,
                roundTripMicroseconds: nil,
                clockAheadMilliseconds: nil
            )
        }
        let report = NodesReport(nodes: views, log: LogWork(), brokenLinks: cut)
        let status = StatusResponse(
            nodes: report.statuses(seenFrom: views[1].member),
            leader: leader,
            cluster: "c",
            answeredBy: 2,
            time: Self.now,
            links: report.links
        )
        return try StatusResponse.decode(status.encode())
    }

    private func schedule(age: Int64, isFailing: Bool = false) -> Vitals.Backups? {
        Vitals.Backups(
            intervalMilliseconds: Self.hour,
            newest: Self.now - age,
            isFailing: isFailing
        )
    }

    @Test func aClusterWithoutBackupsHasNoFinding() throws {
        let status = try self.status()
        #expect(status.findings.isEmpty)
        #expect(status.links.map(\.roundTripMicroseconds) == [70_000, 70_000, 70_000])
        #expect(status.backupState?.english == "No scheduled backups are configured.")
    }

    @Test func nothingIsClaimedOfAnEarlierRelease() throws {
        let status = try self.status(isEarlierRelease: true)
        #expect(status.findings.isEmpty && status.links.isEmpty && status.backupState == nil)
    }

    @Test func aBrokenLinkIsNamedWithItsConsequence() throws {
        let cases = [
            (try self.status(broken: [(1, 3)]), "'bandera cluster transfer --to 2'"),
            (try self.status(leader: 2, broken: [(1, 3)]), "writes are not affected"),
            (try self.status(broken: [(1, 3), (2, 3)]), "so node 3 (AR) has no leader"),
        ]
        for (status, advice) in cases {
            let finding = try #require(status.findings.first)
            #expect(
                finding.problem.english == "The link between node 1 (MX) and node 3 (AR) is broken."
            )
            #expect(finding.advice.english.contains(advice))
            #expect(
                status.json.contains(
                    #"{"first":1,"second":3,"state":"broken","round_trip_us":null}"#
                )
            )
        }
    }

    @Test func aShortTimingIsFoundOnItsNode() throws {
        let findings = try self.status(electionMilliseconds: 150).findings
        #expect(findings.map(\.check) == [.timing])
        #expect(findings.first?.text(in: .spanish).contains("el nodo 3 (AR), 150 ms") == true)
    }

    @Test func rawEventsThatAreNotStoredAreFound() throws {
        let well = Vitals.Events(
            storage: "postgresql",
            isFileFailing: false,
            isEngineFailing: false
        )
        #expect(try self.status(events: [1: well, 2: well]).findings.isEmpty)
        let status = try self.status(events: [
            1: Vitals.Events(storage: "postgresql", isFileFailing: true, isEngineFailing: true),
            2: Vitals.Events(storage: "postgresql", isFileFailing: false, isEngineFailing: true),
            3: Vitals.Events(storage: "embedded", isFileFailing: false, isEngineFailing: false),
        ])
        #expect(
            status.findings.map(\.problem.english) == [
                "Raw events are lost on node 1 (MX): its disk is nearly full, or its file events.sqlite fails.",
                "Raw events wait on node 2 (CO), which cannot deliver them to postgresql.",
                "Queries of raw events are incomplete: node 1 (MX) uses postgresql, but node 3 (AR) uses embedded.",
            ]
        )
    }

    @Test func theNewestBackupOfAnyNodeCounts() throws {
        let old = self.schedule(age: 3 * Self.hour)
        let fresh = try self.status(backups: [1: self.schedule(age: 61_000), 2: old])
        #expect(fresh.findings.isEmpty)
        #expect(fresh.backupState?.english == "The newest backup is 1m old; the interval is 1h.")
        #expect(try self.status(backups: [1: old]).findings.map(\.isCritical) == [true])
    }

    @Test func backupsThatAreNotMadeAreFound() throws {
        let failing = try self.status(backups: [1: self.schedule(age: Self.now, isFailing: true)])
        #expect(
            failing.findings.map(\.problem.english) == ["Scheduled backups fail on node 1 (MX)."]
        )
        #expect(failing.backupState?.english == "No scheduled backup exists yet.")
        let unscheduled = try self.status(backups: [2: self.schedule(age: 0)])
        #expect(unscheduled.findings.first?.problem.english.hasPrefix("The leader, node 1") == true)
    }
}
