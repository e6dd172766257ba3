import ArgumentParser
import Testing

@testable import CLI

@Suite struct RepeatedOptionsTests {
    @Test func noOptionOfAnyCommandIsDroppedSilently() throws {
        var (open, count) = ([try CommandDescription.program()], 0)
        while let command = open.popLast() {
            open += command.children
            for option in command.parameters where option.kind == "option" {
                let (first, last) = try (
                    #require(option.spellings.first), #require(option.spellings.last)
                )
                let different = RepeatedOptions.find(in: [first, "a", "\(last)=b"], of: command)
                #expect(
                    different == (option.isRepeating ? [] : [option.longName]),
                    "\(command.commandName)"
                )
                #expect(RepeatedOptions.find(in: [first, "a", last, "a"], of: command).isEmpty)
                #expect(
                    option.isRepeating
                        || option.spellings.allSatisfy { RepeatedOptions.mayRepeat([first, $0]) },
                    "\(first)"
                )
                count += 1
            }
        }
        #expect(count > 1_000)
    }

    @Test func optionsThatOnlyShareAnInitialNeedNoDeclaration() {
        #expect(!RepeatedOptions.mayRepeat(["--ca", "a", "--certificate=b", "--cluster", "c"]))
        #expect(RepeatedOptions.mayRepeat(["--ca=a", "--ca=b"]))
        #expect(RepeatedOptions.mayRepeat(["--output=json", "-o", "table"]))
    }

    @Test func onlyATerminalRefuses() throws {
        func check(_ line: String, isInteractive: Bool) throws -> [String] {
            let arguments = line.split(separator: " ").map(String.init)
            return try RepeatedOptions.check(
                arguments,
                of: ExperimentStartCommand.self,
                isInteractive: isInteractive
            )
        }
        #expect(throws: CommandFailure.self) {
            try check("k --goal a --goal b", isInteractive: true)
        }
        #expect(
            try check("k --goal a --goal b", isInteractive: false).first?.hasPrefix("--goal")
                == true
        )
        #expect(try check("k -o json --output table", isInteractive: true).count == 1)
        #expect(try check("--goal a -- --goal b", isInteractive: true).isEmpty)
    }

    @Test func anEmergencyIsNotRefused() throws {
        let arguments = ["k", "--yes", "--wait", "2s", "--wait", "5s"]
        let command = FlagEmergencyRollbackCommand.self
        #expect(try command.parse(arguments).yes)
        #expect(try RepeatedOptions.check(arguments, of: command, isInteractive: true).count == 1)
    }

    @Test func aFlagAndItsInverseConflict() throws {
        let command = try CommandDescription.of(FlagUpdateCommand.self)
        #expect(
            RepeatedOptions.find(in: ["--client-side", "--no-client-side"], of: command) == [
                "--client-side"
            ]
        )
        #expect(RepeatedOptions.mayRepeat(["--client-side", "--no-client-side"]))
        #expect(RepeatedOptions.find(in: ["--dry-run", "--dry-run"], of: command).isEmpty)
    }
}
