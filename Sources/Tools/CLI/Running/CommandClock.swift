internal import BanderaClient
internal import Synchronization

/// What `--timeout` limits.
enum TimeLimit: Sendable {
    /// The whole command.
    case command
    /// The whole command if the option is given; otherwise each request, because the work grows with the data.
    case bulk
    /// Each request, because the command follows or waits until something happens.
    case request
}

/// The time that is left for the command, over all of its connections and requests.
enum CommandClock {

    /// When the command must be over; `nil` if only its requests are limited.
    static var deadline: Moment? { Invocation.current.timeLimit.withLock { $0?.deadline } }

    /// Starts the clock, unless an earlier connection of the command has.
    static func start(_ timeout: Duration) {
        let milliseconds = timeout.wholeMilliseconds
        Invocation.current.timeLimit.withLock { $0 = $0 ?? (milliseconds, .now + milliseconds) }
    }

    /// From now on, only each request is limited.
    static func stop() { Invocation.current.timeLimit.withLock { $0 = nil } }

    /// Reads a line from a person; the whole time is available again afterwards.
    static func readAnswer() -> String? {
        let answer = readLine()
        Invocation.current.timeLimit.withLock { limit in
            limit = limit.map { ($0.milliseconds, .now + $0.milliseconds) }
        }
        return answer
    }
}
