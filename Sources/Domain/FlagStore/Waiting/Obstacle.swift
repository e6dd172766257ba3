package import Flags

/// A proposal, a schedule or a release that will not go on as things stand.
///
/// It is derived from the state and never stored, so it ends with its cause.
package struct Obstacle: Sendable {
    /// The kind of change that waits.
    package enum Subject: Hashable, Sendable {
        case proposal
        case schedule(Timestamp)
        case release(FlagKey)
    }

    package let subject: Subject
    private let mandate: Mandate
    private let refusal: Phrase
    private let set: StoredChangeSet?

    init(_ subject: Subject, _ mandate: Mandate, _ refusal: Phrase, to set: StoredChangeSet? = nil)
    {
        self.subject = subject
        self.mandate = mandate
        self.refusal = refusal
        self.set = set
    }

    /// The actor in whose name it would run.
    package var author: String { self.mandate.author.actor }

    /// The cause, without details unless the reader may read all that it changes.
    package func cause(for reader: Authority) -> Phrase {
        self.set.map(reader.mayRead) ?? reader.permits(.readFlags, in: self.mandate.places[0])
            ? self.refusal : .noLongerPossible
    }
}
