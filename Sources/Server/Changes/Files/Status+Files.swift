internal import BanderaWire
package import Declarative

extension Status {
    /// The detail with the advice that ends the message.
    private static let nextKey = "next"

    /// Runs a step of the module `Declarative`, and words its failure.
    static func declaring<Found>(_ step: () throws(FileFailure) -> Found) throws(Status) -> Found {
        do {
            return try step()
        } catch {
            throw Status(error)
        }
    }

    /// The status of a failure; a long list is cut, and the advice stays.
    private init(_ failure: FileFailure) {
        let advice = Self.line(ofAdvice: failure.next)
        let start = failure.what.utf8.prefix(
            max(0, WireLimits.statusMessageBytesMax - advice.utf8.count - 8)
        )
        let what =
            String(decoding: start, as: UTF8.self)
            + (start.count < failure.what.utf8.count ? "…" : "")
        self.init(
            code: failure.isConflict ? .failedPrecondition : .invalidArgument,
            message: what + advice,
            detail: ErrorDetail(
                reason: failure.isConflict ? .fileConflict : .invalidFile,
                metadata: [MetadataField(key: Self.nextKey, value: failure.next)]
            )
        )
    }

    /// The conflict of a file with the state; `nil` for other failures.
    package var fileConflict: FileFailure? {
        guard self.detail?.reason == .fileConflict else { return nil }
        let next = self.detail?.metadata.first { $0.key == Self.nextKey }?.value ?? ""
        return .conflict(String(self.message.dropLast(Self.line(ofAdvice: next).count)), next: next)
    }

    private static func line(ofAdvice next: String) -> String {
        next.isEmpty ? "" : "\nnext: \(next)"
    }
}
