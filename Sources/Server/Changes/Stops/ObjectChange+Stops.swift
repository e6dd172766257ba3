internal import BanderaClientProtocol
internal import BanderaWire
internal import Declarative
internal import FlagStore
internal import Flags
internal import Ledger
internal import Service

extension ObjectChange {
    /// Whether the stops of a row of history stay against it: no file made them, and its export lacks them.
    func keepsStops(
        for request: ApplyRequest,
        by caller: Caller
    ) -> @Sendable (ObjectRow) -> Bool {
        let (exported, actor) = (self.revision, caller.actor)
        // The changes of others refuse such an export instead.
        let isChecked = exported > .zero && request.sourceName.isEmpty
        return { row in
            guard row.source != FilePlan.source else { return false }
            return row.isScheduled
                || row.revision > exported
                    && (!isChecked || Principal(row.actor).actor.isSame(as: actor))
        }
    }
}
