import CLI
import ClusterTestKit
import LocalCluster
import Testing
import VirtualCluster

struct ValidateTests {
    @Test func aFolderIsValidatedWithoutACluster() throws {
        let cluster = try VirtualCluster()
        let folder = "\(cluster.folder.path)/flags"
        // The command has no variables; the cluster only runs its task.
        func validate(status: Int32) throws -> String {
            let sandbox = CommandSandbox(variables: [:], input: [], now: cluster.now) {
                [node = try cluster.endpoint()] in
                Issue.record("validate called a node")
                return await node.call($0, $1)
            }
            let actual = try cluster.run {
                await sandbox.run(["validate", "-f", folder, "-o", "json"])
            }
            #expect(actual == status, "\(sandbox.error)")
            return sandbox.output
        }
        try ScratchFolder.make(folder)
        _ = try validate(status: 2)

        try ScratchFolder.make("\(folder)/team")
        try cluster.write(
            "flags: [{key: a, start_date: '2040-01-01 09:00'}]",
            to: "flags/team/a.yml"
        )
        try cluster.write(
            #"{"$schema": "bandera.schema.json", "flags": [{"key": "b"}]}"#,
            to: "flags/b.json"
        )
        for name in [".hidden.yaml", "bandera.schema.json", "README.md"] {
            try cluster.write("[", to: "flags/\(name)")
        }
        let expected: JSON = [
            "files": ["\(folder)/b.json", "\(folder)/team/a.yml"], "objects": 2, "warnings": [],
        ]
        #expect(try JSON(parsing: validate(status: 0)) == expected)

        for name in ["c.yaml", "d.yaml"] {
            try cluster.write("flags:\n- {key: c, colour: red}", to: "flags/\(name)")
        }
        let errors = try JSON(parsing: validate(status: 2))["errors"]
        #expect(errors.each("file") == ["\(folder)/c.yaml", "\(folder)/d.yaml"])
        #expect(errors.each("line") == [2, 2])
    }
}
