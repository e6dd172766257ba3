internal import BanderaClientProtocol
package import Flags

/// How far a client has read a stream: what `Last-Event-ID` names.
///
/// After a cluster was restored, the same revision can be another state, so that the epoch belongs to it.
package struct EventPlace: Hashable, Sendable {
    package let revision: Revision
    package let epoch: UInt64

    package init(revision: Revision, epoch: UInt64) {
        self.revision = revision
        self.epoch = epoch
    }

    /// Reads the text; `nil` if it is none.
    package init?(_ text: String) {
        let parts = text.split(separator: "-", omittingEmptySubsequences: false)
        guard let revision = UInt64(parts[0]), parts.count <= 2,
            let epoch = parts.count == 2 ? UInt64(parts[1], radix: 16) : 0
        else { return nil }
        self.init(revision: Revision(revision), epoch: epoch)
    }

    package var text: String {
        self.epoch == 0 ? "\(self.revision)" : "\(self.revision)-\(String(self.epoch, radix: 16))"
    }
}
