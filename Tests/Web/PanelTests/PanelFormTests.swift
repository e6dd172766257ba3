import BanderaValues
internal import BanderaWire
internal import Gateway
internal import Markup
internal import Testing
internal import WireTestKit

@testable internal import Panel

struct PanelFormTests {
    private static let multipart = "multipart/form-data; boundary=\"limit\""

    private func form(_ body: String) throws -> PanelForm {
        try PanelForm(
            WebRequest(verb: "POST", address: try #require(WebAddress("/")), body: Array(body.utf8))
        )
    }

    @Test func theLongestListFitsIntoItsReview() throws {
        var chance = Chance(seed: 1)
        let digits = Array("0123456789abcdef".utf8)
        let ids = (0..<3_800_000).map { _ in digits[Int.random(in: 0..<16, using: &chance)] }
        let carried = try self.form("ids=" + String(decoding: ids, as: UTF8.self)).carried.text
        let encoded = try #require(
            carried.split(separator: "\"").max { $0.utf8.count < $1.utf8.count }
        )
        #expect(encoded.utf8.count < GatewayLimits.bodyBytesMax)
        #expect(try self.form("_form=\(encoded)").file("ids") == ids)
    }

    @Test(arguments: 1...50 as ClosedRange<UInt64>)
    func uploadsKeepEveryByte(seed: UInt64) throws {
        var chance = Chance(seed: seed)
        let pieces: [[UInt8]] = [[0x0D, 0x0A], [0x2D], Array("--limi".utf8), [0xFF], [0]]
        let files = (0..<3).map { _ in
            (0..<Int.random(in: 0...20, using: &chance)).flatMap { _ in
                pieces.randomElement(using: &chance) ?? []
            }
        }
        let head = Array(
            "--limit\r\nContent-Disposition: form-data; name=\"file\"; filename=\"a\"\r\n\r\n".utf8
        )
        let body = files.flatMap { head + $0 + [0x0D, 0x0A] } + Array("--limit--".utf8)

        #expect(try FormEncoding.fields(body, type: Self.multipart).map(\.bytes) == files)
        let cut = Array(body.prefix(Int.random(in: 0..<body.count, using: &chance)))
        #expect(throws: Status.self) { try FormEncoding.fields(cut, type: Self.multipart) }
    }

    @Test func linesAreTrimmedAndUnique() throws {
        #expect(try self.form("ids=a%0D%0A%0D%0A+b+%0D%0Aa&ids=c").lines("ids") == ["a", "b", "c"])
    }

    @Test func groupsBeginWithTheirField() throws {
        #expect(
            try self.form("x=0&rule=a&x=1&x=2&rule=b").groups("rule").map { $0.all("x") } == [
                ["1", "2"], [],
            ]
        )
    }

    @Test func aLaterStepCarriesTheFormAndReplacesFields() throws {
        let inputs = try self.form("a=%C3%B1&b=1").carried.text.matches(
            of: /name="(\w+)" value="([^"]*)"/
        )
        let later = try self.form(inputs.map { "\($0.1)=\($0.2)&" }.joined() + "b=2")
        #expect([later.all("a"), later.all("b")] == [["ñ"], ["2"]])
    }

    @Test func brokenAndHugeFormsAreRefused() {
        for body in [
            "a=%zz", "a=%FF", "_form=!", String(repeating: "a&", count: PanelLimits.formFieldsMax),
        ] {
            #expect(throws: Status.self) { try self.form(body) }
        }
    }
}
