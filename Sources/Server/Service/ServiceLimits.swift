/// How much is in one answer; the caller asks for the rest.
package enum ServiceLimits {
    /// Calls that wait for one resource, such as the record store: in total, and of one organization.
    package static let waitingCallsMax = 256
    package static let waitingCallsPerOrganizationMax = 16
    /// Lists of one organization that wait or are computed: each takes some milliseconds.
    static let computationsPerOrganizationMax = 64
    /// Calls that wait for releases, for each client thread: in total, and of one organization.
    static let waitersMax = 2_000
    static let waitersPerOrganizationMax = 200
    /// How often such a call checks its release.
    static let waiterInterval = Duration.milliseconds(250)
    /// The pause that a call beyond such a limit is asked to make.
    package static let overloadRetryMilliseconds: UInt32 = 500
    /// The edits of a flag that are searched for the last one that changed its value.
    static let staleEditsMax = 100
    /// The time after a flag's change in which a server's events may still be about the flag as it was.
    static let underWayMilliseconds: Int64 = 30_000
    /// The longest time that one call waits for a release.
    static let waitMillisecondsMax: Int64 = 86_400_000
    /// The length of an idempotency key.
    static let idempotencyKeyBytesMax = 255
    /// The lists of an answer that is kept for an idempotency key; in base64, all must fit a note of the log.
    static let keptAnswerBytesMax = 24 << 10
    /// The smallest clock difference in milliseconds that a health check warns about.
    static let clockDifferenceMin: Int64 = 3_000
    /// How many days before its end a node's certificate is first warned about.
    package static let certificateNoticeDays: Int64 = 30
    /// Bytes of a list.
    package static let pageBytesMax = 4 << 20
    /// The words and bytes of a search, and its suggestions.
    static let searchWordsMax = 16
    static let searchBytesMax = 512
    static let suggestionsMax = 8
    /// Unknown values of one kind for which a similar name is sought, and the names that are compared.
    static let guessesMax = 10
    static let guessCandidatesMax = 2_000
    static let companiesPerAnswerMax = 2_000
    /// Flags whose metrics are in one answer: each takes some microseconds to add up.
    static let metricsPerAnswerMax = 500
    /// Rows of usage that one answer adds up: five years of a full page with two variations.
    static let metricsRowsMax = 2_000_000
    /// Flags that are evaluated for one call on the loop that serves it.
    static let evaluationsAtOnceMax = 200
    /// New sessions and links of one actor, on one node, in one window.
    package static let signInsPerWindowMax = 400
    package static let signInWindowMilliseconds: Int64 = 10_000
    static let historyRowsMax = 1_000
    /// The changed objects that the answer to a change set lists, unless the request says another number.
    package static let listedChanges = 100
    /// The size of a request, and of an answer, that is sent in pieces.
    static let transferBytesMax = 64 << 20
    /// The bytes of such transfers that a node keeps for one organization, and for all.
    static let transferBytesPerOrganizationMax = 128 << 20
    static let transferBytesInAllMax = 512 << 20
    /// The time for which a node keeps a transfer after its last piece.
    static let transferMilliseconds: Int64 = 30_000
    /// The environments in the files of one request.
    static let fileEnvironmentsMax = 100
    /// The warnings about such files.
    static let fileWarningsMax = 3_000
    /// The rows of history that are searched for changes after their export.
    static let fileHistoryRowsMax = 50_000
    /// The warnings of one plan.
    static let planWarningsMax = 200
    /// A node that has applied this many entries less than it should is reported as lagging: more
    /// than a busy cluster commits between two reports.
    static let laggingEntriesMin: UInt64 = 50_000

    /// How many rows of history an answer has at most, as the caller asked or as the node allows.
    static func rows(_ limit: UInt32) -> Int {
        Self.count(limit, most: Self.historyRowsMax)
    }
    /// How many elements a page has for the `limit` of a request, in which 0 asks for the most.
    static func count(_ limit: UInt32, most: Int = .max) -> Int {
        limit == 0 ? most : min(Int(limit), most)
    }
    /// Flags that a list takes from the store at once.
    static let flagsPerBatch = 128
    /// Events that wait on a node for a log entry: so many of servers, and as many of `client_sdk` tokens.
    package static let eventsPendingMax = 400_000
    /// How much earlier than the node's clock a served evaluation is dated: the outcomes of its
    /// request may carry the request's start, or the time of a slower clock.
    static let servedLeadMilliseconds: Int64 = 2_000
    /// Events in one log entry, unless one report has more.
    static let eventsPerEntry = 4_096
    /// Tallies that one log entry writes: 320 KiB.
    static let marksPerEntryMax = 20_480
    /// The room that rows of usage leave in a log entry.
    static let observationAndMarkBytesMax = 704 << 10
    /// Refusals in a row after which a log entry overwrites the tallies of other nodes.
    static let eventConflictsMax = 3
    /// The events that one report may say that its SDK had no room for.
    static let reportDroppedMax: UInt64 = 1_000_000_000
    /// Bytes, rows and targeting keys of an SDK's report in JSON.
    static let reportBytesMax = 1 << 20
    static let reportRowsMax = 10_000
    static let reportKeysMax = 50_000
    /// Bytes of its id, and of its other strings.
    static let reportIDBytesMax = 128
    static let reportStringBytesMax = 1_024
    /// Phases in it that are not the current ones of their flags; each must be compiled.
    static let reportOtherPhasesMax = 256
    /// How often a node repeats which older clients it has, and how long the others believe that.
    static let levelsRepeatMilliseconds: UInt64 = 2_000
    static let levelsExpiryMilliseconds: UInt64 = 8_000
    /// The time within which the same changes with the same duration are a repeated request.
    static let repeatedScheduleMillisecondsMax: Int64 = 300_000

    /// Plans that an import of companies creates.
    static let importPlansMax = 20
}
