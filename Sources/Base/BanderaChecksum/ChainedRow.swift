/// A row of history with the hashes that chain it, as it is recorded and exported.
package struct ChainedRow: Hashable, Sendable {
    /// The row's fields.
    package var link: HistoryLink
    /// The hash of the organization's row before, in hexadecimal; 64 zeros for its first.
    package var previousHash: String
    /// The row's own hash, in hexadecimal.
    package var hash: String
    /// Whether a name was taken out of the texts: the hash is of what they were.
    package var isErased: Bool

    /// Gathers a row.
    package init(
        link: HistoryLink,
        previousHash: String,
        hash: String,
        isErased: Bool = false
    ) {
        self.isErased = isErased
        self.link = link
        self.previousHash = previousHash
        self.hash = hash
    }
}
