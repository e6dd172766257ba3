internal import Flags

/// The stored message of an alert. It is English and part of the digest, so it must not change.
extension Alert {
    private static let reasonSeparator = ": "

    /// The start of the reason for an emergency rollback, which the alert has only in its message.
    package var rollbackReason: String {
        guard self.kind == .emergencyRollback else { return "" }
        return self.message.split(separator: Self.reasonSeparator, maxSplits: 1).dropFirst()
            .joined()
    }

    static func message(
        rollingBack key: FlagKey,
        in environment: EnvironmentID,
        _ stamp: CommandStamp
    ) -> String {
        // The whole reason is in the history.
        let reason = String(stamp.reason.unicodeScalars.prefix(100))
        return "\(stamp.actor) rolled back flag \(key) in \(environment)"
            + (reason.isEmpty ? "" : Self.reasonSeparator + reason)
    }

    static func message(
        restoring key: FlagKey,
        in environment: EnvironmentID,
        to revision: Revision,
        _ stamp: CommandStamp
    ) -> String {
        "\(stamp.actor) made flag \(key) in \(environment) what it was at revision \(revision)"
    }

    static func message(
        endingReleaseAt step: Phrase,
        by row: HistoryRow,
        _ stamp: CommandStamp
    ) -> String {
        "the release of flag \(row.after.key) ended at step \(step), because "
            + "\(stamp.actor) changed the flag (\(row.action.rawValue))"
    }
}
