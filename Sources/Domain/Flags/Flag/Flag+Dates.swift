extension Flag {
    /// Whether its start date has not come.
    package func isEarly(at now: Timestamp) -> Bool { self.start.map { now < $0 } ?? false }

    /// Whether its end date has come.
    package func hasEnded(at now: Timestamp) -> Bool { self.end.map { $0 <= now } ?? false }
}
