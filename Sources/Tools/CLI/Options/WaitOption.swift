internal import ArgumentParser

/// The option of rollbacks, which clients receive before all other changes.
struct WaitOption: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "How long to wait until all connected clients have received the change, such as 5s.",
            valueName: "duration"
        )
    )
    var wait: String?

    /// How long to wait; `nil` ends the command when the change is made.
    var limit: Duration? {
        get throws(CommandFailure) {
            try self.wait.map { text throws(CommandFailure) in
                try DurationText.checked(text, from: "--wait")
            }
        }
    }
}
