internal import Advice
package import BanderaClientProtocol
package import BanderaWire
internal import Declarative
internal import FlagStore
internal import Flags
internal import Service

extension CloneFlagRequest: ChangeSetRequest {
    package func draft(in context: PlanningContext) throws(Status) -> ChangeDraft {
        let home = try context.readable(self.environment, of: self.organization)
        guard try context.liveFlag(self.key, in: home) != nil else { throw .noFlag(self.key, home) }
        let places =
            self.allEnvironments
            ? context.store.environments(of: self.organization).map(\.id) : [home]
        var draft = ChangeDraft([], source: "clone")
        for environment in places {
            try context.demand(.readFlags, in: environment)
            guard let flag = context.store.flag(environment, self.key)?.flag, !flag.isArchived
            else {
                continue
            }
            var copy = context.portableDefinition(of: flag, in: environment)
            // With a salt of its own, the copy does not reach the same users first.
            for field in FlagDefinition.localFields + [.key] {
                copy.take(field, from: .draft(self.newKey))
            }
            copy.clearShares(of: flag)
            copy.removeMovedOverrides()
            copy.takeMark(from: nil)
            if copy.targeting.rules.contains(where: \.hasOwnHashing) {
                draft.warnings.append(.cloneSharesUsers(self.newKey, environment, self.key))
            }
            if copy.name == self.key.rawValue { copy.name = "" }
            draft.writes.append(
                WriteRequest(command: .createFlag(environment, copy), choosesClientSide: true)
            )
        }
        draft.repeatsOneObject = draft.writes.count == 1
        return draft
    }
}
