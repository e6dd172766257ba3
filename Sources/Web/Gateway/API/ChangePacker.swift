internal import BanderaClientProtocol
internal import BanderaWire
internal import Flags
internal import Service

/// Writes what came of a change, as the command line does.
struct ChangePacker: AnswerPacker {
    private let command: Command
    private let terms: ChangeTerms
    /// As in `APICall`.
    private let secret: String?
    private let creation: (revision: Revision, command: Command)?

    init(_ command: Command, on terms: ChangeTerms, of call: APICall) {
        self.command = command
        self.terms = terms
        (self.secret, self.creation) = (call.secret, call.creation)
    }

    func pack(_ message: some WireMessage) -> PackedAnswer {
        guard let response = message as? WriteResponse else {
            preconditionFailure("a change was answered with \(type(of: message))")
        }
        let creation = self.creation.flatMap { $0.revision == response.revision ? $0 : nil }
        var answer = WriteAnswer(
            creation?.command ?? self.command,
            isDryRun: self.terms.isDryRun,
            isProposal: self.terms.isProposal,
            response
        )

        // A repeated request has made a secret of its own, which no token has.
        let isSecretLost = self.secret != nil && response.isReplayed
        if isSecretLost { answer.warnings.append(Phrase.secretNotKept.english) }
        var json = JSONWriter()
        json.beginObject()
        answer.writeContents(to: &json)
        if let secret, !self.terms.isDryRun, !isSecretLost { json.member("secret", secret) }
        json.endObject()
        var packed = PackedAnswer(body: json.bytes)
        if !self.terms.isDryRun { packed.tag = "\(response.revision)" }
        return packed
    }
}
