import BanderaClient
import Testing

@Suite struct ConnectionTroubleTests {
    private let known = ["a:1", "b:1"]
    private let down = BanderaError(.unavailable, "connection refused")
    private let no = BanderaError(.unauthorized, "unknown CA")

    @Test func aRefusalIsToldOnceAndIsFinalWhenEverybodyWasTried() {
        var trouble = ConnectionTrouble()
        #expect(trouble.failed("a:1", self.no, known: self.known)?.message == "a:1: unknown CA")
        #expect(trouble.verdict(known: self.known) == nil, "another node may accept us")
        #expect(trouble.failed("b:1", self.no, known: self.known) == nil, "the same cause")
        #expect(trouble.verdict(known: self.known) == self.no)
        trouble.ended()
        #expect(trouble.verdict(known: self.known) == nil)
        #expect(trouble.failed("b:1", self.no, known: self.known) != nil, "it is news again")
    }

    @Test func unreachableNodesAreToldTogetherAndMayComeBack() {
        var trouble = ConnectionTrouble()
        #expect(trouble.failed("a:1", self.down, known: self.known) == nil)
        let news = trouble.failed("b:1", self.down, known: self.known)
        #expect(news?.code == .unavailable)
        #expect(news?.message.contains("a:1: connection refused; b:1: connection") == true)
        #expect(trouble.failed("a:1", self.down, known: self.known) == nil)
        #expect(trouble.verdict(known: self.known) == nil)
    }

    @Test func oneRefusalAmongUnreachableNodesIsTheVerdict() {
        var trouble = ConnectionTrouble()
        _ = trouble.failed("a:1", self.no, known: self.known)
        _ = trouble.failed("b:1", self.down, known: self.known)
        #expect(trouble.verdict(known: self.known) == self.no)
    }
}
