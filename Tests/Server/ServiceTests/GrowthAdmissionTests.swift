import BanderaWire
import FlagStore
import Flags
import Service
import Testing

struct GrowthAdmissionTests {
    @Test func turningOffCanBeProposedBeyondTheReserve() throws {
        let place = EnvironmentID(organization: "acme", environment: "production")
        let (admission, store) = (GrowthAdmission(), FlagStore())
        admission.note { $0.diskBytes["acme"] = 2 * BudgetLimits.diskBytesDefault }
        var off = FlagPatch()
        off.enabled = false
        var growth = store.growth(by: .updateFlag(place, FlagKey("pay"), off))
        growth.waits = true
        #expect(try admission.admit(growth, in: store) == nil)
        let warnings = admission.warnings(about: growth, in: store)
        #expect(warnings.count == 1 && warnings[0].english.contains("20 GB of its disk budget"))
    }

    @Test func editsEndWithTheReserveOfDiskSpace() {
        let place = EnvironmentID(organization: "acme", environment: "production")
        let (admission, store, key) = (GrowthAdmission(), FlagStore(), FlagKey("pay"))
        var (edit, off) = (FlagPatch(), FlagPatch())
        (edit.description, off.enabled) = ("new", false)
        let commands: [Command] = [
            .putSegment(place, SegmentDefinition(key: "new")), .updateFlag(place, key, edit),
            .updateFlag(place, key, off), .emergencyRollback(place, key),
            .removeSegment(place, key: "old"),
        ]
        func admitted(beyondBudget bytes: Int) -> [Bool] {
            admission.note { $0.diskBytes["acme"] = BudgetLimits.diskBytesDefault + bytes }
            return commands.map { command in
                let growth = store.growth(by: command)
                guard case .success = Result(catching: { try admission.admit(growth, in: store) })
                else { return false }
                return true
            }
        }
        #expect(admitted(beyondBudget: -1) == [true, true, true, true, true])
        #expect(admitted(beyondBudget: 0) == [false, true, true, true, true])
        #expect(
            admitted(beyondBudget: BudgetLimits.reserveBytes) == [false, false, true, true, true]
        )
    }
}
