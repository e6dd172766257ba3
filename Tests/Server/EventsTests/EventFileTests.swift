import BanderaClientProtocol
import Events
import FlagStore
import Flags
import FoundationEssentials
import PropertyTestKit
import SizeTestKit
import Testing

struct EventFileTests {
    @Test func aSumIsStoredExactlyUpToItsLimit() throws {
        let node = try EventNode()
        let (stream, limit) = (try node.keep(), MetricReader.limit)
        let rows = [limit - 1, -limit, limit + 1, Int64.min].map { sum in
            var row = EventRow(node.click(by: "ana"))
            row.total.sum = sum
            return row
        }
        try node.file.apply([.append(stream, rows)], node.policies, hasRoom: true, now: node.now)
        let request = LocalEventsRequest(
            selection: node.all(of: stream),
            reading: .oldest,
            limit: 10
        )
        let values = try node.pages(request).flatMap(\.events).map(\.value)
        #expect(values == [999_999_999_999.999, -1e12, 0, 0])
    }

    @Test(arguments: TestSize.sample(0..<4 as Range<UInt64>))
    func pagesHaveEachEventOnceWithItsTexts(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        let node = try EventNode()
        let (stream, other) = (try node.keep(), try node.keep("zeta"))
        let events = (0..<200).map { _ in
            var event = node.click(
                by: RandomValues.text(&random) + "'; --",
                ago: Int64(random.below(5))
            )
            event.total = EventTotal(count: 2, sum: Int64(random.below(9_999)) - 5_000)
            return event.bounded
        }
        try node.add(events, to: stream)
        try node.add(events, to: other)
        var request = LocalEventsRequest(
            selection: node.all(of: stream),
            reading: .oldest,
            limit: UInt32(1 + random.below(30))
        )
        let read = try node.pages(request).flatMap(\.events)
        let expected = events.sorted { $0.time < $1.time }
        #expect(
            read.map(\.user) == expected.map(\.user) && read.map(\.total) == expected.map(\.total)
        )
        request.reading = .newest
        #expect(try node.pages(request).flatMap(\.events) == read.reversed())
        request.selection.user = events[0].user
        #expect(
            try node.pages(request).flatMap(\.events).count
                == events.count { $0.user.isSame(as: events[0].user) }
        )
    }

    @Test func afterACrashOnlyTheCopyThatTheClusterCountedStays() throws {
        let node = try EventNode()
        let stream = try node.keep()
        for (user, number) in [("counted", 1), ("counted elsewhere", 2), ("never committed", 3)]
            as [(String, UInt64)]
        {
            try node.add(
                [node.click(by: user)],
                to: stream,
                ticket: EventTicket(number: number, mark: number, table: .serverBatches)
            )
        }
        try node.add([node.click(by: "settled")], to: stream)
        try node.restart()
        try node.maintain()
        #expect(try node.users(of: stream) == ["settled"])
        var batch = UsageBatch(node: 1)
        let marks = [EventMarks.Mark(key: 1, value: 1), EventMarks.Mark(key: 2, value: 99)]
        batch.marks = [
            EventMarks(
                organization: "acme",
                table: .serverBatches,
                revision: node.store.applied,
                marks: marks
            )
        ]
        node.now = node.now.advanced(by: 1_000)
        node.apply(.recordUsage(batch))
        try node.maintain()
        #expect(try node.users(of: stream) == ["counted", "settled"])
    }

    @Test func theLargestOrganizationLosesItsOldestEvents() throws {
        var quotas = EventQuotas()
        quotas.bytes = 50_000
        let node = try EventNode(quotas: quotas)
        let (quiet, busy) = (try node.keep(), try node.keep("zeta"))
        try node.add((0..<50).map { node.click(by: "u\($0)", ago: 9_999) }, to: quiet)
        try node.add((0..<2_000).map { node.click(by: "u\($0)", ago: 2_000 - $0) }, to: busy)
        let left = try node.users(of: busy)
        #expect(try node.users(of: quiet).count == 50 && left.last == "u1999" && left.count > 400)
        #expect(
            node.file.bytes <= 50_000 && node.file.losses == [.quota: UInt64(2_000 - left.count)]
        )
    }

    @Test func aLoweredQuotaAppliesWithoutNewEvents() throws {
        let node = try EventNode()
        try node.add((0..<2_000).map { node.click(by: "u\($0)") }, to: try node.keep())
        node.quotas.bytes = 50_000
        try node.restart()
        try node.maintain()
        #expect((40_000...50_000).contains(node.file.bytes))
    }

    @Test func theDailyLimitAndAFullDiskCountTheirLosses() throws {
        var quotas = EventQuotas()
        quotas.organizationEventsPerDay = 2
        let node = try EventNode(quotas: quotas)
        let stream = try node.keep()
        try node.add(["a", "b", "c"].map { node.click(by: $0) }, to: stream)
        node.now = node.now.advanced(by: EventLimits.day)
        try node.add([node.click(by: "d")], to: stream, hasRoom: false)
        try node.add([node.click(by: "e")], to: stream)
        #expect(
            try node.users(of: stream) == ["a", "b", "e"]
                && node.file.losses == [.quota: 1, .disk: 1]
        )
        try node.restart()
        #expect(
            try node.pages(LocalEventsRequest(selection: node.all(of: stream), reading: .gaps))[0]
                .lost == 2
        )
    }

    @Test(arguments: [false, true])
    func anErasureLeavesNoTraceAndSparesLaterEvents(hashesUsers: Bool) throws {
        let node = try EventNode()
        let stream = try node.keep(hashesUsers: hashesUsers)
        let (erased, other) = (stream.stored(user: "ana@example.com"), stream.stored(user: "ben"))
        #expect((erased != "ana@example.com") == hashesUsers)
        try node.add([node.click(by: "ana@example.com"), node.click(by: "ben")], to: stream)
        node.put(stream.erasure(of: ["ana@example.com"], now: node.now), of: "acme")
        try node.maintain()
        try node.add([node.click(by: "ana@example.com", ago: 5)], to: stream)
        #expect(try node.users(of: stream) == [other])
        for suffix in ["", "-wal"] {
            let bytes = try Data(
                contentsOf: URL(filePath: EventFile.path(in: node.folder) + suffix)
            )
            #expect(bytes.firstRange(of: erased.utf8) == nil)
        }
        try node.add([node.click(by: "ana@example.com", ago: -1)], to: stream)
        #expect(try node.users(of: stream) == [other, erased])
    }

    @Test func aParcelThatIsSentTwiceCountsOnce() throws {
        let (leaver, heir) = (try EventNode(), try EventNode())
        let stream = try heir.keep(hashesUsers: true)
        try leaver.add([leaver.click(by: "ana")], to: stream)
        try leaver.add([leaver.click(by: "no room")], to: stream, hasRoom: false)
        try heir.file.adopt(
            try leaver.file.nextParcel(for: 2, leaver.policies, now: leaver.now),
            heir.policies,
            now: heir.now
        )
        try leaver.restart()
        try leaver.add([leaver.click(by: "ben")], to: stream)
        #expect(try leaver.file.heir == 2)
        let parcel = try leaver.file.nextParcel(for: 2, leaver.policies, now: leaver.now)
        try heir.file.adopt(parcel, heir.policies, now: heir.now)
        try leaver.file.finish(parcel, sentTo: 2)
        #expect(try heir.users(of: stream) == ["ana", "ben"].map(stream.stored(user:)))
        #expect(
            try heir.pages(LocalEventsRequest(selection: heir.all(of: stream), reading: .gaps))[0]
                .lost == 1
        )
        #expect(try leaver.users(of: stream).isEmpty && leaver.file.heir == nil)
    }

    @Test func eventsEndWithTheirRetentionAndWithTheirEnvironment() throws {
        let node = try EventNode()
        let stream = try node.keep()
        try node.add(
            [node.click(by: "old", ago: 8 * EventLimits.day), node.click(by: "new")],
            to: stream
        )
        // A node that starts with an earlier state must not take the stream for removed.
        try node.file.maintain(EventPolicies(), FlagStore(), now: Timestamp(milliseconds: 1))
        try node.maintain()
        #expect(try node.users(of: stream) == ["new"])
        node.apply(.tenancy(TenancyCommand(kind: .removeEnvironment(stream.environment))))
        try node.maintain()
        #expect(try node.users(of: stream).isEmpty && node.file.bytes == 0)
        #expect(
            try Data(contentsOf: URL(filePath: EventFile.path(in: node.folder) + "-wal")).isEmpty
        )
    }

    @Test func aDeliveryIsRepeatedUntilItIsFinishedAndWaitsForHiddenRows() throws {
        let node = try EventNode(hasEngine: true)
        let stream = try node.keep()
        func next() throws -> (delivery: Delivery, text: String)? {
            try node.file.nextDelivery(node.policies).map {
                ($0, String(decoding: $0.text, as: UTF8.self))
            }
        }
        try node.add([node.click(by: "a\tb\\\n")], to: stream)
        try node.add(
            [node.click(by: "hidden")],
            to: stream,
            ticket: EventTicket(number: 7, mark: 7, table: .serverBatches)
        )
        let first = try #require(try next())
        #expect(first.text.contains("\t" + #"a\tb\\\n"# + "\t") && !first.text.contains("hidden"))
        try node.restart()
        #expect(try next()?.text == first.text)
        try node.file.finish(first.delivery)
        #expect(try next() == nil)
        try node.file.apply([.settle(7, isKept: true)], node.policies, hasRoom: true, now: node.now)
        #expect(try next()?.text.contains("hidden") == true)
    }
}
