package import Flags

/// Why a release did not do what it was told.
///
/// Two errors are equal when their codes are; the message is for people.
package struct ReleasesError: Error, Hashable, Sendable, CustomStringConvertible {
    /// The kind of mistake.
    package enum Code: String, Hashable, Sendable, CaseIterable {
        /// What it was told does not fit the state that it is in.
        case wrongState
        /// It is not at the step that the caller saw.
        case wrongStep
        /// Nobody approves, or skips the approvals of, what they started themselves.
        case ownApproval
        /// The step has the caller's approval, or all that it needs.
        case approvedAlready
        /// The step lacks more approvals than one person stands for.
        case approvalsMissing
        /// The step still waits for something.
        case notDue
    }

    /// The kind of mistake.
    package let code: Code
    /// The problem and its remedy.
    package let phrase: Phrase

    /// The English text.
    package var message: String { self.phrase.english }

    /// Creates an error.
    package init(_ code: Code, _ phrase: Phrase) {
        self.code = code
        self.phrase = phrase
    }

    /// Creates an error in English only.
    package init(_ code: Code, _ message: String) { self.init(code, Phrase.untranslated(message)) }

    /// The message.
    package var description: String { self.message }

    /// Compares codes only.
    package static func == (lhs: ReleasesError, rhs: ReleasesError) -> Bool {
        lhs.code == rhs.code
    }

    /// Hashes the code only.
    package func hash(into hasher: inout Hasher) { hasher.combine(self.code) }
}
