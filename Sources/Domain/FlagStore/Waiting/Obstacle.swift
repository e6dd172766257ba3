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

    init(_ subject: Subject, _ mandate: Mandate, _ refusal: Phrase) {
        self.subject = subject
        self.mandate = mandate
        self.refusal = refusal
    }

    /// The actor in whose name it would run.
    package var author: String { self.mandate.author.actor }

    /// The cause, without details unless the reader may read all its environments.
    package func cause(for reader: Authority) -> Phrase {
        self.mandate.places.allSatisfy { reader.permits(.readFlags, in: $0) }
            ? self.refusal : .noLongerPossible
    }
}
