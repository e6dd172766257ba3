import BanderaClientProtocol
import FlagStore
import Flags
import Foundation
import Ledger
import PeerProtocol
import Raft
import Testing

@testable import Insights

/// Which flags are said to have done their work.
struct StaleFlagsTests {
    private static let environment = EnvironmentID(organization: "acme", environment: "production")
    private static let day: Int64 = 86_400_000

    /// What is said of a flag that was made on day 0, on day 40.
    private func reason(
        _ change: (inout FlagDefinition) -> Void,
        days: UInt32 = 30,
        edits: [(day: Int64, patch: FlagPatch)] = []
    ) throws -> StaleFlag? {
        var definition = FlagDefinition(key: FlagKey("f"), enabled: true, status: .active)
        definition.rollout = .all
        change(&definition)
        var store = FlagStore()
        let creation =
            Command.formatRaises + [
                .putOrganization(Organization(id: "acme", name: "Acme")),
                .putEnvironment(Environment(id: Self.environment, name: "Production")),
                .createFlag(Self.environment, definition),
            ]
        let commands =
            creation.map { (day: Int64(0), command: $0) }
            + edits.map { (day: $0.day, command: .updateFlag(Self.environment, "f", $0.patch)) }
        var records: [LedgerRecord] = []
        for (day, command) in commands {
            let stamp = CommandStamp(
                revision: Revision(store.applied.rawValue + 1),
                time: Timestamp(milliseconds: day * Self.day),
                actor: "ana"
            )
            let applied = store.apply(command, stamp: stamp)
            #expect(applied.outcome == .done(stamp.revision))
            records.append(LedgerRecord(applied))
        }
        let folder = FileManager.default.temporaryDirectory.appending(path: "bandera-\(UUID())")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        let ledger = try Ledger.open(
            path: folder.path + "/ledger.sqlite",
            identity: LedgerIdentity(cluster: "dev", node: 1)
        )
        try ledger.record(records, applied: store.applied)
        let view = try #require(store.view(of: Self.environment))
        let now = Timestamp(milliseconds: 40 * Self.day)
        let history = ledger.flagHistory(in: Self.environment)
        return view.flags().compactMap {
            StaleFlag(
                $0.flag,
                in: view,
                now: now,
                before: StaleFlag.cutoff(days: days, before: now),
                history
            )
        }.first
    }

    @Test func onlyEditsThatChangeTheValueRestartTheClock() throws {
        var (off, on) = (FlagPatch(), FlagPatch())
        (off.enabled, on.enabled) = (false, true)
        let descriptions = (20...39).map { (day: Int64) in
            var patch = FlagPatch()
            patch.description = "day \(day)"
            return (day: day, patch: patch)
        }
        let stale = try self.reason({ _ in }, edits: [(2, off), (3, on)] + descriptions)
        #expect(stale?.unchangedSince?.milliseconds == 3 * Self.day)
        #expect(try self.reason({ _ in }, edits: [(18, off), (19, on)] + descriptions) == nil)
        #expect(try self.reason({ $0.rollout = .none }, edits: [(39, off)])?.variation == "off")
    }

    @Test func anEndThatIsStillToComeIsNamed() throws {
        let end = Timestamp(milliseconds: 41 * Self.day)
        #expect(try self.reason { $0.end = end }?.endsAt == end)
    }

    @Test func whatIsTheSameForEverybodyIsStale() throws {
        #expect(try self.reason { _ in }?.variation == "on")
        #expect(try self.reason { $0.rollout = .none }?.variation == "off")
        #expect(try self.reason { $0.enabled = false }?.variation == "off")
        let ended = try self.reason { $0.end = Timestamp(milliseconds: 5 * Self.day) }
        #expect(ended?.variation == "off" && ended?.unchangedSince?.milliseconds == 5 * Self.day)
        #expect(try self.reason({ _ in }, days: 41) == nil, "not for long enough")
    }

    @Test func whatDependsOnTheUserIsNot() throws {
        #expect(
            try self.reason { $0.rollout = RolloutPercentage(thousandths: 50_000) ?? .none } == nil
        )
        #expect(try self.reason { $0.audience.plans = ["PREMIUM"] } == nil)
        #expect(
            try self.reason { $0.targeting.targets = [Target(variation: "off", values: ["u"])] }
                == nil
        )
        #expect(try self.reason { $0.status = .draft } == nil)
        #expect(try self.reason { $0.start = Timestamp(milliseconds: 41 * Self.day) } == nil)
        #expect(try self.reason { $0.end = Timestamp(milliseconds: 39 * Self.day) } == nil)
    }

    @Test func whatIsPastItsDateIsStaleWhateverItGives() throws {
        func reason(day: Int64) throws -> StaleFlag? {
            try self.reason {
                $0.audience.plans = ["PREMIUM"]
                $0.labels.temporaryUntil = Timestamp(milliseconds: day * Self.day)
            }
        }
        #expect(try reason(day: 39)?.temporaryUntil?.milliseconds == 39 * Self.day)
        #expect(try reason(day: 39)?.variation == "")
        #expect(try reason(day: 41) == nil)
    }
}
