/// Every bound of the panel, in one place.
enum PanelLimits {
    /// A review repeats its form in base 64, and must fit into the body of a request.
    static let formBytesMax = 3_000_000
    static let formFieldsMax = 50_000

    /// Rows on one page of a list.
    static let rowsMax = 50
    /// Entries of the organization menu, and suggestions of an input.
    static let choicesMax = 50
    /// Words of a search.
    static let searchWordsMax = 16

    /// Objects, and elements of each list, that a difference shows.
    static let differencesMax = 50
    /// Characters of one value in a difference.
    static let differenceLettersMax = 600

    /// Independent writes of one change that wait for the cluster at the same time.
    static let concurrentWritesMax = 64
    /// How often a write is repeated that the cluster cannot take yet.
    static let writeAttemptsMax = 100

    /// After an update, a live page rests this many times as long as the update took.
    static let liveRestFactor = 3
}
