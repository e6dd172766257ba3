internal import BanderaReleases
internal import FlagStore
internal import Flags

/// A flag of the team's organization.
struct FlagID: Hashable, CustomStringConvertible {
    static let organization = "acme"
    static let environments = ["production", "staging"]
    /// Few flags, so that actions collide: `text` serves strings, and `moved` comes from another product.
    static let keys = ["pay", "cart", "text", "moved"]
    static let all = Self.environments.flatMap { name in
        Self.keys.map { FlagID(name: name, key: $0) }
    }

    /// The name of its environment.
    let name: String
    let key: String

    var environment: EnvironmentID {
        EnvironmentID(organization: Self.organization, environment: self.name)
    }
    var environmentPath: String { "/environments/\(self.environment)" }
    var path: String { "\(self.environmentPath)/flags/\(self.key)" }
    var description: String { "\(self.name)/\(self.key)" }
}

/// The users whose values are the oracle.
enum Population {
    static let users = (0..<48).map { number in
        EvaluationContext(
            targetingKey: "u\(number)",
            company: ["bank", "shop", "farm"][number % 3],
            plan: ["FREE", "PRO"][number % 2],
            attributes: [
                Value.Field(name: "country", value: number % 4 < 2 ? "MX" : "DE"),
                Value.Field(name: "device", value: number % 8 < 4 ? "phone" : "laptop"),
            ]
        )
    }
}

/// The state at one moment, and the values that the real evaluator gives the population.
struct Observation {
    let store: FlagStore
    let now: Timestamp
    /// The marks that lists show on waiting changes.
    let obstacles: [Revision: Obstacle]
    private var served: [FlagID: [Value]] = [:]

    init(_ store: FlagStore, at now: Timestamp) {
        self.store = store
        self.now = now
        self.obstacles = store.obstacles(in: FlagID.organization, at: now)
        for id in FlagID.all {
            self.served[id] = self.values(
                of: store.flag(id.environment, FlagKey(id.key))?.compiled,
                id
            )
        }
    }

    subscript(id: FlagID) -> [Value] { self.served[id] ?? [] }

    func flag(_ id: FlagID) -> Flag? { self.store.flag(id.environment, FlagKey(id.key))?.flag }

    func changeSet(_ id: Revision) -> ChangeSet? {
        self.store.changeSet(id, of: FlagID.organization)?.set
    }

    func proposal(_ id: Revision) -> Proposal? {
        self.store.storedProposal(id, of: FlagID.organization).map(self.store.current)
    }

    func release(_ id: Revision?) -> Release? {
        id.flatMap { self.store.release($0, of: FlagID.organization) }
    }

    /// Whether a proposed or scheduled change has been made.
    func hasRun(_ id: Revision) -> Bool {
        self.changeSet(id).map { $0.state == .applied } ?? (self.proposal(id)?.state == .applied)
    }

    /// The values that a flag would give; null, or false for a Boolean, stands for the default in the code.
    func values(of flag: CompiledFlag?, _ id: FlagID) -> [Value] {
        let fallback: Value = id.key == "text" ? .null : false
        guard let flag, let view = self.store.view(of: id.environment) else {
            return Population.users.map { _ in fallback }
        }
        return Population.users.map { flag.evaluate($0, now: self.now, in: view).value ?? fallback }
    }

    /// The value of a flag that is off.
    func offValue(_ id: FlagID) -> Value? {
        self.flag(id).flatMap { $0.variation(named: $0.offVariation)?.value }
    }
}
