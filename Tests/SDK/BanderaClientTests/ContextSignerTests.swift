import BanderaClient
import Flags
import FoundationEssentials
import RepositoryTestKit
import Testing

struct ContextSignerTests {
    @Test func signaturesEqualThoseOfTheOtherLanguages() throws {
        let text = try Repository.text("Tests/SDK/Conformance/signatures.json")
        let vectors = try DocumentReader(
            opening: try JSONReader.context(Array(text.utf8)),
            "vectors"
        )
        let digits = try vectors.text("pkcs8").compactMap(\.hexDigitValue)
        var key = Data()
        for index in stride(from: 0, to: digits.count, by: 2) {
            let byte: Int = 16 * digits[index] + digits[index + 1]
            key.append(UInt8(byte))
        }
        let file = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
        defer { try? FileManager.default.removeItem(at: file) }
        try Data(
            "-----BEGIN PRIVATE KEY-----\n\(key.base64EncodedString())\n-----END PRIVATE KEY-----\n"
                .utf8
        ).write(to: file)
        let signer = try ContextSigner(keyPath: file.path())
        let cases = try vectors.values("cases").map { try DocumentReader(opening: $0, "a case") }
            .filter { !$0.has("unsigned") }
        #expect(cases.count > 5)
        for vector in cases {
            let context = try EvaluationContext(json: vector.value("context").json)
            let signature = try? signer.signature(
                of: context,
                in: EnvironmentID(organization: "acme", environment: "production")
            )
            #expect(try signature == vector.textIfAny("signature"))
        }
    }
}
