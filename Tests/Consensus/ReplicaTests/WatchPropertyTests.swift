import BanderaClientProtocol
import FlagStore
import Flags
import Raft
import Replica
import SizeTestKit
import Testing

/// Whatever happens between turns, nobody misses a change, gets one twice, or out of order.
struct WatchPropertyTests {
    @Test func everyWatchEndsWithTheStateOfItsEnvironment() {
        var kinds: Set<String> = []
        for seed in 0..<UInt64(TestSize.count(150)) {
            var world = RandomWatches(seed: seed)
            for _ in 0..<300 { world.step() }
            world.finish()
            #expect(world.problems == [], "seed \(seed)")
            guard world.problems.isEmpty else { return }
            kinds.formUnion(world.kinds)
        }
        // Whatever can be sent was.
        let all = [
            "snapshot", "changes", "coalesced", "bookmark", "all values", "values", "resync",
        ]
        #expect(kinds == Set(all))
    }
}

/// Watches of several environments that come, go, and lack credit, beside random changes.
private struct RandomWatches {
    private static let places = [
        Tenant.environment, Tenant.other,
        EnvironmentID(organization: "globex", environment: "production"),
    ]

    /// What a client makes of what it is sent.
    private struct Client {
        let place: EnvironmentID
        let context: EvaluationContext?
        var revision: Revision?
        var flags: [FlagKey: Flag] = [:]
        var partial: [FlagKey: Flag] = [:]
        var values: [FlagKey: Evaluation] = [:]
        var read = 0
    }

    private var random: SplitMix64
    private var tenant = Tenant()
    private var hub: WatchHub<WatchEvent>
    private var sink = RecordingSink()
    private var clients: [WatcherSlot: Client] = [:]
    /// The revisions of all changes.
    private var changes: [EnvironmentID: [Revision]] = [:]
    var problems: [String] = []
    /// What was sent.
    var kinds: Set<String> = []

    init(seed: UInt64) {
        self.random = SplitMix64(seed: seed)
        _ = self.tenant.apply(.putOrganization(Organization(id: "globex", name: "Globex")))
        _ = self.tenant.apply(.putEnvironment(Environment(id: Self.places[2], name: "P")))
        let turnWork = 1 << Int(self.random.next(in: 0...9))
        self.hub = WatchHub(
            store: self.tenant.store,
            recentBytesMax: 1 << Int(self.random.next(in: 9...24)),
            turnWork: turnWork
        )
    }

    private mutating func pick<Element>(_ elements: [Element]) -> Element? {
        guard !elements.isEmpty else { return nil }
        return elements[Int(self.random.next(in: 0...UInt64(elements.count - 1)))]
    }

    private mutating func pickClient() -> WatcherSlot? {
        self.pick(self.clients.keys.sorted { $0.rawValue < $1.rawValue })
    }

    mutating func step() {
        switch self.random.next(in: 0...99) {
        case 0..<40: self.hub.takeTurn(to: &self.sink)
        case 40..<65: self.change()
        case 65..<75: self.come()
        case 75..<90:
            guard let slot = self.pickClient() else { return }
            self.sink.credit[slot] = Int(self.random.next(in: 0...6))
            self.hub.resume(slot)
        case 90..<93:
            guard let slot = self.pickClient() else { return }
            self.leave(slot)
        case 93..<95: self.hub.bookmark()
        case 95: self.replace()
        default:
            guard let slot = self.pickClient() else { return }
            let revision = self.clients[slot]?.revision ?? .zero
            self.hub.acknowledge(slot, revision: revision)
        }
        self.readAll()
    }

    private mutating func command(in place: EnvironmentID? = nil) -> (EnvironmentID, Command) {
        let place = place ?? Self.places[Int(self.random.next(in: 0...2))]
        let key = FlagKey("f\(self.random.next(in: 0...7))")
        guard let flag = self.tenant.store.flag(place, key)?.flag else {
            let status: FlagStatus = self.random.next(in: 0...2) == 0 ? .draft : .active
            let definition = FlagDefinition(key: key, enabled: true, status: status)
            return (place, .createFlag(place, definition))
        }
        switch self.random.next(in: 0...9) {
        case 0 where !flag.isArchived: return (place, .emergencyRollback(place, key))
        // Only one, so that changes never end.
        case 1 where key == FlagKey("f7"): return (place, .archiveFlag(place, key))
        default:
            var patch = FlagPatch()
            if self.random.next(in: 0...5) == 0 { patch.clientSide = !flag.clientSide }
            patch.enabled = !flag.enabled
            return (place, .updateFlag(place, key, patch))
        }
    }

    /// One publication with a few changes, now and then with more than a frame holds.
    private mutating func change() {
        var changes: [Change] = []
        let isMany = self.random.next(in: 0...39) == 0
        for _ in 0..<self.random.next(in: isMany ? 300...400 : 1...4) {
            let (place, command) = self.command(in: isMany ? Self.places[0] : nil)
            guard let change = self.tenant.apply(command).changes.first else { continue }
            self.changes[place, default: []].append(change.revision)
            changes.append(change)
        }
        self.hub.adopt(Publication(store: self.tenant.store, changes: changes))
    }

