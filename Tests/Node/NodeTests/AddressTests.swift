import Node
import Testing

@Suite struct AddressTests {
    private static func endpoint(_ text: String) -> SocketEndpoint {
        guard let endpoint = SocketEndpoint(text) else { preconditionFailure("\(text)") }
        return endpoint
    }

    private let old = Self.endpoint("old:1")
    private let new = Self.endpoint("new:1")
    private let newest = Self.endpoint("newest:1")

    @Test func everyAddressIsTriedBeforeTheNextRound() throws {
        var addresses = try #require(PeerAddresses(recorded: "old:1", configured: "new:1"))
        #expect(addresses.next == self.old)
        #expect(addresses.failed(self.old) == false)
        #expect(addresses.next == self.new)
        #expect(addresses.failed(self.new) == true)
        #expect(addresses.next == self.old)
    }

    @Test func whatThePeerSaysIsTriedFirstAndOnlyNewsOnce() throws {
        var addresses = try #require(PeerAddresses(recorded: "old:1", configured: "new:1"))
        #expect(addresses.announce("newest:1") == true)
        #expect(addresses.announce("newest:1") == false)
        #expect(addresses.announce("nonsense") == false)
        #expect(addresses.next == self.newest)
        // The dial that was under way when the peer spoke.
        #expect(addresses.failed(self.old) == false)
        #expect(addresses.next == self.newest)
        addresses.record("new:1")
        #expect(addresses.next == self.new)
    }

    @Test func theAddressThatWorkedIsTriedFirstAgain() throws {
        var addresses = try #require(PeerAddresses(recorded: "old:1", configured: "new:1"))
        addresses.succeeded(self.new)
        #expect(addresses.next == self.new)
        #expect(addresses.failed(self.new) == false)
        #expect(addresses.next == self.old)
    }

    @Test func anAddressThatIsNoneIsPassedOver() throws {
        let addresses = try #require(PeerAddresses(recorded: "nonsense", configured: "new:1"))
        #expect(addresses.next == self.new)
        #expect(PeerAddresses(recorded: "nonsense", configured: nil) == nil)
    }

    @Test func eachCauseIsNewsOnceUntilAllIsWell() {
        var causes = KnownCauses()
        #expect(causes.isNews("refused") == true)
        #expect(causes.isNews("refused") == false)
        #expect(causes.isNews("expired") == true)
        #expect(causes.isNews("refused") == false)
        causes.clear()
        #expect(causes.isNews("refused") == true)
        for number in 0..<1_000 { _ = causes.isNews("\(number)") }
        #expect(causes.isNews("one too many") == false)
    }

    @Test(arguments: [
        ("node-a:7101", "127.0.1.1", true), ("node-a:7101", "::1", true),
        ("node-a:7101", "10.0.0.1", false), ("127.0.0.1:7101", "127.0.0.1", false),
        ("[::1]:7101", "::1", false), ("localhost:7101", "127.0.0.1", false),
    ])
    func aHostNameThatLeadsToTheMachineItselfIsNoticed(
        _ address: String,
        _ ipAddress: String,
        _ isTrap: Bool
    ) {
        #expect(LoopbackCheck.isTrap(address, boundTo: ipAddress) == isTrap)
    }
}
