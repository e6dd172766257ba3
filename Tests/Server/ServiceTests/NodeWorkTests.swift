import BanderaClientProtocol
import BanderaWire
import FlagStore
import Flags
import PeerProtocol
import Raft
import Service
import Testing

/// Requests that a node has to do something for: what it is asked to do, and what is refused first.
struct NodeWorkTests {
    private static let environment = EnvironmentID(
        organization: "acme",
        environment: "production"
    )
    private static let key = FlagKey("checkout")
    private let store: FlagStore

    init() {
        var store = FlagStore()
        for command: Command in [
            .putOrganization(Organization(id: "acme", name: "Acme")),
            .putEnvironment(Environment(id: Self.environment, name: "Production")),
            .createFlag(Self.environment, FlagDefinition(key: Self.key)),
            .cluster(ClusterCommand(.raiseFormat(to: FormatLevel.epochs, epoch: 1))),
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

    @Test func noCallerMayWriteASteeringDecision() {
        let command = SteeringCommand(
            environment: Self.environment,
            flag: Self.key,
            experiment: .zero,
            basedOn: .zero
        )
        let write = WriteRequest(command: .tenancy(TenancyCommand(kind: .steer(command))))
        let refusal = #expect(throws: Status.self) { _ = try write.answer(in: self.context()) }
        #expect(refusal?.code == .permissionDenied)
    }

    private func context(packed: [UInt8] = []) -> ServiceContext {
        var context = ServiceContext(
            cluster: "dev",
            local: Member(
                id: NodeID(1),
                name: "node-1",
                region: "MX",
                zone: "",
                peerAddress: "p:1",
                clientAddress: "c:1",
                priority: 0
            ),
            store: SharedStore(self.store),
            now: Timestamp(milliseconds: 2_000),
            uptimeMilliseconds: 7,
            caller: Caller(actor: "ana", authority: .platform),
            answerBytesMax: 1 << 20
        )
        context.packed = packed
        return context
    }

    private func refusal(_ request: some ServedRequest, _ context: ServiceContext) -> StatusCode? {
        do throws(Status) {
            _ = try request.answer(in: context)
            return nil
        } catch {
            return error.code
        }
    }

    @Test func aWriteGoesIntoTheLogAsItCame() throws {
        let write = WriteRequest(command: .archiveFlag(Self.environment, Self.key))
        let source = try write.answer(in: self.context(packed: [1, 2, 3]))
        guard case .node(.write(let submitted, let packed, _)) = source else {
            Issue.record("it is not submitted")
            return
        }
        #expect(submitted == write && packed == [1, 2, 3])
    }

    @Test func aDryRunSaysWhatWouldChange() throws {
        var write = WriteRequest(command: .archiveFlag(Self.environment, Self.key))
        write.isDryRun = true
        guard case .state(let answer) = try write.answer(in: self.context()) else {
            Issue.record("it is not answered from the state")
            return
        }
        #expect(answer.revision == self.store.applied)
        #expect(answer.previews.map(\.subject) == [Self.key.rawValue])
        write.command = .archiveFlag(Self.environment, FlagKey("missing"))
        #expect(self.refusal(write, self.context()) == .notFound)
    }

    @Test func onlyTheClusterWritesItsOwnCommands() {
        let write = WriteRequest(
            command: .advanceRelease(Self.environment, Self.key, release: Revision(1), step: 0)
        )
        #expect(self.refusal(write, self.context()) == .permissionDenied)
    }

    @Test func whatAFlagWasIsLookedUpAndNotTakenFromTheCaller() throws {
        var claimed = FlagDefinition(key: Self.key)
        claimed.name = "claimed"
        let write = WriteRequest(
            command: .restoreFlag(Self.environment, Self.key, claimed, from: Revision(3))
        )
        guard case .node(.restore(let restoring, _)) = try write.answer(in: self.context()) else {
            Issue.record("the records are not asked")
            return
        }
        let flag = try #require(self.store.flag(Self.environment, Self.key)).flag
        let source = try restoring.answer(restoring: flag, in: self.context(packed: [1]))
        guard case .node(.write(let submitted, let packed, _)) = source,
            case .restoreFlag(_, _, let restored, _) = submitted.command
        else {
            Issue.record("it is not submitted")
            return
        }
        #expect(restored == FlagDefinition(flag))
        #expect(try WriteRequest.decode(packed) == submitted)
        var future = write
        future.command = .restoreFlag(Self.environment, Self.key, claimed, from: Revision(99))
        #expect(self.refusal(future, self.context()) == .outOfRange)
    }

    @Test func whatAFlagWasAtATimeIsInTheRecords() throws {
        var evaluation = EvaluateRequest(
            environment: Self.environment,
            key: Self.key,
            context: EvaluationContext(targetingKey: "ana")
        )
        evaluation.time = self.store.time
        guard case .state = try evaluation.answer(in: self.context()) else {
            Issue.record("nothing has changed since")
            return
        }
        evaluation.time = self.store.time.advanced(by: -1)
        guard case .records = try evaluation.answer(in: self.context()) else {
            Issue.record("it is answered with today's flag")
            return
        }
    }

    @Test func theNodeSaysHowLongRevokedCertificatesCouldHaveBeenUsed() throws {
        var context = self.context(packed: [1])
        context.authorityExpiresAt = Timestamp(milliseconds: 9_000)
        let write = WriteRequest(command: .cluster(.revoke(.holder("operator/ana"))))
        guard case .node(.write(let submitted, let packed, _)) = try write.answer(in: context)
        else {
            Issue.record("it is not submitted")
            return
        }
        let terms = CertificateRevocationTerms(expiresAt: context.authorityExpiresAt)
        #expect(submitted.command == .cluster(.revoke(.holder("operator/ana"), terms)))
        #expect(try WriteRequest.decode(packed) == submitted)
    }

    @Test func aNodeThatIsBehindSaysSo() throws {
        var context = self.context()
        (context.isBehind, context.isStale) = (true, true)
        let evaluation = EvaluateRequest(
            environment: Self.environment,
            key: Self.key,
            context: EvaluationContext(targetingKey: "ana")
        )
        guard case .state(let answer) = try evaluation.answer(in: context) else {
            Issue.record("it is not evaluated here")
            return
        }
        #expect(answer.isStale)
        #expect(self.refusal(TopologyRequest(), context) == .unavailable)
        context.isWatching = true
        #expect(self.refusal(TopologyRequest(), context) == nil)
    }
}
