import BanderaClientProtocol
import FlagStore
import Flags
import Notifications
import Testing
import WebClient

struct IncidentTests {
    private static let drill = "drill-\(String(start.milliseconds, radix: 36))-a"

    private func body(_ event: NotificationEvent, for type: String) throws -> String {
        let secret =
            type == "webhook" ? #", "secret_file": "\#(String(repeating: "A", count: 32))""# : ""
        let channel = try settings(slack.replacing("slack", with: type) + secret).channels[0]
        let writer = MessageWriter(channel: channel, cluster: "c", link: nil, now: start)
        guard case .request(let request) = writer.message(for: EventBatch(event)) else { return "" }
        return request.body ?? ""
    }

    @Test(arguments: ["webhook", "slack", "alertmanager"])
    func eventsOfADrillAreMarked(type: String) throws {
        let incident = NodeIncident(kind: .noLeader, node: 1, startedAt: start, drill: Self.drill)
        let place = EnvironmentID(organization: Self.drill, environment: "drill")
        for event in [NotificationEvent(incident, now: start), alert(in: place)] {
            let body = try self.body(event, for: type)
            #expect(body.contains("[Drill \(Self.drill)] "))
            #expect(type == "slack" || body.contains(#""drill":"\#(Self.drill)""#))
        }
        #expect(try !self.body(alert(in: "drill-bits/production"), for: type).contains("[Drill"))
    }

    @Test func aDrillThatWasKilledStopsCounting() {
        #expect(DrillOrganization.isRunning(Self.drill, at: start.advanced(by: 899_999)))
        #expect(!DrillOrganization.isRunning(Self.drill, at: start.advanced(by: 900_000)))
    }

    @Test func anIncidentThatOutlastsItsDrillIsSentAgain() {
        var debounce = IncidentDebounce()
        let real = NodeIncident(kind: .nodeUnhealthy, node: 2, startedAt: start)
        var marked = real
        marked.drill = Self.drill
        #expect(debounce.changes(observed: [marked], open: [marked], delay: 9, now: start).isEmpty)
        #expect(debounce.changes(observed: [marked], open: [real], delay: 9, now: start).isEmpty)
        #expect(debounce.changes(observed: [real], open: [marked], delay: 9, now: start) == [real])
        let formats = [real, marked].map {
            Command.cluster(ClusterCommand(.notifications(.incident($0)))).format
        }
        #expect(formats == [FormatLevel.epochs, FormatLevel.events])
        #expect(!real.document.json.contains("drill") && !real.document.json.contains("peer"))
    }

    @Test(arguments: ["lagging", "broken_link", "disk_full"])
    func anOpenIncidentDoesNotHideTheLossOfItsNode(cause: String) {
        var debounce = IncidentDebounce()
        let mild = NodeIncident(kind: .nodeUnhealthy, node: 3, startedAt: start, cause: cause)
        var lost = mild
        lost.cause = "unreachable"
        func changes(_ seen: [NodeIncident], _ open: NodeIncident, at time: Int64) -> [String] {
            debounce.changes(observed: seen, open: [open], delay: 30, now: start.advanced(by: time))
                .map(\.cause)
        }
        #expect(changes([], mild, at: 0) == [])
        #expect(changes([lost], mild, at: 7) == [])
        #expect(changes([lost], mild, at: 36) == [], "a restart notifies nobody")
        #expect(changes([lost], mild, at: 37) == ["unreachable"])
        #expect(changes([mild], lost, at: 40) + changes([mild], lost, at: 99) == [])
    }

    @Test func anExpiredCertificateIsCriticalUntilItIsRenewed() throws {
        let expired = NodeIncident(
            kind: .certificateExpiring,
            node: 1,
            startedAt: start,
            cause: "expired"
        )
        for incident in [expired] + [expired].resolved() {
            let body = try self.body(NotificationEvent(incident, now: start), for: "alertmanager")
            #expect(body.contains(#""severity":"critical""#))
            #expect(body.contains(#""severity":"warning""#) == incident.isResolved)
        }
    }

    @Test(arguments: [(UInt64(2), UInt64(3), UInt64(1)), (3, 1, 3)])
    func aBrokenLinkIsOneIncident(leader: UInt64, node: UInt64, peer: UInt64) throws {
        var (cluster, health) = (ClusterObservation(node: leader, now: start), IncidentDebounce())
        cluster.settings = try settings(slack)
        try cluster.state.declare(NotificationSender(node: leader, channels: ["ops"]), at: .zero)
        cluster.leader = leader
        cluster.members = (UInt64(1)...3).map { id in
            NodeStatus(
                id: id,
                name: "",
                region: "",
                zone: "",
                role: .follower,
                term: 1,
                commit: 1,
                applied: 1,
                health: .healthy,
                clientAddress: "",
                peerAddress: "",
                lastHeardMilliseconds: 0
            )
        }
        cluster.brokenLinks = [
            NodeLink(first: 1, second: 3, isUp: false, isBroken: true, roundTripMicroseconds: 0)
        ]
        #expect(cluster.changes(&health).isEmpty)
        cluster.now = start.advanced(by: 30_000)
        let incident = NodeIncident(
            kind: .nodeUnhealthy,
            node: node,
            startedAt: start,
            cause: "broken_link",
            peer: peer
        )
        #expect(cluster.changes(&health) == [.incident(incident)])
        let body = try self.body(NotificationEvent(incident, now: start), for: "slack")
        #expect(body.contains("Node \(node) has a broken link to node \(peer)"))
    }
}
