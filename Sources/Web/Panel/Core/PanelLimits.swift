/// Every bound of the panel, in one place.
enum PanelLimits {
    /// A review repeats its form in base 64, and must fit into the body of a request.
    static let formBytesMax = 3_000_000
    /// A larger form is repeated compressed, if that brings it below `formBytesMax`.
    static let textFormBytesMax = 4_000_000
    static let formFieldsMax = 50_000

    /// A form of a visitor who has not signed in.
    static let signInFormBytesMax = 12_288
    /// The address that opens after signing in; it must fit into a cookie.
    static let returnAddressBytesMax = 2_000
    /// How long a person may take at the identity provider.
    static let signInAttemptSeconds: Int64 = 600
    static let passkeyLabelLettersMax = 60
    static let timeZoneBytesMax = 64
    /// Environments that have a column in the table of members.
    static let roleColumnsMax = 2

    /// Rows on one page of a list.
    static let rowsMax = 50
    /// The parts that the audit log shows below a change set.
    static let auditPartsMax = 20
    /// The reads for one page of the audit log; each large change set takes up to two.
    static let auditReadsMax = 10
    /// Entries of the organization menu, and suggestions of an input.
    static let choicesMax = 50
    /// Flags of a list that one change can select.
    static let bulkFlagsMax = 2_000
    /// Keys that the review of such a change lists in each group.
    static let bulkKeysShownMax = 100
    /// Tags in a row of the list of flags.
    static let rowTagsMax = 3
    /// Values whose names one request looks up.
    static let namesMax = 1_000
    /// Test users that a browser keeps, and the bytes of their cookie.
    static let testUsersMax = 5
    static let testUserBytesMax = 3_000

    /// Rows of usage, and of the history, that one figure is computed from.
    static let usageRowsMax = 1_000_000
    static let historyRowsMax = 200_000
    /// Minutes or hours that the charts of a release read; a longer release uses the next resolution.
    static let usagePeriodsMax: Int64 = 720
    /// Rows of a breakdown of usage, on the page and in its file.
    static let usageGroupsMax = 20
    static let usageDownloadGroupsMax = 20_000
    /// Latest changes, marks in a chart, and nodes that the health names.
    static let highlightsMax = 5
    /// Entries of one kind that the overview lists as needing attention.
    static let attentionPerKindMax = 3
    /// Rows of the printed report's table, and lines of its lists.
    static let reportFeaturesMax = 4
    static let reportLinesMax = 3

    /// Objects, and elements of each list, that a difference shows.
    static let differencesMax = 50
    /// Flags that the report of an import names.
    static let importLinesMax = 1_000
    /// Parts of a proposed or scheduled change set that a page applies to show its differences.
    static let previewPartsMax = 200
    /// Characters of one value in a difference.
    static let differenceLettersMax = 600

    /// Plans that the feature matrix shows side by side.
    static let planColumnsMax = 6
    /// Flags that the list of companies evaluates for each row.
    static let companyFlagsMax = 500
    /// Bytes of the attributes in a download of companies.
    static let companyExportBytesMax = 64 << 20
    /// Errors, and changes, that the preview of an import lists.
    static let importPreviewRowsMax = 10
    /// Rows of an export of the audit log, and bytes of their recorded values.
    static let auditExportRowsMax = 20_000
    static let auditExportBytesMax = 8 << 20
    /// Days of counted calls that the audit log shows by default, and answers that it reads.
    static let auditCallDays: Int64 = 7
    static let auditCallAnswersMax = 20

    /// Independent writes of one change that wait for the cluster at the same time.
    static let concurrentWritesMax = 64
    /// How often a write is repeated that the cluster cannot take yet.
    static let writeAttemptsMax = 100

    /// After an update, a live page rests this many times as long as the update took.
    static let liveRestFactor = 2
    /// The entries that a difference shows as added to a list, and as removed.
    static let changedEntriesMax = 200
    /// The members of a segment that its editor lists.
    static let editedMembersMax = 5_000
    /// How long a browser keeps the key of an authenticator app that is being set up.
    static let enrollmentSeconds: Int64 = 3_600
}
