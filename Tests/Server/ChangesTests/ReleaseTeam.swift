import ClusterTestKit
import FlagStore
import VirtualCluster

/// An administrator, three release managers, and the flag `pay` at 10 %.
struct ReleaseTeam {
    let admin: User
    let ana: User
    let ben: User
    let eva: User

    init() throws {
        self.admin = try Acme.start()
        try self.admin.createFlag("pay", ["rollout_percentage": 10])
        self.ana = try self.admin.addMember("ana")
        self.ben = try self.admin.addMember("ben")
        self.eva = try self.admin.addMember("eva")
    }

    /// Ana's change to 90 % in two hours, which Ben has approved.
    func approvedSchedule() throws -> JSON {
        try self.admin.requireApproval()
        let id = try self.ana.run("flag rollout pay 90 --propose --at 2h --reason wave")["id"]
        try self.ben.run("proposal approve \(id)")
        return id
    }

    func rollout(afterHours hours: Int = 0) throws -> JSON {
        let cluster = self.admin.cluster
        cluster.skip(.seconds(hours * 3_600))
        try cluster.settle()
        return try self.admin.flag("pay")["rollout_percentage"]
    }

    func warnings(_ command: String) throws -> String { try self.admin.command(command).error }
}
