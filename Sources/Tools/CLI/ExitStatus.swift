/// The exit status of the program.
///
/// Scripts depend on these numbers.
enum ExitStatus: Int32, Sendable {
    case success = 0
    /// The command failed; for commands that compare, there are differences.
    case failed = 1
    /// Invalid usage, or the user cancelled the command.
    case usage = 2
    /// A command that compares failed, because 1 means differences.
    case comparisonFailed = 3
    case unauthorized = 4
    /// The cluster was unavailable or did not answer in time.
    case unavailable = 5
    /// The awaited state can no longer be reached.
    case unreachable = 6
    /// The awaited state was not reached in time.
    case waitTimedOut = 7
}
