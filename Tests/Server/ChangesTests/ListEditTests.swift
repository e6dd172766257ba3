import ClusterTestKit
import Testing
import VirtualCluster

struct ListEditTests {
    @Test func aDifferenceShowsWhatComesAndGoesAsItIsTyped() throws {
        let admin = try Acme.startWithPay()
        let update = "flag update pay -o table"
        try admin.run("flag update pay --add-rule", "a: x > 1")
        #expect(try admin.output(update, ["--add-rule", "b: y > 2"]).contains("+b: y > 2 → on"))
        #expect(try admin.output("flag history pay -o table").contains("rules +b: y > 2 → on\n"))
        #expect(try admin.output("\(update) --add-target on=ana").contains("targets[on] +on=ana"))
        #expect(try admin.output("undo -o table").contains("-on=ana"))
    }

    @Test func targetsAndPrerequisitesAreRemovedAsTheyWereAdded() throws {
        let admin = try Acme.startWithPay()
        let update = "flag update pay"
        try admin.createFlag("base")
        try admin.run("\(update) --add-target on=u1,u2,u3,on=u3 --add-prerequisite base=on,off")
        #expect(try admin.refusal("\(update) --remove-target off=u1").contains("on=u1"))
        #expect(try admin.outcome("\(update) --remove-prerequisite base=off").status != 0)
        try admin.run(
            "\(update) --remove-target on=u1,u2 --remove-target on=u3 --remove-prerequisite base=on,off"
        )
        let flag = try admin.run("flag get pay")
        #expect(flag["targets"].each("values") == [["u3"]])
        #expect(flag["prerequisites"].array.isEmpty)
    }

    @Test func allScheduledEditsOfAListAreKept() throws {
        let admin = try Acme.startWithTwoFlags()
        try admin.run("flag update a --add-target on=u2 --at", admin.later)
        try admin.run("flag update a --add-target on=u1 --at 2s")
        admin.cluster.skip(.seconds(2))
        let waiting = try admin.get(Acme.changeSets)["change_sets"].single()
        let change = try admin.changeSet(waiting["id"])["plan"]["changes"].single()
        let users = change["after"]["targets"][0]["values"].array.map(\.string)
        #expect(users.sorted() == ["u1", "u2"])
    }
}
