import BanderaClientProtocol
import Events
import FlagStore
import Flags
import FoundationEssentials
import Testing

/// A file of raw events in a temporary folder, and a store with the organizations `acme` and `zeta`.
final class EventNode {
    let folder = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString).path()
    var now = Timestamp(milliseconds: 1_770_000_000_000)
    private(set) var store = FlagStore()
    private(set) var policies = EventPolicies()
    private(set) var file: EventFile!
    var quotas: EventQuotas
    private let hasEngine: Bool
    private let tallies = OpenTallies(rowsMax: 70)

    init(quotas: EventQuotas = EventQuotas(), hasEngine: Bool = false) throws {
        (self.quotas, self.hasEngine) = (quotas, hasEngine)
        try FileManager.default.createDirectory(
            atPath: self.folder,
            withIntermediateDirectories: true
        )
        for raise in Command.formatRaises { self.apply(raise) }
        for id in ["acme", "zeta"] {
            self.apply(.putOrganization(Organization(id: id, name: id)))
            self.apply(
                .putEnvironment(
                    Environment(
                        id: EnvironmentID(organization: id, environment: "live"),
                        name: "Live"
                    )
                )
            )
        }
        try self.restart()
    }

    deinit { try? FileManager.default.removeItem(atPath: self.folder) }

    func restart() throws {
        self.file = nil
        self.file = try EventFile(
            in: self.folder,
            quotas: self.quotas,
            hasEngine: self.hasEngine,
            now: self.now
        )
    }

    func apply(_ command: Command) {
        let stamp = CommandStamp(
            revision: Revision(self.store.applied.rawValue + 1),
            time: self.now,
            actor: "ana"
        )
        #expect(self.store.apply(command, stamp: stamp).outcome == .done(stamp.revision))
        self.policies.update(from: self.store)
    }

    func put(_ resource: Resource, of organization: String) {
        let change = ResourceChange(
            organization: organization,
            edits: [ResourceEdit(resource: resource)]
        )
        self.apply(.tenancy(TenancyCommand(kind: .changeResources(change))))
    }

    /// Lets an organization keep events for a week.
    func keep(_ organization: String = "acme", hashesUsers: Bool = false) throws -> KeptStream {
        let place = EnvironmentID(organization: organization, environment: "live")
        self.put(
            KeptStream(in: place, days: 7, hashesUsers: hashesUsers, now: self.now).resource,
            of: organization
        )
        return try #require(self.store.keptStream(in: place))
    }

    func click(by user: String, ago: Int64 = 0) -> RawEvent {
        RawEvent(
            "click",
            EventTotal(count: 1),
            at: self.now.advanced(by: -ago),
            of: EvaluationContext(targetingKey: user)
        )
    }

    func add(
        _ events: [RawEvent],
        to stream: KeptStream,
        ticket: EventTicket? = nil,
        hasRoom: Bool = true
    ) throws {
        try self.file.apply(
            [.append(stream, Array(events: events), ticket: ticket)],
            self.policies,
            hasRoom: hasRoom,
            now: self.now
        )
    }

    func maintain() throws { try self.file.maintain(self.policies, self.store, now: self.now) }

    func all(of stream: KeptStream) -> EventSelection {
        var selection = EventSelection()
        (selection.stream, selection.to) = (stream.id, Timestamp(milliseconds: .max))
        return selection
    }

    /// All pages of a reading.
    func pages(_ request: LocalEventsRequest) throws -> [LocalEventsResponse] {
        var (request, pages) = (request, [LocalEventsResponse]())
        repeat {
            pages.append(try EventReader.read(request, in: self.folder, tallies: self.tallies))
            request.after = pages[pages.count - 1].next
        } while !request.after.isEmpty
        return pages
    }

    func users(of stream: KeptStream) throws -> [String] {
        try self.pages(
            LocalEventsRequest(selection: self.all(of: stream), reading: .oldest, limit: 1_000)
        ).flatMap(\.events).map(\.user)
    }
}
