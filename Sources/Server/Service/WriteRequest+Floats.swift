internal import BanderaClientProtocol
internal import FlagStore
internal import Flags

/// Variations that were written as floats stay floats, or the answer warns that they do not.
extension WriteRequest {
    /// The command with the number type that its variations imply; `nil` if it needs none.
    func commandDeclaringFloats(in store: FlagStore) -> Command? {
        self.writesFloats ? store.declaringFloats(self.command) : nil
    }

    /// The warning that clients receive the floats of this write as integers.
    func floatWarnings(in store: FlagStore) -> [Phrase] {
        guard self.writesFloats else { return [] }
        return store.lostFloatsWarning(about: self.command).map { [$0] } ?? []
    }
}
