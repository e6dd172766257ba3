import BanderaClientProtocol
import Events
import Flags
import PropertyTestKit
import SQLite
import SizeTestKit
import Synchronization
import Testing

/// Keeps the users of the rows that it takes, and the statements that it gets.
private final class PickyEngine: EventEngine {
    let dialect = SQLDialect.postgres
    let table = "feature_usage"
    let users = Mutex(Set<String>())
    let statements = Mutex([String]())
    let inserts = Mutex([[String]]())
    private let failure: @Sendable (String) -> EventError?

    init(_ failure: @escaping @Sendable (String) -> EventError? = { _ in nil }) {
        self.failure = failure
    }

    func insert(_ rows: [UInt8]) throws(EventError) {
        let users = String(decoding: rows, as: UTF8.self).split(separator: "\n").map {
            String($0.split(separator: "\t", omittingEmptySubsequences: false)[12])
        }
        self.inserts.withLock { $0.append(users) }
        for user in users { if let error = self.failure(user) { throw error } }
        self.users.withLock { $0.formUnion(users.filter { $0 != "probe" }) }
    }

    func select(_ sql: String, _ visit: ([String]) throws(EventError) -> Void) {
        self.statements.withLock { $0.append(sql) }
    }

    func prepare() {}
    func inspect() -> EngineState { EngineState() }
    func delete(from stream: UInt64, where condition: String?) -> Bool { true }
    func glance(at columns: String, where condition: String) -> [[String]] { [] }
    func streams(where condition: String) -> String { "" }
}

