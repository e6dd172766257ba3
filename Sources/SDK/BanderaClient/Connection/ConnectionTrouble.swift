/// Why the cluster cannot be reached: what became of every attempt since it last answered.
///
/// Decides what to tell, each cause once, and when waiting cannot help. Performs no I/O.
package struct ConnectionTrouble: Sendable {
    private var failures: [String: BanderaError] = [:]
    private var told: Set<String> = []
    /// The last refusal: an unreachable node says less than one that says no.
    private var refusal: BanderaError?

    /// No attempt has failed yet.
    package init() {}

    /// An attempt at `address`, one of the `known` endpoints, failed.
    ///
    /// Returns what to tell: a refusal at once, and that no node can be reached when all were tried.
    package mutating func failed(
        _ address: String,
        _ error: BanderaError,
        known: [String]
    ) -> BanderaError? {
        let named = BanderaError(error.code, "\(address): \(error.message)")
        self.failures[address] = named
        if error.isFinal {
            self.refusal = named
            // Nodes of one cluster refuse for the same reason.
            return self.told.insert(error.description).inserted ? named : nil
        }
        guard self.refusal == nil, self.isEverybodyTried(known),
            self.told.insert("\(BanderaError.Code.unavailable)").inserted
        else { return nil }
        return BanderaError(.unavailable, "no node can be reached: \(self.causes)")
    }

    /// The cluster answered.
    package mutating func ended() { self = ConnectionTrouble() }

    /// Why waiting cannot help: every one of the `known` endpoints was tried, and one of them said no.
    package func verdict(known: [String]) -> BanderaError? {
        self.isEverybodyTried(known) ? self.refusal : nil
    }

    /// What went wrong so far, for who has waited in vain; empty when nothing has.
    package var causes: String {
        self.failures.values.map(\.message).sorted().prefix(3).joined(separator: "; ")
    }

    private func isEverybodyTried(_ known: [String]) -> Bool {
        known.allSatisfy { self.failures[$0] != nil }
    }
}

extension BanderaError {
    /// Whether the same attempt would fail again.
    package var isFinal: Bool {
        switch self.code {
        case .unauthorized, .refused, .notFound, .invalidConfiguration, .invalidContext: true
        default: false
        }
    }
}
