import BanderaClient
import BanderaTesting
import Glibc
import Testing

@Suite("Flags set for some") struct ReadableTestTests {
    private let flags = InMemoryFlags()

    @Test func onForAna() {
        self.flags.set("search", to: true, for: .user("ana"))
        #expect(self.flags.isEnabled("search", context: EvaluationContext("ana")))
        let other = self.flags.boolDetails(
            "search",
            default: true,
            context: EvaluationContext("luis")
        )
        #expect(other.value && other.errorCode == .flagNotFound, "others get the caller's default")
        #expect(
            self.flags.evaluations(of: "search").map(\.description) == [
                "search = true for 'ana'", "search = FLAG_NOT_FOUND for 'luis'",
            ]
        )
    }

    @Test func aVariationForCompaniesOnAPlan() {
        let theme = TypedFlagKey("theme", default: "light")
        self.flags.set(theme, to: "grey")
        self.flags.set(theme, to: "dark", for: .plan("PREMIUM", "ENTERPRISE"))
        self.flags.set(theme, to: "blue", for: .plan("PREMIUM").and(.attribute("beta", true)))
        func served(_ attributes: [String: Value]) -> String {
            self.flags.value(theme, context: EvaluationContext("ana", attributes))
        }
        #expect(served([:]) == "grey")
        #expect(served(["plan": "PREMIUM"]) == "dark")
        #expect(served(["plan": "PREMIUM", "beta": true]) == "blue")
        #expect(served(["plan": "FREE", "beta": true]) == "grey")
    }

    @Test func withATypedKeyOthersHaveItsDefault() {
        let search = TypedFlagKey("search", default: false)
        self.flags.set(search, to: true, for: .user("ana"))
        let other = self.flags.details(search, context: EvaluationContext("luis"))
        #expect(!other.value && other.errorCode == nil)
        self.flags.remove(search)
        #expect(self.flags.details(search).errorCode == .flagNotFound)
    }

    @Test func flagsOfAFileCanBeChanged() throws {
        let path = "/tmp/bandera-fixture-\(UInt64.random(in: .min ... .max)).json"
        try SmallFile.replace(path, by: Array(#"{"values": {"theme": "dark"}}"#.utf8))
        defer { unlink(path) }
        let flags = try InMemoryFlags(file: path)
        #expect(flags.stringValue("theme", default: "") == "dark")
        flags.set("theme", to: "light")
        flags.set("search", to: true)
        #expect(flags.stringValue("theme", default: "") == "light" && flags.isEnabled("search"))
    }

    @Test func allValuesStartAFrontEnd() {
        self.flags.set("greeting", to: "</script><b>")
        self.flags.set("search", to: true, for: .user("ana"))
        let values = self.flags.allValues(for: EvaluationContext("ana"))
        #expect(values["greeting"] == "</script><b>" && values["search"] == true)
        #expect(values["nothing"] == nil)
        #expect(
            values.json.hasPrefix(
                #"{"flags":[{"key":"greeting","value":"\u003c/script>\u003cb>","reason":"STATIC""#
            )
        )
    }

    @Test(.timeLimit(.minutes(1))) func updatesOfOneFlagForOneUser() async {
        let ana = EvaluationContext("ana")
        self.flags.set("search", to: false)
        var updates = self.flags.updates(of: TypedFlagKey("search", default: false), for: ana)
            .makeAsyncIterator()
        #expect(await updates.next() == false)
        self.flags.set("other", to: true)
        self.flags.set("search", to: true, for: .user("luis"))
        self.flags.set("search", to: true, for: .user("ana"))
        #expect(await updates.next() == true)
        #expect(self.flags.evaluations.isEmpty, "a listener is no evaluation")
        self.flags.finish()
        #expect(await updates.next() == nil)
    }
}