struct EngineDutyTests {
    @Test(arguments: TestSize.sample(0..<5 as Range<UInt64>))
    func aBadRowCostsOneRow(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        let node = try EventNode(hasEngine: true)
        let streams = [try node.keep(), try node.keep("zeta")]
        let users = ["bad"] + (0..<300).map { random.isOne(in: 10) ? "bad" : "u\($0)" }
        for user in users { try node.add([node.click(by: user)], to: random.pick(streams)) }
        let engine = PickyEngine { $0 == "bad" ? EventError("no", rejection: "22P05") : nil }
        while let delivery = try node.file.nextDelivery(node.policies) {
            try node.file.finish(delivery, without: try engine.deliver(delivery, now: node.now))
        }
        #expect(engine.users.withLock { $0 } == Set(users).subtracting(["bad"]))
        #expect(
            node.file.losses == [.rejected: UInt64(users.count { $0 == "bad" })]
                && node.file.backlog == 0
        )
    }

    @Test func aRejectedBatchIsInsertedWholeOnlyOnce() throws {
        let node = try EventNode(hasEngine: true)
        try node.add([node.click(by: "ana"), node.click(by: "bad")], to: try node.keep())
        let engine = PickyEngine { $0 == "bad" ? EventError("no", rejection: "22P05") : nil }
        let delivery = try #require(try node.file.nextDelivery(node.policies))
        #expect(try engine.deliver(delivery, now: node.now).rows.map(\.code) == ["22P05"])
        #expect(engine.inserts.withLock { $0 } == [["ana", "bad"], ["ana"], ["bad"], ["bad"]])
    }

    @Test(arguments: 1...5)
    func aRuleThatIsDroppedDuringTheSearchCostsNoRow(rejections: Int) throws {
        let node = try EventNode(hasEngine: true)
        try node.add(["ana", "bo", "cy"].map { node.click(by: $0) }, to: try node.keep())
        let calls = Atomic(0)
        let engine = PickyEngine { _ in
            calls.add(1, ordering: .relaxed).newValue <= rejections
                ? EventError("no", rejection: "23514") : nil
        }
        let delivery = try #require(try node.file.nextDelivery(node.policies))
        #expect(try engine.deliver(delivery, now: node.now).rows.isEmpty)
        #expect(engine.users.withLock { $0 } == ["ana", "bo", "cy"])
    }

    @Test func manyBadRowsDoNotHoldAnotherTenantsEvents() throws {
        let node = try EventNode(hasEngine: true)
        let (odd, plain) = (try node.keep(), try node.keep("zeta"))
        let engine = PickyEngine { $0 == "bad" ? EventError("no", rejection: "22P05") : nil }
        func deliver() throws {
            let delivery = try #require(try node.file.nextDelivery(node.policies))
            try node.file.finish(delivery, without: try engine.deliver(delivery, now: node.now))
        }
        func gaps() throws -> (lost: UInt64, undelivered: UInt64) {
            let page = try node.pages(
                LocalEventsRequest(selection: node.all(of: odd), reading: .gaps)
            )[0]
            return (page.lost, page.undelivered)
        }
        try node.add(
            Array(repeating: node.click(by: "bad"), count: 1_200) + [node.click(by: "good")],
            to: odd
        )
        for user in ["ana", "bo"] {
            try node.add([node.click(by: user)], to: plain)
            try deliver()
            #expect(engine.users.withLock { $0.contains(user) })
            #expect(try gaps().undelivered > 1_000 && gaps().lost + gaps().undelivered == 1_201)
            try node.restart()
        }
        while node.file.backlog > 0 { try deliver() }
        #expect(try gaps() == (1_200, 0) && engine.users.withLock { $0.contains("good") })
    }

    @Test(arguments: [
        EventError("down"), EventError("a column may not be null", rejection: "23502"),
    ])
    func aFailureOfAllRowsLosesNone(error: EventError) throws {
        let node = try EventNode(hasEngine: true)
        try node.add([node.click(by: "ana")], to: try node.keep())
        let delivery = try #require(try node.file.nextDelivery(node.policies))
        #expect(throws: error) { try PickyEngine { _ in error }.deliver(delivery, now: node.now) }
    }

    @Test func theQuotaLeavesWitnessesDuringAnOutage() throws {
        var quotas = EventQuotas()
        quotas.bytes = 20_000
        let node = try EventNode(quotas: quotas, hasEngine: true)
        let stream = try node.keep()
        func add() throws { try node.add((0..<100).map { node.click(by: "u\($0)") }, to: stream) }
        try add()
        try node.file.finish(try #require(try node.file.nextDelivery(node.policies)))
        for _ in 0..<5 { try add() }
        #expect(node.file.losses[.quota] != nil && node.file.bytes <= quotas.bytes)
        try node.restart()
        #expect(try node.file.witnesses(node.policies, now: node.now).count == 16)
    }

    @Test func aSuspectThatIsDeliveredLateBecomesAWitness() throws {
        let node = try EventNode(hasEngine: true)
        let (odd, plain) = (try node.keep(), try node.keep("zeta"))
        try node.add(
            Array(repeating: node.click(by: "bad"), count: 200) + [node.click(by: "late")],
            to: odd
        )
        try node.add((0..<20).map { node.click(by: "u\($0)") }, to: plain)
        let engine = PickyEngine { $0 == "bad" ? EventError("no", rejection: "22P05") : nil }
        while let delivery = try node.file.nextDelivery(node.policies) {
            try node.file.finish(delivery, without: try engine.deliver(delivery, now: node.now))
            let expected = engine.users.withLock { $0.contains("late") } ? 17 : 16
            #expect(try node.file.witnesses(node.policies, now: node.now).count == expected)
        }
        #expect(engine.users.withLock { $0.contains("late") })
    }

    @Test func anErasureDeletesInheritedWitnessesAtOnce() throws {
        let (leaving, heir) = (try EventNode(hasEngine: true), try EventNode(hasEngine: true))
        let stream = try leaving.keep()
        try leaving.add([leaving.click(by: "ana"), leaving.click(by: "bo")], to: stream)
        try leaving.file.finish(try #require(try leaving.file.nextDelivery(leaving.policies)))
        let parcel = try leaving.file.nextParcel(for: 2, leaving.policies, now: leaving.now)
        func inherited() throws -> Int64? {
            try Database(path: EventFile.path(in: heir.folder)).value(
                Int64.self,
                sql: "SELECT count(*) FROM inherited"
            )
        }
        try heir.file.maintain(leaving.policies, leaving.store, now: heir.now)
        try heir.file.adopt(parcel, leaving.policies, now: heir.now)
        #expect(try inherited() == 2)
        leaving.put(stream.erasure(of: ["ana"], now: leaving.now), of: "acme")
        try heir.file.erase(in: stream.id, leaving.policies)
        #expect(try inherited() == 1)
        try heir.file.adopt(parcel, leaving.policies, now: heir.now)
        #expect(try inherited() == 1)
    }

    @Test func anErasureStaysDueWhileAnOlderDeliveryIsUnderWay() throws {
        let node = try EventNode(hasEngine: true)
        let stream = try node.keep()
        func round() throws -> Int {
            for deletion in node.file.deletions(node.policies, now: node.now) {
                try node.file.finish(deletion)
            }
            return node.file.deletions(node.policies, now: node.now).count
        }
        try node.add([node.click(by: "ana")], to: stream)
        let delivery = try #require(try node.file.nextDelivery(node.policies))
        node.put(stream.erasure(of: ["ana"], now: node.now), of: "acme")
        try node.maintain()
        #expect(try round() == 1)
        try node.file.finish(delivery)
        #expect(try round() == 0)
        try node.restart()
        #expect(node.file.deletions(node.policies, now: node.now).count == 2)
    }

    @Test func queriesHideEveryErasureThatTheEngineHasNotFinished() throws {
        let node = try EventNode(hasEngine: true)
        let stream = try node.keep()
        for batch in 0..<40 {
            node.put(
                stream.erasure(of: (0..<100).map { "u\(batch)-\($0)" }, now: node.now),
                of: "acme"
            )
        }
        node.now = node.now.advanced(by: 2 * EventLimits.day)
        try node.maintain()
        func hiddenUsers() throws -> Int {
            let engine = PickyEngine()
            _ = try engine.read(
                LocalEventsRequest(selection: node.all(of: stream), reading: .newest),
                without: try node.file.hidden(in: stream.id, node.policies).get()
            )
            return engine.statements.withLock { $0[0] }.split(separator: " ").count { $0 == "WHEN" }
        }
        #expect(try hiddenUsers() == 4_000)
        while let deletion = node.file.deletions(node.policies, now: node.now).last {
            try node.file.finish(deletion)
        }
        #expect(try hiddenUsers() == 2_500)
    }
}
