import Flags
import Testing

@Suite struct WebOriginTests {
    private func isValid(_ entry: String, at format: UInt32 = FormatLevel.newest) -> Bool {
        let id = EnvironmentID(organization: "acme", environment: "production")
        return (try? Environment(id: id, name: "", webOrigins: entry).validate(at: format)) != nil
    }

    @Test(arguments: ["capacitor://localhost", "chrome-extension://abc", "https://*.shop.example"])
    func appsAndSubdomainsNeedTheThirdLevel(entry: String) {
        #expect(self.isValid(entry) && !self.isValid(entry, at: FormatLevel.epochs))
    }

    @Test(arguments: [
        "https://*", "https://*.", "https://a.*.b", "://a", "*://a", "app://a/b", "null",
    ])
    func otherEntriesAreRefused(entry: String) { #expect(!self.isValid(entry)) }

    @Test func aWildcardMatchesSubdomainsOnly() {
        let entry = "https://*.shop.example"
        #expect(WebOrigin.matches(entry, "https://pr-7.shop.example"))
        for origin in [
            "https://shop.example", "https://.shop.example", "https://evilshop.example",
            "http://a.shop.example", "https://a.shop.example:8443", "https://a/.shop.example",
            "https://a.shop.example.evil.example",
        ] {
            #expect(!WebOrigin.matches(entry, origin), "\(origin)")
        }
    }
}
