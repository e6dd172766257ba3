extension Command {
    /// Checks that the reason for a command is within the size limit and safe to display.
    public static func checkReason(_ reason: String) throws(FlagsError) {
        try TextRules.checkText(
            reason,
            .theReason,
            bytesMax: FlagsLimits.reasonBytesMax,
            allowsLines: true
        )
    }
}
