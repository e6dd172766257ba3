import BanderaValues
import Gateway
import Testing

@Suite struct WebAddressTests {
    @Test func partsAndParametersAreDecoded() throws {
        let address = try #require(WebAddress("/a/b%20c/%C3%A9/?x=1+2&y&x=%2B"))
        #expect(address.path == ["a", "b c", "é"])
        #expect(address.query.map(\.name) == ["x", "y", "x"])
        #expect(address.query.map(\.value) == ["1 2", "", "+"])
        #expect(WebAddress("/")?.path == [])
        #expect(WebAddress("/a+b")?.path == ["a+b"])
    }

    @Test(arguments: ["", "a", "http://x/", "/%", "/%4", "/%zz", "/%ff", "/?a=%e9"])
    func whatIsNoAddressIsRefused(target: String) { #expect(WebAddress(target) == nil) }

    @Test func anAddressOfAnyLengthIsRefusedFromALimitOn() {
        #expect(WebAddress("/" + String(repeating: "a", count: 16_383)) != nil)
        #expect(WebAddress("/" + String(repeating: "a", count: 16_384)) == nil)
    }
}

@Suite struct HTTPDateTests {
    @Test func datesAreThoseOfTheStandard() {
        #expect(HTTPDate.text(784_111_777) == "Sun, 06 Nov 1994 08:49:37 GMT")
        #expect(HTTPDate.text(0) == "Thu, 01 Jan 1970 00:00:00 GMT")
        #expect(HTTPDate.text(951_782_400) == "Tue, 29 Feb 2000 00:00:00 GMT")
    }
}

@Suite struct EventPlaceTests {
    @Test func aPlaceIsReadAsItIsWritten() throws {
        for text in ["12", "12-ab", "18446744073709551615-ffffffffffffffff"] {
            #expect(try #require(EventPlace(text)).text == text)
        }
        for text in ["", "x", "1-", "1-g", "1-2-3", "-1"] {
            #expect(EventPlace(text) == nil, "\(text)")
        }
    }
}
