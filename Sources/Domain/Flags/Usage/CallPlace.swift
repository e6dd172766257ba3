/// What calls are counted by, and their order: hour, reads before refused calls, method, and actor.
package struct CallPlace: Hashable, Comparable, Sendable {
    /// When the hour began.
    package let start: Timestamp
    /// Whether the calls were refused.
    package let isDenied: Bool
    package let method: String
    /// As in the history: see ``Principal``.
    package let actor: String

    package init(start: Timestamp, isDenied: Bool, method: String, actor: String) {
        self.start = start
        self.isDenied = isDenied
        self.method = method
        self.actor = actor
    }

    /// Reads ``text``; `nil` for any other text.
    package init?(_ text: String) {
        // Only the last part can have spaces.
        let parts = text.split(separator: " ", maxSplits: 3, omittingEmptySubsequences: false)
        guard parts.count == 4, let start = Int64(parts[0]), ["0", "1"].contains(parts[1]) else {
            return nil
        }
        self.init(
            start: Timestamp(milliseconds: start),
            isDenied: parts[1] == "1",
            method: String(parts[2]),
            actor: String(parts[3])
        )
    }

    /// By which the next portion of a list is asked for.
    package var text: String {
        "\(self.start.milliseconds) \(self.isDenied ? 1 : 0) \(self.method) \(self.actor)"
    }

    package static func < (lhs: CallPlace, rhs: CallPlace) -> Bool {
        if lhs.start != rhs.start { return lhs.start < rhs.start }
        if lhs.isDenied != rhs.isDenied { return rhs.isDenied }
        return (lhs.method, lhs.actor) < (rhs.method, rhs.actor)
    }
}
