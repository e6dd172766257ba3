import ArgumentParser
import Flags
import Testing

@testable import CLI

@Suite struct FlagSearchTests {
    private static let now = Timestamp(milliseconds: 1_800_000_000_000)

    private func finds(_ flag: Flags.Flag, _ arguments: String...) throws -> Bool {
        try FlagSearchOptions.parse(arguments).filter(at: Self.now).admits(flag)
    }

    private func flag(_ change: (inout Flags.Flag) -> Void) -> Flags.Flag {
        var flag = makeFlag()
        flag.status = .active
        change(&flag)
        return flag
    }

    @Test func anActiveFlagMayNotHaveStartedOrBeOver() throws {
        let later = Self.now.advanced(by: 1)
        #expect(try self.finds(self.flag { _ in }, "--status", "active"))
        #expect(try self.finds(self.flag { $0.start = Self.now }, "--status", "active"))
        let waiting = self.flag { $0.start = later }
        #expect(try self.finds(waiting, "--status", "not-started"))
        #expect(try !self.finds(waiting, "--status", "active"))
        #expect(FlagRendering.status(waiting, at: Self.now) == "active, not started")
        let over = self.flag { $0.end = Self.now }
        #expect(try self.finds(over, "--status", "ended"))
        #expect(FlagRendering.status(over, at: Self.now) == "active, ended")
        #expect(throws: CommandFailure.self) { try self.finds(over, "--status", "open") }
    }

    @Test func flagsAreFoundByTagOwnerAndText() throws {
        let flag = self.flag {
            $0.name = "Búsqueda nueva"
            $0.labels.tags = ["checkout", "web"]
            $0.labels.owner = "ana@acme.example"
        }
        #expect(try self.finds(flag, "--tag", "web", "--tag", "checkout"))
        #expect(try !self.finds(flag, "--tag", "web", "--tag", "app"))
        #expect(try self.finds(flag, "--owner", "Ana@acme.example", "--search", "BÚSQ"))
        #expect(try !self.finds(flag, "--search", "pagos"))
        #expect(try !self.finds(flag, "--search", "ana@acme"))
    }
}
