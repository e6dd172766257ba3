internal import BanderaWire
package import Declarative
internal import Service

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

    /// The conflict of a file with the state, or its errors; `nil` for other failures.
    package var fileFailure: FileFailure? {
        guard let detail, [.fileConflict, .invalidFile].contains(detail.reason) else { return nil }
        let next = detail.metadata.first { $0.key == Self.nextKey }?.value ?? ""
        let what = String(self.message.dropLast(Self.line(ofAdvice: next).count))
        return detail.reason == .fileConflict
            ? .conflict(what, next: next) : .invalid(what, next: next)
    }

    /// Whether files or their response exceed a limit of the node that the command line does not have.
    ///
    /// The limits of the transport are the only ones without a reason.
    package var exceedsNodeLimits: Bool {
        self.cause == .longHistory
            || self.code == .resourceExhausted
                && (self.detail?.reason ?? .unspecified) == .unspecified
    }

    private static func line(ofAdvice next: String) -> String {
        next.isEmpty ? "" : "\nnext: \(next)"
    }
}
