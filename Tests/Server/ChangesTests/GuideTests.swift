import ClusterTestKit
import RepositoryTestKit
import Testing

/// Runs the commands of guides, and compares their output where the page shows it.
struct GuideTests {
    @Test(arguments: ["FirstFlag", "Targeting", "Troubleshooting"], ["", "es/"])
    func theExamplesWork(page: String, language: String) throws {
        var admin = try Acme.start()
        admin.variables["BANDERA_OUTPUT"] = "table"
        let text = try RepositoryTestKit.Repository.text(
            "Sources/Documentation/\(language)Guides/\(page).md"
        )
        let examples = text.split(separator: "```").filter { $0.hasPrefix("console") }
            .flatMap { $0.split(separator: "\n$ bandera ").dropFirst() }
        #expect(examples.count > 5)
        for example in examples {
            let lines = example.split(separator: "\n")
            let words = lines[0].matches(of: /'(.*?)'|(\S+)/).map { String($0.1 ?? $0.2 ?? "") }
            let output = try admin.output("", words).split(separator: "\n")
            guard lines.count > 1 else { continue }
            let texts = [output, Array(lines.dropFirst())].map {
                $0.joined(separator: "\n").replacing(/(revision|undo) \d+/) { $0.1 + " N" }
            }
            #expect(texts[0] == texts[1])
        }
    }
}
