import Advice
import FlagStore
import Flags
import Testing

struct AlertWordingTests {
    private func alert(reason: String) throws -> Alert {
        var store = Log.withCheckout().store
        var patch = FlagPatch()
        patch.enabled = true
        patch.status = .active
        for command in [
            Command.updateFlag(Log.production, Log.checkout, patch),
            .emergencyRollback(Log.production, Log.checkout),
        ] {
            let stamp = CommandStamp(
                revision: Revision(store.applied.rawValue + 1),
                time: store.time,
                actor: "ana",
                reason: reason
            )
            _ = store.apply(command, stamp: stamp)
        }
        return try #require(
            store.alerts(of: Log.production.organization, includeAcknowledged: true).first
        )
    }

    @Test func aRollbackIsWordedForEachReader() throws {
        let alert = try self.alert(reason: "")
        #expect(alert.label == "emergency_rollback")
        #expect(alert.heading[.spanish] == "Rollback de emergencia")
        #expect(alert.summary(guarded: nil).english == "\(Log.checkout) was rolled back")
    }

    @Test(arguments: ["", "errors", "errors: 5 %"])
    func theReasonIsFoundInTheStoredMessage(_ reason: String) throws {
        #expect(try self.alert(reason: reason).rollbackReason == reason)
    }
}
