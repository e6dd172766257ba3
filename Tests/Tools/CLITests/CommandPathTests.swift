import ArgumentParser
import Testing

@testable import CLI

/// A command parses its arguments without the tree of all commands.
struct CommandPathTests {
    private static func all(from path: CommandPath = CommandPath()) -> [CommandPath] {
        [path] + path.children.flatMap { self.all(from: $0) }
    }

    /// The parser derives a missing name by reflection, which searches all conformances of the program.
    @Test func everyCommandStatesItsName() {
        let unnamed = Self.all().filter { $0.command.configuration.commandName == nil }
        #expect(unnamed.map(\.text) == [])
    }

    @Test func groupsHaveNoOptions() {
        for path in Self.all() where path.isGroup {
            let count = Mirror(reflecting: path.command.init()).children.count
            #expect(count == 0, "\(path.text)")
        }
    }

    @Test func aCommandReceivesItsArguments() async throws {
        let parsed = try await Bandera.read(["flag", "get", "checkout", "--region", "MX"])
        let command = try #require(parsed as? FlagGetCommand)
        #expect(command.connection.region == "MX")
    }

    @Test(arguments: ["--help", "--bogus"])
    func helpAndErrorsNameTheWholePath(option: String) async {
        do {
            var command = try await Bandera.read(["flag", "get", "checkout", option])
            try command.run()
            Issue.record("\(option) printed nothing")
        } catch {
            #expect(Bandera.fullMessage(for: error).contains(": bandera flag get "))
        }
    }
}
