import BanderaClientProtocol
import BanderaWire
import ClusterTestKit
import FlagStore
import Flags
import Service
import Testing
import VirtualCluster

struct RefusalCauseTests {
    @Test func theCommandLineNamesTheRemedy() throws {
        let admin = try Acme.start()
        #expect(try admin.refusal("flag list -e acme/none").contains("bandera environment list"))
        try admin.createFlag("old")
        try admin.call(WriteRequest(command: .archiveFlag(Acme.environment, FlagKey("old"))))
        #expect(try admin.refusal("flag rollout old 5").contains("bandera flag unarchive"))
        try admin.run("flag create draft")
        #expect(try admin.refusal("experiment start draft --goal conversion").contains("--turn-on"))
    }

    @Test func aNameIsNoCause() {
        let refusal = Refusal(code: .notFound, message: .noFlag("x: somebody else must do", "a/b"))
        #expect(Status(refusal).cause == nil)
    }

    @Test func aRefusalKeepsItsCauseAfterARestart() throws {
        let admin = try Acme.start()
        try admin.createFlag("checkout")
        try admin.send("PATCH", Acme.production, ["approvals": 1])
        var patch = FlagPatch()
        patch.rollout = RolloutPercentage.none
        let session = try admin.call(WriteRequest(command: .openSession)).revision
        let write = WriteRequest(
            session: session,
            sequence: 1,
            command: .updateFlag(Acme.environment, FlagKey("checkout"), patch)
        )
        #expect(try admin.failure(write)?.cause == .needsApproval)
        try admin.cluster.restart()
        #expect(try admin.failure(write)?.cause == .needsApproval)
    }
}
