internal import BanderaClientProtocol
internal import FlagStore
internal import Flags

/// The watches that get what flags are for one context, not their rules.
///
/// Of each only the context is kept: what it was sent is found out from the states before and after a
/// change.
struct ValueWatches: Sendable {
    private var slots: [EnvironmentID: [WatcherSlot]] = [:]
    private var contexts: [WatcherSlot: EvaluationContext] = [:]

    func slots(of environment: EnvironmentID) -> [WatcherSlot] { self.slots[environment] ?? [] }

    func context(of slot: WatcherSlot) -> EvaluationContext? {
        self.contexts.isEmpty ? nil : self.contexts[slot]
    }

    mutating func add(
        _ slot: WatcherSlot,
        to environment: EnvironmentID,
        _ context: EvaluationContext
    ) {
        self.slots[environment, default: []].append(slot)
        self.contexts[slot] = context
    }

    /// Returns whether it was one of these.
    mutating func remove(_ slot: WatcherSlot, from environment: EnvironmentID) -> Bool {
        guard self.contexts.removeValue(forKey: slot) != nil else { return false }
        self.slots[environment]?.removeAll { $0 == slot }
        if self.slots[environment]?.isEmpty == true { self.slots[environment] = nil }
        return true
    }
}

/// Which flags changed, themselves or by what they depend on.
struct AffectedFlags: Sendable {
    /// Sorted.
    let keys: [FlagKey]
    /// Those that changed by something with a date.
    ///
    /// It may have passed since they were told last, so what they were then is not known.
    let timed: Set<FlagKey>

    /// The flags that may have become something else by some changes.
    ///
    /// - Parameters:
    ///   - before: the environment before the changes, if it is known.
    ///   - store: a state after the changes.
    init(
        by changes: [Change],
        in environment: EnvironmentID,
        before: EnvironmentView?,
        _ store: FlagStore
    ) {
        self.keys = store.flags(affectedBy: changes, in: environment)
        let dated = changes.filter { change in
            let key = change.flag?.key
            let before = key.flatMap { before?.compiledFlag($0)?.flag }
            return change.flag?.isDated == true || before?.isDated == true
        }
        self.timed =
            dated.isEmpty ? [] : Set(store.flags(affectedBy: dated, in: environment))
    }
}

extension Flag {
    fileprivate var isDated: Bool { self.start != nil || self.end != nil }
}
