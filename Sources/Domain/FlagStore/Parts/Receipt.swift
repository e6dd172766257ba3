package import Flags

/// The record of a write that was made with an idempotency key.
package struct Receipt: Hashable, Sendable {
    /// The kind of the resources that hold receipts.
    static let kind = "receipt"

    /// The node's note of the request and its answer, which the state machine does not interpret.
    package let note: String
    /// The revision with which the write was answered.
    package let result: Revision
    /// The change set that the write submitted, as it was then and without its lists.
    package let changeSet: ChangeSet?
    let time: Timestamp
}

extension Receipt {
    /// Reads a resource; `nil` if it is no receipt.
    init?(_ resource: Resource) {
        guard resource.kind == Self.kind else { return nil }
        do throws(FlagsError) {
            let reader = try DocumentReader(opening: resource.unrecorded, "a receipt")
            let set: ChangeSet? = try reader.itemIfAny("change_set")
            self.init(
                note: try reader.text("note"),
                result: try reader.revision("result"),
                changeSet: set,
                time: Timestamp(milliseconds: try reader.whole("time_ms"))
            )
        } catch {
            return nil
        }
    }

    var document: Value {
        .document([
            "note": .string(self.note), "result": .revision(self.result),
            "change_set": self.changeSet?.document ?? .null,
            "time_ms": .whole(self.time.milliseconds),
        ])
    }
}
