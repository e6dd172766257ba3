internal import BanderaClientProtocol
internal import Flags

/// The terms of a command's change, with the questions that the command line asks first.
@dynamicMemberLookup
struct CommandTerms: Sendable {
    var change: ChangeTerms
    /// Whether it asks before users lose a feature.
    var asksBeforeLoss = false
    /// Whether it asks no questions.
    var isUnattended = false
    /// As in `WriteRequest`.
    var choosesClientSide = false
    var writesFloats = false

    init(_ change: ChangeTerms = ChangeTerms()) { self.change = change }

    subscript<Term>(dynamicMember term: WritableKeyPath<ChangeTerms, Term>) -> Term {
        get { self.change[keyPath: term] }
        set { self.change[keyPath: term] = newValue }
    }

    /// The single write of a command.
    func write(_ command: Command) -> WriteRequest {
        var write = WriteRequest(command, on: self.change)
        (write.choosesClientSide, write.writesFloats) = (self.choosesClientSide, self.writesFloats)
        return write
    }
}
