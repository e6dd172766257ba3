import SizeTestKit
import Testing
import WireTestKit

@testable import Ledger

struct SharedTextTests {
    private func stored(_ text: String, beside other: String) -> String {
        let bytes = SharedText.stored(Array(text.utf8).span, beside: Array(other.utf8).span)
        return bytes.map { String(decoding: $0, as: UTF8.self) } ?? text
    }

    private func whole(_ stored: String, beside other: String) -> String? {
        SharedText.whole(Array(stored.utf8).span, beside: Array(other.utf8).span)
            .map { String(decoding: $0, as: UTF8.self) }
    }

    @Test func onlyWhatDiffersIsStored() {
        let new = #"{"target_companies":["acme","globex","initech"]}"#
        let old = #"{"target_companies":["acme","initech"]}"#
        #expect(self.stored(old, beside: new) == "=29,10:")
        #expect(
            self.stored(#"{"enabled":false}"#, beside: #"{"enabled":true}"#)
                == #"{"enabled":false}"#
        )
        #expect(self.stored("", beside: new).isEmpty && self.stored(new, beside: "") == new)
    }

    /// `é` and `è` begin with the same byte, `©` and `é` end with it.
    @Test func charactersStayWhole() {
        let rest = String(repeating: "x", count: 30)
        #expect(self.stored(rest + "é", beside: rest + "è") == "=30,0:é")
        #expect(self.stored("é" + rest, beside: "\u{129}" + rest) == "=0,30:é")
    }

    @Test func everyTextComesBack() throws {
        var chance = Chance(seed: 7)
        for _ in 0..<TestSize.count(20_000) {
            let words = [
                "a", "é", "è", "©", "=", ",", ":", "0", "17", "xxxxxxxxxxxxxxxx", "\u{1F600}",
            ]
            func text() -> String {
                (0..<Int.random(in: 0..<8, using: &chance))
                    .map { _ in words[Int.random(in: words.indices, using: &chance)] }.joined()
            }
            let (start, end) = (text(), text())
            let (one, other) = ("{" + start + text() + end, "{" + start + text() + end)
            let stored = self.stored(one, beside: other)
            #expect(self.whole(stored, beside: other) == one)
            #expect(stored.utf8.count <= one.utf8.count)
        }
    }

    @Test(arguments: [
        "=", "=1", "=1,", "=1,2", "=,:", "=999999999999999999999,0:", "=30,30:", "=-1,2:",
        "=029,10:", "=28,10:\"", "=0,0:{",
    ])
    func anotherWayToStoreItIsNone(stored: String) {
        let new = #"{"target_companies":["acme","globex","initech"]}"#
        #expect(self.whole(stored, beside: new) == nil)
    }
}
