/// The limits of plans, files, suggestions and waiting calls.
enum ChangeLimits {
    /// Calls that wait for releases, for each client thread: in total, and of one organization.
    static let waitersMax = 2_000
    static let waitersPerOrganizationMax = 200
    /// How often such a call checks its release.
    static let waiterInterval = Duration.milliseconds(250)
    /// The longest time that one call waits for a release.
    static let waitMillisecondsMax: Int64 = 86_400_000
    static let suggestionsMax = 8
    /// Unknown values of one kind for which a similar name is sought, and the names that are compared.
    static let guessesMax = 10
    static let guessCandidatesMax = 2_000
    /// The environments in the files of one request.
    static let fileEnvironmentsMax = 100
    /// The warnings about such files.
    static let fileWarningsMax = 3_000
    /// The rows of history that are searched for changes after their export.
    static let fileHistoryRowsMax = 50_000
    /// The latest changes of one object that are searched for a rollback or an undo.
    static let objectHistoryRowsMax = 1_000
    /// The name of the source of files.
    static let sourceNameBytesMax = 100
    /// The warnings of one plan.
    static let planWarningsMax = 200
    /// The time within which the same changes with the same duration are a repeated request.
    static let repeatedScheduleMillisecondsMax: Int64 = 300_000
    /// Plans that an import of companies creates.
    static let importPlansMax = 20
    /// The earlier schedules of a plan that get a warning each; more share one.
    static let earlierSetsNamedMax = 3
}
