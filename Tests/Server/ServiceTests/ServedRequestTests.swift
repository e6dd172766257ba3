import BanderaClientProtocol
import BanderaWire
import FlagStore
import Flags
import PeerProtocol
import Raft
import Replica
import Service
import Testing

/// What requests are answered with, without a socket, a file or another node.
struct ServedRequestTests {
    private static let environment = EnvironmentID(organization: "acme", environment: "production")

    private let store: FlagStore

    init() {
        var store = FlagStore()
        for command in [
            Command.putOrganization(Organization(id: "acme", name: "Acme")),
            .putOrganization(Organization(id: "globex", name: "Globex")),
            .putEnvironment(Environment(id: Self.environment, name: "Production")),
            .createFlag(Self.environment, FlagDefinition(key: FlagKey("b"))),
            .createFlag(Self.environment, FlagDefinition(key: FlagKey("a"))),
        ] {
            let stamp = CommandStamp(
                revision: Revision(store.applied.rawValue + 1),
                time: Timestamp(milliseconds: 1_000),
                actor: "ana"
            )
            #expect(store.apply(command, stamp: stamp).outcome == .done(stamp.revision))
        }
        self.store = store
    }

    private func context(
        _ authority: Authority = .platform,
        answerBytesMax: Int = 1 << 20,
        store: FlagStore? = nil
    ) -> ServiceContext {
        ServiceContext(
            cluster: "dev",
            local: Self.member(1),
            store: SharedStore(store ?? self.store),
            now: Timestamp(milliseconds: 2_000),
            uptimeMilliseconds: 7,
            caller: Caller(actor: "ana", authority: authority),
            answerBytesMax: answerBytesMax
        )
    }

    private static func member(_ id: UInt64) -> Member {
        Member(
            id: NodeID(id),
            name: "node-\(id)",
            region: "MX",
            zone: "",
            peerAddress: "p:\(id)",
            clientAddress: "c:\(id)",
            priority: 0
        )
    }

    private func state<Request: ServedRequest>(
        _ request: Request,
        _ context: ServiceContext? = nil
    ) throws -> Request.Answer {
        switch try request.answer(in: context ?? self.context()) {
        case .state(let answer): return answer
        case .computed(_, let compute): return try compute()
        default:
            throw Status(code: .unimplemented, message: "it is not answered from the state")
        }
    }

    private func refusal(_ request: some ServedRequest) -> StatusCode? {
        do throws(Status) {
            _ = try request.answer(in: self.context())
            return nil
        } catch {
            return error.code
        }
    }

    @Test func aFlagIsFoundOrNot() throws {
        let found = try self.state(GetFlagRequest(environment: Self.environment, key: FlagKey("a")))
        #expect(found.flag.key == FlagKey("a") && found.revision == self.store.applied)
        let missing = GetFlagRequest(environment: Self.environment, key: FlagKey("c"))
        #expect(self.refusal(missing) == .notFound)
        var future = missing
        future.asOf = Revision(99)
        #expect(self.refusal(future) == .outOfRange)
    }

    @Test func aWriteOverTheQuotaIsRefusedBeforeItIsReplicated() throws {
        var store = self.store
        let quotas = Quotas(writesPerSecond: 1)
        let organization = Organization(id: "acme", name: "Acme", quotas: quotas)
        let company = Company(organization: "acme", id: "c", name: "", plan: "", region: "")
        for command in [Command.putOrganization(organization), .putCompany(company)] {
            let stamp = CommandStamp(
                revision: Revision(store.applied.rawValue + 1),
                time: Timestamp(milliseconds: 2_000),
                actor: "ana"
            )
            #expect(store.apply(command, stamp: stamp).outcome == .done(stamp.revision))
        }
        let context = self.context(store: store)
        do throws(Status) {
            _ = try WriteRequest(command: .putCompany(company)).answer(in: context)
            Issue.record("the write was not refused")
        } catch {
            #expect(error.code == .resourceExhausted)
            #expect(error.detail?.reason == Refusal.Code.quotaExceeded.rawValue)
            #expect(error.detail?.retryAfterMilliseconds == 1_000)
        }
        let rollback = Command.emergencyRollback(Self.environment, FlagKey("a"))
        guard case .node(.write) = try WriteRequest(command: rollback).answer(in: context) else {
            Issue.record("the rollback is not handed on")
            return
        }
    }

    @Test func aListComesInPortions() throws {
        var request = ListFlagsRequest(environment: Self.environment)
        let narrow = self.context(answerBytesMax: 1)
        let first = try self.state(request, narrow)
        #expect(first.flags.map(\.key) == [FlagKey("a")] && first.hasMore)
        request.after = "a"
        let second = try self.state(request, narrow)
        #expect(second.flags.map(\.key) == [FlagKey("b")] && !second.hasMore)
    }

    @Test func tenantsSeeThemselves() throws {
        let all = try self.state(TenancyRequest())
        #expect(all.organizations.map(\.id) == ["acme", "globex"])
        let viewer = Authority(role: .viewer, organization: "acme")
        let own = try self.state(TenancyRequest(), self.context(viewer))
        #expect(own.organizations.map(\.id) == ["acme"] && own.environments.count == 1)
    }

    @Test func whatTheNodesKnowIsAskedFor() throws {
        let source = try StatusRequest().answer(in: self.context())
        guard case .nodes(let answer) = source else {
            Issue.record("it does not ask for the nodes")
            return
        }
        var log = LogWork()
        log.appends = 3
        let status = answer(NodesReport(nodes: [], log: log))
        #expect(status.cluster == "dev" && status.answeredBy == 1 && status.logAppends == 3)
    }

    @Test func onlyOperatorsSeeTheSizeOfASnapshot() throws {
        var vitals = Vitals(role: .learner, term: .zero, leader: nil, commit: .zero, applied: .zero)
        vitals.snapshot = Vitals.SnapshotProgress(bytes: 900, receivedBytes: 300)
        let view = NodeView(
            member: Self.member(2),
            isVoter: false,
            vitals: vitals,
            isReachable: true,
            lastHeardMilliseconds: 0,
            roundTripMicroseconds: nil,
            clockAheadMilliseconds: nil
        )
        let viewer = Authority(role: .viewer, organization: "acme")
        let cases: [(Authority, [UInt64])] = [(.platform, [900, 300]), (viewer, [0, 0])]
        for (authority, bytes) in cases {
            let source = try StatusRequest().answer(in: self.context(authority))
            guard case .nodes(let answer) = source else {
                Issue.record("it does not ask for the nodes")
                return
            }
            let node = try #require(answer(NodesReport(nodes: [view], log: LogWork())).nodes.first)
            #expect(node.health == .lagging)
            #expect([node.snapshotBytes, node.snapshotReceivedBytes] == bytes)
        }
    }

    @Test func everyMethodButTheWatchIsServed() throws {
        for method in ClientMethod.allCases {
            let asked = try AccessTableTests.call(method, in: Self.environment)
            #expect(asked.request is any ServedRequest == (method != .watch), "\(method)")
        }
    }
}
