import ClusterTestKit
import Testing
import VirtualCluster

/// A change set is one row of the audit log, with its parts below.
struct ChangeSetAuditTests {
    @Test func theTableIndentsTheParts() throws {
        let admin = try self.start()
        let table = try admin.lines("audit --type change -o table")
        let sets = table.indices.filter { table[$0].contains("change_set") }
        try #require(sets.count == 2)
        let small = sets[0]
        let large = sets[1]
        #expect(table[small].contains("applied: create flag (3) (small)"))
        #expect(large == small + 4)
        for index in small..<table.count where !sets.contains(index) {
            #expect(table[index].hasPrefix(" "))
        }
        #expect(table.count == large + 22)
        #expect(table.last?.contains("and 110 more") == true)
        let filtered = try admin.lines("audit --kind change_set -o table").dropFirst()
        #expect(filtered == [table[small], table[large]])
        let part = try admin.lines("audit --subject large_077 -o table").dropFirst().first
        #expect(part?.contains("[change set ") == true)
    }

    @Test func rowsNameTheirSetAndExportsDoNot() throws {
        let admin = try self.start()
        let rows = try admin.lines("audit --type change -o json").map(JSON.init(parsing:))
        var ids: [String: JSON] = [:]
        for row in rows where row["kind"] == "change_set" {
            ids[row["reason"].string] = try JSON(parsing: row["subject"].string)
        }
        #expect(ids.keys.sorted() == ["large", "small"])
        for row in rows { #expect(row.members["change_set"] == ids[row["reason"].string]) }
        let export = try admin.lines("history export")
        for line in export { #expect(try JSON(parsing: line).members["change_set"] == nil) }
        let file = try admin.cluster.write(export.joined(separator: "\n"), to: "history.jsonl")
        #expect(try admin.run("history verify --file", file)["histories"][0]["intact"] == true)
    }

    @Test func thePanelHasOneRowForASet() throws {
        let viewer = try self.start().limited(to: "viewer").visitor()
        func load(_ path: String) throws -> String { try viewer.visit(path).text }
        let audit = "/panel/acme/production/audit"
        let page = try load(audit)
        #expect(page.ranges(of: "applied a file to").count == 2)
        #expect(Set(page.captures(of: /<b>(large_\d+)<\/b>/)).count == 20)
        for words in ["(130 changes)", "<b>small_000</b>", "<b>single</b>"] {
            #expect(page.contains(words))
        }
        var links = page.captures(of: /href="([^"]+)">Show all changes/)
        #expect(links.count == 1)
        var listed: Set<String> = []
        while let link = links.first {
            let next = try load(link.replacing("&amp;", with: "&"))
            listed.formUnion(next.captures(of: /<b>((?:large|small)_\d+)<\/b>/))
            links = next.captures(of: /href="([^"]+)">Earlier/)
        }
        #expect(listed.sorted() == self.keys("large", count: 130))
        #expect(try load("\(audit)?lang=es").contains("aplicó un archivo a"))
    }

    /// Makes a single change, and then applies a small and a large set.
    private func start() throws -> User {
        let admin = try Acme.start()
        try admin.createFlag("single")
        for (name, count) in [("small", 3), ("large", 130)] {
            let flags: [JSON] = self.keys(name, count: count).map { ["key": "\($0)"] }
            let file: JSON = ["environment": "acme/production", "flags": JSON(flags)]
            let path = try admin.cluster.write(file.description, to: "flags.json")
            try admin.run("apply --reason \(name) -f", path)
        }
        return admin
    }

    private func keys(_ prefix: String, count: Int) -> [String] {
        (0..<count).map { "\(prefix)_\("00\($0)".suffix(3))" }
    }
}

extension User {
    /// The output of a command for the whole organization.
    fileprivate func lines(_ command: String) throws -> [String] {
        try self.output("\(command) --organization acme")
            .split(separator: "\n", omittingEmptySubsequences: false).dropLast().map(String.init)
    }
}

extension String {
    fileprivate func captures(of pattern: Regex<(Substring, Substring)>) -> [String] {
        self.matches(of: pattern).map { String($0.1) }
    }
}
