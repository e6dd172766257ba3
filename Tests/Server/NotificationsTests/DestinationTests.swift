import Testing
import WebClient

/// Only values: no test here opens a socket.
struct DestinationTests {
    static let reserved: [String] = [
        "127.0.0.1", "127.255.0.9", "0.0.0.0", "0", "10.1.2.3", "172.16.0.1", "172.31.255.255",
        "192.168.1.1", "169.254.1.1", "100.64.0.1", "100.127.255.255", "198.18.0.1", "224.0.0.1",
        "255.255.255.255", "127.1", "2130706433", "0x7f000001", "0177.0.0.1", "::", "::1",
        "fe80::1", "fc00::1", "fd12::1", "ff02::1", "::ffff:10.0.0.1", "::ffff:7f00:1",
        "::10.0.0.1", "64:ff9b::a00:1", "64:ff9b:1::1", "2002:a00:1::", "2001::1", "2001:db8::1",
    ]
    static let open: [String] = [
        "11.0.0.1", "172.15.255.255", "172.32.0.0", "100.63.255.255", "100.128.0.0",
        "223.255.255.255", "::ffff:11.0.0.1", "64:ff9b::b00:1", "2600::1",
    ]

    @Test(arguments: Self.reserved)
    func aReservedAddressIsRefusedInEverySpelling(text: String) throws {
        let address = try #require(IPAddress(text))
        #expect(!DestinationPolicy().permits("hooks.example.com", at: address))
        #expect(!DestinationPolicy().mayPermit(text))
    }

    @Test(arguments: Self.open)
    func aPublicAddressIsPermitted(text: String) throws {
        let address = try #require(IPAddress(text))
        #expect(DestinationPolicy().permits("hooks.example.com", at: address))
    }

    @Test func denyWinsOverAllow() throws {
        var policy = DestinationPolicy()
        policy.allowed = ["10.0.0.0/8", "*.corp.example"].compactMap { DestinationPolicy.Rule($0) }
        policy.denied = ["10.9.0.0/16", "db.corp.example"].compactMap { DestinationPolicy.Rule($0) }
        let cases: [(String, String, Bool)] = [
            ("a.example", "10.1.0.1", true), ("a.example", "10.9.0.1", false),
            ("a.example", "::ffff:10.9.0.1", false), ("a.example", "64:ff9b::a09:1", false),
            ("chat.corp.example", "192.168.0.1", true), ("chat.corp.example", "10.9.0.1", false),
            ("db.corp.example", "11.0.0.1", false), ("mycorp.example", "192.168.0.1", false),
        ]
        for (host, text, expected) in cases {
            let address = try #require(IPAddress(text))
            #expect(policy.permits(host, at: address) == expected, "\(host) \(text)")
        }
        policy.allowsPublic = false
        let address = try #require(IPAddress("11.0.0.1"))
        #expect(!policy.permits("a.example", at: address))
    }

    @Test(arguments: ["", "*", "10.1/16", "10.0.0.0/33", "::/129", "a b", "a.example:80", "/8"])
    func aMalformedRuleIsRefused(text: String) { #expect(DestinationPolicy.Rule(text) == nil) }

    @Test func aHostHasOneSpelling() {
        let cases: [(String, String?)] = [
            ("https://Hooks.Example.com.:8443/a?b", "hooks.example.com"),
            ("https://[::1]/a", "::1"),
            ("https://a%2eexample/", nil), ("https://a.example:x/", nil), ("https://[::1", nil),
            ("https://[fe80::1%25eth0]/", nil), ("https://a.example../", nil),
        ]
        for (text, host) in cases { #expect(RemoteURL(text)?.host == host, "\(text)") }
    }
}
