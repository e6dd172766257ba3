package import Flags
internal import SQLite

/// Why the ledger could not be opened, written or read, and what to do about it.
///
/// Two errors are equal when their codes are.
package struct LedgerError: Error, Hashable, Sendable, CustomStringConvertible {
    /// What went wrong.
    package enum Code: Hashable, Sendable {
        /// The file belongs to another node or cluster, or is no ledger.
        case foreign
        /// A later version of the program wrote the file.
        case newerSchema
        /// The file is damaged.
        case corrupted
        /// There is no room. Nothing was recorded or added; the same can be tried again.
        case diskFull
        /// The disk failed to read, write or sync. What it holds is unknown: stop the node.
        case diskFailed
        /// Another process holds the file.
        case busy
        /// The file or its folder cannot be opened.
        case unavailable
        /// A batch or a piece of a copy came that does not follow what is there.
        case outOfOrder
        /// A received copy is not what was promised, or no sound ledger.
        case badCopy
        /// Whoever asked for a copy gave it up.
        case cancelled
        /// A copy was given up, because the write-ahead log grew too long meanwhile.
        case logTooLong
        /// What is asked for lies too many changes back.
        case tooFarBack
        /// The answer needs rows of history that were pruned.
        case pruned
        /// The revision was lost in a recovery or restore.
        case lost
        /// Anything else that SQLite reports.
        case failed
    }

    /// What went wrong.
    package let code: Code
    /// The failure, its file and its remedy.
    package let phrase: Phrase

    /// The English text.
    package var message: String { self.phrase.english }

    /// Words an error.
    package init(_ code: Code, _ phrase: Phrase) {
        self.code = code
        self.phrase = phrase
    }

    /// Creates an error in English only.
    package init(_ code: Code, _ message: String) { self.init(code, Phrase.untranslated(message)) }

    /// Words an error of the file at `path`.
    init(_ error: any Error, path: String) {
        if let error = error as? LedgerError {
            self = error
            return
        }
        guard let database = error as? DatabaseError else {
            // Everything else is a row that does not read as what it should be.
            self.init(.corrupted, "\(path): \(error). \(Self.wayOut)")
            return
        }
        let detail = database.message
        switch database.kind {
        case .full:
            self.init(
                .diskFull,
                "\(path): no space left for the ledger (\(detail)). The node keeps unrecorded "
                    + "changes in memory and retries. Free some disk space"
            )
        case .corrupt:
            self.init(.corrupted, "\(path) is damaged (\(detail)). \(Self.wayOut)")
        case .busy:
            self.init(.busy, "\(path) is in use by another process (\(detail))")
        case .unavailable:
            self.init(.unavailable, "\(path) cannot be opened for writing (\(detail))")
        case .inputOutput:
            self.init(
                .diskFailed,
                "\(path): the disk failed (\(detail), SQLite code \(database.code), system error "
                    + "\(database.systemError)). Check the disk, then start the node again"
            )
        case .tooBig, .outOfMemory, .other:
            self.init(.failed, "\(path): \(detail)")
        }
    }

    private static let wayOut =
        "Move the file away together with the node's log, and let the node join the cluster again "
        + "with an empty folder"

    /// The message.
    package var description: String { self.message }

    /// Compares codes only.
    package static func == (lhs: LedgerError, rhs: LedgerError) -> Bool { lhs.code == rhs.code }

    /// Hashes the code only.
    package func hash(into hasher: inout Hasher) { hasher.combine(self.code) }
}
