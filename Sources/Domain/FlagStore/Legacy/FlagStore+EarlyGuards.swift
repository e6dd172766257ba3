package import Flags

/// The guards of the newest format level, while an upgrade is not finalized.
///
/// The log must be applied as the earlier release does, so only the node that receives a request can refuse it.
extension FlagStore {
    /// The difference that the newest format level makes to a command.
    package enum EarlyVerdict: Hashable, Sendable {
        /// The log would accept it, but a guard refuses it.
        case guarded(Refusal)
        /// Only the newest level accepts it.
        case needsNewestFormat
    }

    /// The state for reads and plans, in which the guards act.
    ///
    /// Entries of the log MUST NOT be applied to it.
    package var guardingEarly: FlagStore {
        var store = self
        store.guardsEarly = (FormatLevel.immediateMax..<FormatLevel.newest).contains(
            self.cluster.format
        )
        return store
    }

    /// Tries a command on copies of `guardingEarly`; `nil` if the log can decide.
    ///
    /// A refusal that all levels share is left to the log, because this state can be behind it.
    package func earlyVerdict(
        on command: Command,
        _ stamp: @autoclosure () -> CommandStamp
    ) -> EarlyVerdict? {
        guard self.guardsEarly else { return nil }
        let stamp = stamp()
        guard let refusal = self.refusal(of: command, stamp) else { return nil }
        var (finalized, logged) = (self, self)
        finalized.cluster.format = FormatLevel.newest
        logged.guardsEarly = false
        if finalized.refusal(of: command, stamp) == nil { return .needsNewestFormat }
        return logged.refusal(of: command, stamp) == nil ? .guarded(refusal) : nil
    }

    private func refusal(of command: Command, _ stamp: CommandStamp) -> Refusal? {
        var copy = self
        guard case .refused(let refusal) = copy.apply(command, stamp: stamp).outcome else {
            return nil
        }
        return refusal
    }
}
