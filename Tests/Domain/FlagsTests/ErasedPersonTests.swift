import Flags
import Testing

@Suite struct ErasedPersonTests {
    private func erased(_ name: String, from text: String) -> String? {
        ErasedPerson(name, of: "acme", at: Revision(7)).erased(from: text)
    }

    @Test(
        arguments: [
            ("hara@x.example", "HARA@X.example, 'hara@x.example'", "erased-7, 'erased-7'"),
            ("hara@x.example", "o'hara@x.example a+hara@x.example", nil),
            ("o'hara@x.example", "O'Hara@x.example's flag", "erased-7's flag"),
            ("ana", "member/acme/ana+flags@x.example", nil),
            ("ana", "member/acme/Ana#laptop", "member/acme/erased-7#laptop"),
        ] as [(String, String, String?)]
    )
    func anyLetterCaseMatchesButNoLongerAddress(name: String, text: String, erased: String?) {
        #expect(
            ErasedPerson(name, of: "acme", at: Revision(7), ignoresCase: true).erased(from: text)
                == erased
        )
    }

    @Test func anAddressIsFoundAnywhereButNotWithinAnother() {
        let name = "ana@acme.example"
        #expect(self.erased(name, from: "member/acme/\(name)#t") == "member/acme/erased-7#t")
        #expect(
            self.erased(name, from: "as \(name). Again \(name)") == "as erased-7. Again erased-7"
        )
        for other in ["mari\(name)", "\(name).mx", "\(name)x", "ana", ""] {
            #expect(self.erased(name, from: other) == nil, "\(other)")
        }
    }

    @Test("Another name could be that of anything: it is erased only where it says who acted")
    func plainNames() {
        #expect(
            self.erased("on", from: "member/acme/on turned it on")
                == "member/acme/erased-7 turned it on"
        )
        #expect(self.erased("on", from: "member/other/on") == nil)
        #expect(self.erased("on", from: #"{"variation":"on"}"#) == nil)
    }
}