    /// A snapshot takes the state's place.
    private mutating func replace() {
        for _ in 0..<3 {
            let (place, command) = self.command()
            guard let change = self.tenant.apply(command).changes.first else { continue }
            self.changes[place, default: []].append(change.revision)
        }
        self.hub.adopt(Publication(store: self.tenant.store, changes: [], isReplaced: true))
    }

    private mutating func come() {
        let place = Self.places[Int(self.random.next(in: 0...2))]
        let isForValues = self.random.next(in: 0...2) == 0
        let context = isForValues ? EvaluationContext(targetingKey: "u") : nil
        guard let slot = self.hub.subscribe(to: place, after: nil, context: context) else { return }
        self.sink.events[slot] = nil
        self.sink.credit[slot] = Int(self.random.next(in: 0...20))
        self.clients[slot] = Client(place: place, context: context)
    }

    /// A client goes, and perhaps comes back with what it knows.
    private mutating func leave(_ slot: WatcherSlot) {
        self.hub.unsubscribe(slot)
        guard var client = self.clients.removeValue(forKey: slot) else { return }
        self.sink.events[slot] = nil
        guard client.context == nil, self.random.next(in: 0...1) == 0,
            let next = self.hub.subscribe(to: client.place, after: client.revision)
        else { return }
        self.sink.events[next] = nil
        self.sink.credit[next] = 3
        client.read = 0
        client.partial = [:]
        self.clients[next] = client
    }

    /// Gives everybody what they lack, and compares what they have.
    mutating func finish() {
        self.sink.credit = [:]
        for slot in self.clients.keys { self.hub.resume(slot) }
        self.hub.settle(to: &self.sink)
        self.readAll()
        for (slot, client) in self.clients {
            guard let view = self.tenant.store.view(of: client.place) else { continue }
            let flags = view.flags(includeArchived: true).map(\.flag)
            if let context = client.context {
                for flag in flags {
                    let value =
                        flag.isHiddenFromClients
                        ? Evaluation(error: .flagNotFound)
                        : view.evaluate(flag.key, context, now: self.tenant.store.time)
                    if client.values[flag.key] ?? Evaluation(error: .flagNotFound) != value {
                        self.problems.append("\(slot) has an old value of \(flag.key)")
                    }
                }
                continue
            }
            let known = client.flags.values.filter { !$0.isArchived }
            if Set(known) != Set(flags.filter { !$0.isArchived }) {
                self.problems.append("\(slot) has other flags than there are")
            }
        }
    }

    private mutating func readAll() {
        for (slot, before) in self.clients {
            var client = before
            for event in self.sink.events[slot, default: []].dropFirst(client.read) {
                client.read += 1
                self.kinds.insert(event.kind)
                if let problem = self.read(event, &client) {
                    self.problems.append("\(slot): \(problem)")
                }
            }
            self.clients[slot] = client
        }
    }

    private func read(_ event: WatchEvent, _ client: inout Client) -> String? {
        let before = client.revision
        switch event {
        case .snapshot(let part):
            if part.isFirst { client.partial = [:] }
            for flag in part.flags { client.partial[flag.key] = flag }
            guard part.isLast else { return nil }
            client.flags = client.partial
            client.revision = part.revision
            return part.revision < before ?? .zero ? "the snapshot goes back" : nil
        case .changes(let changes):
            guard let before else { return "changes came before a snapshot" }
            let told = changes.changes.map(\.revision)
            for change in changes.changes {
                guard let flag = change.flag else { continue }
                client.flags[flag.key] = flag
            }
            client.revision = changes.revision
            let all = self.changes[client.place, default: []]
                .filter { $0 > before && $0 <= changes.revision }
            let isRight =
                changes.coalesced
                ? Set(told).isSubset(of: all) && told == told.sorted() : told == all
            return isRight ? nil : "\(told) came after \(before), not \(all)"
        case .bookmark(let revision):
            let missed = self.changes[client.place, default: []]
                .contains { $0 > before ?? .zero && $0 <= revision }
            client.revision = max(revision, before ?? .zero)
            // Of a watch for values nothing but values says what it has seen.
            return missed && client.context == nil ? "the bookmark \(revision) skips a change" : nil
        case .values(let part):
            if part.isSnapshot { client.values = [:] }
            for value in part.values { client.values[value.flag] = value.evaluation }
            client.revision = part.revision
            return part.revision < before ?? .zero ? "the values go back" : nil
        case .resync: return nil
        }
    }
}

extension WatchEvent {
    fileprivate var kind: String {
        switch self {
        case .snapshot: "snapshot"
        case .changes(let changes): changes.coalesced ? "coalesced" : "changes"
        case .bookmark: "bookmark"
        case .values(let values): values.isSnapshot ? "all values" : "values"
        case .resync: "resync"
        }
    }
}
