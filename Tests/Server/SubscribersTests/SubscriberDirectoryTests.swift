import BanderaClientProtocol
import BanderaWire
import Flags
import Service
import Subscribers
import Testing

@Suite struct SubscriberDirectoryTests {
    private static let environment = EnvironmentID(organization: "acme", environment: "production")
    private let now = Timestamp(milliseconds: 1_000)
    private let directory = SubscriberDirectory(node: 1, region: "MX")

    @discardableResult
    private func subscribe(
        _ number: Int,
        name: String,
        at revision: UInt64,
        context: EvaluationContext? = nil
    ) -> Subscription {
        let subscription = Subscription(
            WatchRequest(environment: Self.environment, context: context),
            identity: SubscriberIdentity(
                id: String(number, radix: 16),
                application: name,
                host: name,
                sdk: name,
                region: name
            ),
            by: Caller(actor: "token/acme/web", authority: .platform, token: "web"),
            basis: Revision(revision),
            now: self.now
        )
        self.directory.add(subscription)
        return subscription
    }

    private var roster: SubscriberRoster {
        self.directory.roster(of: Self.environment, applied: Revision(9), now: self.now)
    }

    @Test func aPageLacksAChangeWhileItsValuesAreEvaluated() {
        let page = self.subscribe(
            1,
            name: "shop",
            at: 8,
            context: EvaluationContext(targetingKey: "ana")
        )
        page.awaitsValues(true)
        #expect(self.roster.subscribers.map(\.revision) == [Revision(8)])
        page.awaitsValues(false)
        #expect(self.roster.subscribers.map(\.revision) == [Revision(9)])
    }

    @Test func aSubscriberMayHaveMovedToAnOlderNode() {
        self.subscribe(1, name: "shop", at: 8)
        let states = [false, true].map {
            Census([self.roster], running: [:], hasOlderNodes: $0).subscribers[0].state
        }
        #expect(states == [.lost, .disconnected])
    }

    @Test func aMillionSubscribersOfAHundredServersTakeBoundedRows() {
        for number in 1...10_000 { self.subscribe(number, name: "app-\(number % 50)", at: 9) }
        let first = self.roster
        let rosters = (1...100 as ClosedRange<UInt64>).map { node in
            var roster = first
            (roster.id, roster.node) = ("\(node)", node)
            for index in roster.subscribers.indices where !roster.subscribers[index].id.isEmpty {
                roster.subscribers[index].id += "-\(node)"
            }
            return roster
        }
        let census = Census(rosters, running: rosters.reduce(into: [:]) { $0[$1.id] = .zero })
        #expect(census.subscribers.total == 1_000_000 && census.subscribers.count <= 110_000)
    }

    @Test func aCrowdFitsIntoOneRequestAndItsLaggardKeepsItsName() throws {
        let long = String(repeating: "x", count: 200)
        for number in 1...3_000 {
            self.subscribe(number, name: "\(number)\(long)", at: number == 2_345 ? 8 : 9)
        }
        for number in 3_001...4_000 {
            self.directory.remove(
                self.subscribe(number, name: long, at: 9),
                as: .disconnected,
                now: self.now
            )
        }
        let roster = try SubscriberRoster.decode(self.roster.encode())
        #expect(roster.isGrouped && roster.encode().count < 900 << 10)
        #expect(roster.subscribers.filter { $0.state == .connected }.total == 3_000)
        #expect(
            roster.subscribers.filter { $0.revision < Revision(9) }.map(\.id) == [
                String(2_345, radix: 16)
            ]
        )
    }

    @Test func webPagesAreOneRowWithoutTheirTexts() {
        let pages = (1...3).map {
            self.subscribe($0, name: "mine", at: 0, context: EvaluationContext(targetingKey: "ana"))
        }
        #expect(
            self.roster.subscribers.map {
                "\($0.application)|\($0.host)|\($0.count)|\($0.revision)"
            } == ["web||3|9"]
        )
        pages[0].sent(valuesOf: Revision(9))
        #expect(self.roster.subscribers.filter { $0.revision < Revision(9) }.total == 1)
    }

    @Test(arguments: [(1_000, SubscriberState.lost), (1_001, .disconnected)])
    func aSubscriberIsLostUnlessItCanBeInAGroup(others: Int, state: SubscriberState) {
        let failed = Self()
        failed.subscribe(9_999, name: "cart", at: 9)
        for number in 1...others { self.subscribe(number, name: "other", at: 9) }
        let census = Census([failed.roster, self.roster], running: [self.directory.id: .zero])
        #expect(census.subscribers.filter { $0.application == "cart" }.map(\.state) == [state])
    }

    @Test func theDepartedWithoutRoomAreStillCounted() {
        for number in 1...900 {
            self.directory.remove(
                self.subscribe(number, name: "cart", at: 8),
                as: .lost,
                now: self.now
            )
        }
        #expect(Census([self.roster], running: [self.directory.id: .zero]).subscribers.total == 900)
        self.directory.forgetRevisions(of: Self.environment)
        #expect(self.roster.subscribers.allSatisfy { $0.revision == .zero })
    }

    @Test func aRelayWithoutAnIDIsNamedAfterItHasGone() {
        let relay = self.subscribe(-1, name: "lima", at: 8)
        relay.acknowledge(
            WatchAcknowledgement(
                revision: Revision(8),
                tally: RelayTally(subscribers: 3, acknowledged: 3)
            ),
            upTo: Revision(8),
            now: self.now
        )
        let census = { Census([self.roster], running: [self.directory.id: .zero]) }
        #expect(census().incomplete == [1])
        self.directory.remove(relay, as: .disconnected, now: self.now)
        #expect(
            census().subscribers.map { [$0.id, $0.application, $0.state.rawValue] } == [
                ["", "lima", "disconnected"]
            ]
        )
    }

    @Test func oneOrganizationCannotUseUpTheRostersOfAnother() {
        for number in 1...1_000 { self.subscribe(number, name: "cart", at: 9) }
        let other = SubscriberDirectory(node: 2, region: "CO")
        var roster = self.roster
        for number in 1...400 {
            roster.id = String(number)
            other.keep(roster, isFed: true)
        }
        #expect(other.takeUnshared(of: Self.environment, applied: .zero, now: self.now).count == 59)
        roster.environment = EnvironmentID(organization: "globex", environment: "production")
        other.keep(roster, isFed: true)
        #expect(other.unshared == [roster.environment])
    }
}
