internal import BanderaClientProtocol
internal import Flags

extension AuditRow {
    /// The row as a line of an error message.
    package var line: String {
        let changes = (try? Difference(self))?.sentence ?? ""
        var text =
            "  revision \(self.revision), \(self.time.rfc3339), \(Principal(self.actor).words), \(self.action)"
        if !changes.isEmpty { text += ": \(changes)" }
        if !self.reason.isEmpty { text += " (\(self.reason))" }
        return FileTexts.printable(text)
    }
}

extension Difference {
    /// The changed values in one line.
    package var sentence: String {
        self.entries.filter { !$0.path.isEmpty }.map { "\($0.path) \($0.transition)" }.joined(
            separator: "; "
        )
    }
}

extension DocumentDiff.Entry {
    /// The values before and after, such as `10 -> 50`.
    package var transition: String {
        [self.before, self.after].map { FileTexts.printable(json: $0) }.joined(separator: " -> ")
    }
}
