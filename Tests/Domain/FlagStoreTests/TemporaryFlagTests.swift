import FlagStore
import Flags
import Testing

/// A temporary flag says when it is expected to be gone.
///
/// Nodes of release 591e845 do not know that.
@Suite struct TemporaryFlagTests {
    private static let end = Timestamp(milliseconds: 1_800_000_000_000)

    private static var temporary: FlagPatch {
        var patch = FlagPatch()
        patch.temporaryUntil = .at(Self.end)
        return patch
    }

    @Test func itIsKeptShownAndTakenBack() throws {
        var log = Log.prepared()
        for raise in Command.formatRaises { log.apply(raise) }
        log.create("new")
        log.apply(.updateFlag(Log.production, FlagKey("new"), Self.temporary))
        let flag = try #require(log.store.flags(in: Log.production)?.first?.flag)
        #expect(flag.labels.temporaryUntil == Self.end)
        #expect(flag.value(of: .temporaryUntil) == .string(Self.end.rfc3339))
        #expect(try Flag(document: flag.document) == flag)
        log.update("new") { $0.temporaryUntil = FlagPatch.Bound.none }
        let permanent = try #require(log.store.flags(in: Log.production)?.first?.flag)
        #expect(permanent.labels.temporaryUntil == nil)
    }

    @Test func earlierReleasesMustNotBeSentIt() {
        let place = Log.production
        #expect(Command.updateFlag(place, FlagKey("new"), Self.temporary).format == 2)
        var definition = FlagDefinition(key: FlagKey("new"))
        #expect(Command.createFlag(place, definition).format == 1)
        definition.labels.temporaryUntil = Self.end
        #expect(Command.createFlag(place, definition).format == 2)
    }

    @Test func aMomentThatNobodyCanWriteIsRefused() {
        var log = Log.prepared()
        log.create("new")
        let applied = log.update("new") {
            $0.temporaryUntil = .at(Timestamp(milliseconds: .max))
        }
        guard case .refused = applied.outcome else {
            Issue.record("it was accepted")
            return
        }
    }
}
