import FlagStore
import Flags
import Testing

/// Uploaded code references in the replicated state.
struct CodeScanTests {
    private static let place = EnvironmentID(organization: "acme", environment: "production")
    private var store = FlagStore()

    init() {
        for raise in Command.formatRaises { self.apply(raise) }
        self.apply(.putOrganization(Organization(id: "acme", name: "")))
        self.apply(.putEnvironment(Environment(id: Self.place, name: "")))
    }

    @discardableResult
    private mutating func apply(_ command: Command) -> Applied {
        let next = Revision(self.store.applied.rawValue + 1)
        let stamp = CommandStamp(
            revision: next,
            time: Timestamp(milliseconds: 1),
            actor: "operator/ana"
        )
        return self.store.apply(command, stamp: stamp)
    }

    private mutating func upload(_ number: Int, flags: [KeyMatches] = []) -> Applied {
        let scan = CodeScan(
            environment: Self.place,
            repository: "r\(number)",
            commit: "c",
            flags: flags
        )
        return self.apply(.tenancy(TenancyCommand(kind: .putCodeScan(scan))))
    }

    @Test mutating func anUploadAddsNoHistoryAndPushesNothing() {
        let applied = self.upload(1)
        #expect(applied.effects == self.store.codeScans(in: Self.place).map(Effect.codeScan))
        #expect(applied.effects.count == 1 && applied.changes.isEmpty)
    }

    @Test mutating func aScanCanBeReplacedAtTheLimitOfRepositories() {
        for number in 1...CodeScanLimits.repositoriesPerEnvironmentMax { _ = self.upload(number) }
        let refusals = [self.upload(0).refusal, self.upload(1).refusal]
        #expect(refusals == [.limitExceeded, nil])
    }

    @Test mutating func theSizeLimitHoldsAfterARestoreUntilScansAreRemoved() {
        let location = CodeLocation(path: String(repeating: "p", count: 1000), line: 1)
        let flags = (1...700).map {
            KeyMatches(key: FlagKey("f\($0)"), count: 1, locations: [location])
        }
        _ = self.upload(1, flags: flags)
        var contents = self.store.contents()
        let scan = contents.codeScans[0]
        contents.codeScans = (1...CodeScanLimits.bytesPerOrganizationMax / scan.bytes).map {
            var copy = scan
            copy.repository = "r\($0)"
            return copy
        }
        self.store = FlagStore(restoring: contents)
        var refusals = [self.upload(0, flags: flags).refusal, self.upload(1, flags: flags).refusal]
        self.apply(.tenancy(TenancyCommand(kind: .removeEnvironment(Self.place))))
        self.apply(.putEnvironment(Environment(id: Self.place, name: "")))
        refusals.append(self.upload(0, flags: flags).refusal)
        #expect(refusals == [.limitExceeded, nil, nil])
    }
}
