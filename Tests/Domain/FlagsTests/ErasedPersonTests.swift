import Flags
import Testing

@Suite struct ErasedPersonTests {
    private func erased(_ name: String, from text: String) -> String? {
        ErasedPerson(name, of: "acme", at: Revision(7)).erased(from: text)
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
