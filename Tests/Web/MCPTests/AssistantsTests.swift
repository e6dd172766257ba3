import Flags
import Testing

@testable import MCP

@Suite struct AssistantsTests {
    @Test(arguments: [
        "production", "live", "main", "eu", "latest", "prod-test", "dev-prd2", "devices",
    ])
    func unknownNamesAreProduction(name: String) {
        #expect(WritePolicy.isProduction(EnvironmentID(organization: "test", environment: name)))
    }

    @Test(arguments: ["staging", "dev-ana", "qa2", "eu-test", "pruebas"])
    func namesOfTestEnvironments(name: String) {
        #expect(!WritePolicy.isProduction(EnvironmentID(organization: "prod", environment: name)))
    }

    @Test func escapedTextsKeepTheirValue() throws {
        let scalars = stride(from: UInt32(0), to: 0x11_0000, by: 61).compactMap(Unicode.Scalar.init)
        let value = Value.string(String(String.UnicodeScalarView(scalars)))
        #expect(try JSONReader.value(value.promptJSON) == value)
        #expect(Value.string("ñ<\u{202E}\u{E0041}").promptJSON == #""ñ\u003c\u202e\udb40\udc41""#)
    }

    @Test(arguments: 1...12) func linesDoNotDependOnChunks(size: Int) {
        let input = Array("one\n\r\n\ntwo\r\nrest".utf8)
        var lines = MessageLines()
        let found = stride(from: 0, to: input.count, by: size).flatMap {
            lines.take(input[$0...].prefix(size))
        }
        #expect(found == [Array("one".utf8), Array("two\r".utf8)])
    }

    @Test(arguments: [(250, 1), (9, 20_000), (3, 60_000)])
    func pagesHaveEveryItemOnce(count: Int, size: Int) throws {
        let text = Value.string(String(repeating: "x", count: size))
        let all: [Value] = (0..<count).map { ["id": .whole($0), "text": text] }
        var seen: [Value] = []
        while seen.count < count {
            let answer: Value = ["items": .array(Array(all[seen.count...]))]
            let page = try #require(ResultPage(answer, place: "id", hasMore: false)).result.content
            let items = page["data"]["items"].arrayItems ?? []
            let last = try #require(items.last)
            seen += items.map { $0["id"] }
            #expect(page.json.utf8.count < AssistantLimits.resultBytesMax)
            #expect(page["next"]["after"] == (seen.count < count ? last["id"] : .null))
        }
        #expect(seen == all.map { $0["id"] })
    }
}
