internal import Flags

extension WriteRequest {
    /// The format level from which on nodes know all of it: see `Command.format`.
    package var format: UInt32 {
        self.isProposal ? max(self.command.format, FormatLevel.epochs) : self.command.format
    }
}
