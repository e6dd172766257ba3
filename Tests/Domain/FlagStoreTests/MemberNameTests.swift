import FlagStore
import Flags
import Testing

/// The spellings of a member's name, before and from format level 4.
@Suite struct MemberNameTests {
    private func put(_ name: String) -> Command {
        .putMember(TeamMember(organization: "acme", name: name, role: .viewer))
    }

    @Test func releasedLevelsKeepTwinsAndALaterRemovalTakesBoth() {
        var log = Log.prepared()
        #expect(log.apply(self.put("a+b@x.example")).refusal == .invalid)
        for name in ["Dana", "dana", "DANA"] { log.apply(self.put(name)) }
        log.apply(.removeMember("acme", "DANA"))
        #expect(log.store.members(of: "acme").map(\.name) == ["Dana", "dana"])
        for raise in Command.formatRaises { log.apply(raise) }
        log.apply(.removeMember("acme", "dana"))
        #expect(log.store.members(of: "acme").isEmpty)
    }

    @Test(arguments: [
        "a+b", "+a@x.example", "'a@x.example", "a@x+y.example", "a+/b@x.example",
        String(repeating: "a+", count: 64) + "@x",
    ])
    func signsBelongInsideTheLocalPartOfAnAddress(name: String) {
        var log = Log.prepared(isCurrent: true)
        #expect(log.apply(self.put(name)).refusal == .invalid)
    }
}
