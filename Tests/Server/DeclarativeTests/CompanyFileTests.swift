import ClusterTestKit
import Testing
import VirtualCluster

/// `company import`, which applies a CSV file.
struct CompanyFileTests {
    @Test func anImportOverTheQuotaChangesNothing() throws {
        let admin = try Acme.start()
        try admin.send("PUT", Acme.path, ["quotas": ["companies": 2]])
        let path = try admin.cluster.write("id\na\nb\nc\n", to: "companies.csv")
        #expect(try admin.command("company import", [path], status: 1).error.contains("company c"))
        #expect(try admin.run("export --all").members["companies"] == nil)
    }

    @Test func anImportCreatesPlansAndReadsCountries() throws {
        let admin = try Acme.start()
        let path = try admin.cluster.write(
            "id;plan;región\na;Plan Básico;México\n",
            to: "companies.csv"
        )
        let refusal = try admin.command("company import", [path], status: 2).error
        #expect(refusal.contains("--country-codes"))
        try admin.run("company import", path, "--create-plans", "--country-codes")
        let companies = try admin.run("export --all")["companies"]
        #expect(companies.each("plan") == ["plan_basico"])
        #expect(companies.each("region") == ["MX"])
    }
}
