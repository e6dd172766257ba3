package import BanderaClient
package import BanderaClientProtocol
package import BanderaWire
internal import Flags
internal import Synchronization

/// One run of a command, with the state that lasts as long as it does.
final class Invocation: Sendable {
    @TaskLocal static var current = Invocation(sandbox: nil)

    /// `nil` if the command has the process to itself.
    let sandbox: CommandSandbox?
    let hasOutput = Atomic(false)
    let hasWarnedOfStaleness = Atomic(false)
    let hasWarnedOfExposure = Atomic(false)
    /// Whether the output has all details, whatever the width of the terminal.
    let isWide = Atomic(false)
    let warnings = Mutex<Set<String>>([])
    let timeLimit = Mutex<(milliseconds: Int64, deadline: Moment)?>(nil)
    /// The arguments as their command has read them.
    let arguments = Mutex<[String]>([])
    /// The environment that the settings select.
    let environment = Mutex<EnvironmentID?>(nil)

    init(sandbox: CommandSandbox?) { self.sandbox = sandbox }

    var suggestions: Suggestions {
        Suggestions(
            arguments: self.arguments.withLock { $0 },
            selected: self.environment.withLock { $0 },
            variables: Files.environment
        )
    }

    /// A command to suggest, with the options that make it act in the same place as this one.
    ///
    /// - Parameter places: the environments of the answer; a file or an ID can lead to others than the selected one.
    func suggesting(_ command: String, in places: [String] = []) -> String {
        let isSelected = self.environment.withLock { places.contains($0?.description ?? "") }
        return self.suggestions.command(
            Table.printable(command),
            in: isSelected ? nil : places.first
        )
    }
}

/// Replaces the process for a command: its variables, streams, clock and connections, without a terminal.
package final class CommandSandbox: Sendable {
    let variables: [String: String]
    let input: [UInt8]
    let now: Timestamp
    let node: @Sendable (ClientMethod, [UInt8]) async -> End
    let streams = Mutex((output: "", error: ""))

    package init(
        variables: [String: String],
        input: [UInt8],
        now: Timestamp,
        node: @escaping @Sendable (ClientMethod, [UInt8]) async -> End
    ) {
        self.variables = variables
        self.input = input
        self.now = now
        self.node = node
    }

    /// The text of standard output so far.
    package var output: String { self.streams.withLock { $0.output } }
    /// The text of standard error so far.
    package var error: String { self.streams.withLock { $0.error } }

    /// Runs a command, and returns its exit status.
    package func run(_ arguments: [String]) async -> Int32 {
        await Invocation.$current.withValue(Invocation(sandbox: self)) {
            await Bandera.run(arguments).rawValue
        }
    }
}
