internal import Advice
internal import BanderaClientProtocol
internal import BanderaReleases
internal import FlagStore
internal import Flags
internal import Service

/// The flags that files disable and find so, as far as waiting changes of others would turn them on.
struct RepeatedOffs: Sendable {
    /// The writes that stop those changes.
    private(set) var confirmations: [WriteRequest] = []
    /// The warning about each of them, by its ID.
    private(set) var reminders: [(Revision, Phrase)] = []

    init() {}

    /// - Parameter ended: the sets that the files end in any case.
    init(
        _ flags: [ChangedObject],
        for request: ApplyRequest,
        of owner: String,
        except ended: [Revision],
        in context: PlanningContext
    ) {
        var patch = FlagPatch()
        patch.enabled = false
        for object in flags {
            let place = EnvironmentID(organization: owner, environment: object.environment)
            guard let flag = context.store.flag(place, FlagKey(object.subject))?.flag, !flag.enabled
            else { continue }
            let starts = context.store.waitingResults(for: flag, in: place).filter {
                $0.result.enabled && !ended.contains($0.id)
            }
            guard !starts.isEmpty else { continue }
            let write = WriteRequest(
                command: .updateFlag(place, flag.key, patch),
                reason: request.terms.reason
            )
            let stop = RepeatedStop(write, by: context.caller, in: context.store)
            let stopped = Set(stop?.overruled(in: context) ?? []).subtracting(ended)
            if let stop, !stopped.isEmpty {
                self.confirmations.append(stop.confirmation(sourceName: request.sourceName))
            }
            self.reminders += starts.map { id, isProposed, at, _ in
                guard !stopped.contains(id) else { return (id, .filesStopStart(id, flag.key)) }
                let command = isProposed ? Phrase.rejectCommand(id, place) : .cancelCommand(id)
                guard let at else { return (id, .turnsOnLater(id, flag.key, command)) }
                return (id, .turnsOnAt(id, flag.key, context.scheduledTime(at, of: owner), command))
            }
        }
    }
}
