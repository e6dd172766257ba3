import Testing
import WebClient

@testable import Panel

struct SignInAddressTests {
    /// Every text of four pieces.
    @Test func aReturnAddressStaysInThePanel() {
        let pieces = ["", "/panel", "/", "..", "%2e", "\\", "?", "\r\n", "é", "a=%"]
        let pairs = pieces.flatMap { first in pieces.map { first + $0 } }
        for text in pairs.flatMap({ first in pairs.map { first + $0 } }) {
            let link = ReturnAddress(text).link
            let path = link.prefix { $0 != "?" }.split(separator: "/")
            #expect(link.hasPrefix("/panel") && path.first == "panel" && !path.contains(".."))
            #expect(link.utf8.allSatisfy { $0 > 0x20 && $0 < 0x7F && $0 != 0x5C })
            #expect(ReturnAddress(link).link == link)
        }
    }

    @Test(arguments: ["https://id.example", "https://id.example/a?b", "http://127.0.0.1:9/a"])
    func aProviderUsesHTTPSOrLoopback(_ text: String) { #expect(RemoteURL(text) != nil) }

    @Test(arguments: [
        "", "https://", "ftp://id.example", "http://id.example", "http://localhost.example",
        "http://localhost:1@id.example", "https://id.example/\r\n", "https://id.example/#a",
    ])
    func otherURLsAreRefused(_ text: String) { #expect(RemoteURL(text) == nil) }
}
