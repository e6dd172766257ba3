internal import BanderaClientProtocol
internal import BanderaWire
internal import Changes
internal import FlagStore
internal import Flags
internal import Logging
internal import PeerProtocol
internal import Service

internal import struct Raft.NodeID

/// A state machine with one flag, and the part of a node that answers the switch.
package struct SwitchWorld {
    static let place = EnvironmentID(organization: "acme", environment: "production")
    private static let staging = EnvironmentID(organization: "acme", environment: "staging")
    static let key = FlagKey("pay")
    static let plans = ["FREE", "PRO", "GOLD"]
    static let regions = ["MX", "CO", "AR"]
    static let roles = ["ADMIN", "VIEWER"]
    static let companies = ["bank", "shop", "farm"]
    private static let now = Timestamp(milliseconds: 1_000_000)

    private var store = FlagStore()
    private let node: NodeProfile
    private let caller = Caller(node: 1)

    package init() throws {
        self.node = NodeProfile(
            cluster: "dev",
            local: Member(
                id: NodeID(1),
                name: "",
                region: "",
                zone: "",
                peerAddress: "",
                clientAddress: ""
            ),
            access: try AccessPolicy(cluster: "dev", tokens: []),
            clientLevels: ClientLevels(),
            logger: Logger(label: "switch")
        )
        var beta = SegmentDefinition(key: "beta")
        beta.included = stride(from: 1, to: 53, by: 3).map { "u\($0)" }
        try self.apply(
            Command.formatRaises + [
                .putOrganization(Organization(id: Self.place.organization, name: "")),
                .putEnvironment(Environment(id: Self.place, name: "")),
                .putEnvironment(Environment(id: Self.staging, name: "")),
                .putSegment(Self.place, beta), .putSegment(Self.staging, beta),
            ]
        )
    }

    var flag: Flag? { self.store.flag(Self.place, Self.key)?.flag }

    /// Every combination of the fields; each ID is in two companies, and some users lack a field.
    var crowd: Crowd? {
        let users = (0..<120).map { (number: Int) in
            let country: Value = number < 54 ? "MX" : "DE"
            return EvaluationContext(
                targetingKey: "u\(number % 53)",
                company: Self.companies[number % 3],
                plan: number < 114 ? Self.plans[number / 3 % 3] : "",
                role: Self.roles[number / 27 % 2],
                region: number < 111 ? Self.regions[number / 9 % 3] : "",
                attributes: number >= 108
                    ? []
                    : [
                        Value.Field(name: "country", value: country),
                        Value.Field(
                            name: "orders",
                            value: number % 11 == 0 ? "many" : .number(Double(number % 7))
                        ),
                    ]
            )
        }
        return self.store.view(of: Self.place).map { Crowd(users, in: $0, at: Self.now) }
    }

    /// Applies all commands, or none.
    mutating func apply(_ commands: [Command]) throws {
        var store = self.store
        for command in commands {
            let stamp = WriteRequest(command: command).stamp(
                after: store,
                by: self.caller,
                at: Self.now
            )
            if case .refused(let refusal) = store.apply(command, stamp: stamp).outcome {
                throw Status(refusal)
            }
        }
        self.store = store
    }

    /// Creates another state of the flag in staging.
    mutating func stage(_ flag: FlagDefinition) throws {
        try self.apply([.createFlag(Self.staging, flag)])
    }

    /// Promotes the flag from staging.
    mutating func promote() throws {
        _ = try self.run(
            PromoteRequest(
                organization: Self.place.organization,
                from: Self.staging.environment,
                to: Self.place.environment,
                flags: [Self.key.rawValue],
                terms: ChangeTerms()
            )
        )
    }

    /// Schedules a request to the switch for some hours later; `false` if it would change nothing.
    mutating func schedule(_ request: SwitchFlagRequest, hours: Int64) throws -> Bool {
        let revision = self.store.applied
        var later = request
        later.terms.at = "\(hours)h"
        _ = try self.run(later, at: Self.now.advanced(by: hours * 3_600_000))
        return self.store.applied > revision
    }

    /// The flag after its schedules; `nil` if a change has stopped one.
    func scheduledFlag() throws -> Flag? {
        let organization = Self.place.organization
        guard self.store.changeSets(of: organization).allSatisfy({ $0.conflict == nil }),
            !self.store.obstacles(in: organization, at: Self.now).values.contains(where: {
                $0.cause(for: .platform).arguments(of: .stoppedByEarlier) != nil
            })
        else { return nil }
        let outlook = Outlook(self.store, after: self.store.schedules(of: organization), for: nil)
        if let warning = outlook.warnings.first { throw Status(code: .notFound, message: warning) }
        return outlook.store.flag(Self.place, Self.key)?.flag
    }

    /// Runs a request as one change set, and returns its sentence.
    mutating func run(_ request: some ChangeSetRequest, at time: Timestamp? = nil) throws -> String
    {
        let draft = try request.draft(
            in: PlanningContext(
                store: self.store,
                caller: self.caller,
                now: Self.now,
                on: self.node
            )
        )
        let organization = Self.place.organization
        var set = ChangeSubmission(
            organization: organization,
            portion: ChangeSetPortion(
                organization: organization,
                parts: draft.writes.map { ChangePart($0.command) }
            ),
            home: Self.place.environment,
            source: draft.source
        )
        (set.at, set.isMergeable, set.intent) = (time, draft.isMergeable, draft.intent)
        if !draft.writes.isEmpty {
            try self.apply([.tenancy(TenancyCommand(kind: .submitChanges(set)))])
        }
        return draft.summary?.english ?? ""
    }
}
