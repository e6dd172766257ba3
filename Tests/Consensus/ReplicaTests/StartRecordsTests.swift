import PeerProtocol
import Raft
import Replica
import Testing

/// Who is an older copy of itself, by what it says of its start.
struct StartRecordsTests {
    private let node = NodeID(2)

    private func start(_ number: UInt64, _ incarnation: UInt64, last: UInt64) -> ProcessStart {
        ProcessStart(number: number, incarnation: incarnation, lastIndex: LogIndex(last))
    }

    /// `#expect` takes no call that changes something.
    private func expect(
        _ isAdmitted: Bool,
        is expected: Bool,
        at location: SourceLocation = #_sourceLocation
    ) {
        #expect(isAdmitted == expected, sourceLocation: location)
    }

    @Test func aRestartWithEverythingIsAdmitted() {
        var records = StartRecords()
        self.expect(records.admit(self.start(1, 10, last: 0), of: self.node, diskID: 7), is: true)
        records.note(LogIndex(50), on: self.node)
        records.note(LogIndex(40), on: self.node)
        self.expect(records.admit(self.start(1, 10, last: 0), of: self.node, diskID: 7), is: true)
        self.expect(records.admit(self.start(3, 30, last: 50), of: self.node, diskID: 7), is: true)
        #expect(records[self.node]?.number == 3)
        #expect(records[self.node]?.position == LogIndex(50))
    }

    @Test func aStartWithoutACommittedEntryIsRefused() {
        var records = StartRecords()
        self.expect(records.admit(self.start(4, 10, last: 0), of: self.node, diskID: 7), is: true)
        records.note(LogIndex(50), on: self.node)
        self.expect(records.admit(self.start(5, 20, last: 49), of: self.node, diskID: 7), is: false)
        // It is refused for ever, and what it said is not remembered.
        self.expect(records.admit(self.start(6, 30, last: 49), of: self.node, diskID: 7), is: false)
        #expect(records[self.node]?.number == 4)
    }

    @Test func aNumberThatIsCountedTwiceIsRefused() {
        var records = StartRecords()
        self.expect(records.admit(self.start(4, 10, last: 9), of: self.node, diskID: 7), is: true)
        self.expect(records.admit(self.start(4, 20, last: 9), of: self.node, diskID: 7), is: false)
        self.expect(records.admit(self.start(3, 30, last: 9), of: self.node, diskID: 7), is: false)
        self.expect(records.admit(self.start(4, 10, last: 9), of: self.node, diskID: 7), is: true)
    }

    @Test func anotherDiskBeginsAnew() {
        var records = StartRecords()
        self.expect(records.admit(self.start(4, 10, last: 9), of: self.node, diskID: 7), is: true)
        records.note(LogIndex(50), on: self.node)
        self.expect(records.admit(self.start(1, 20, last: 0), of: self.node, diskID: 8), is: true)
    }

    @Test func whatAReleasedNodeHadCountsAfterItsUpgrade() {
        var records = StartRecords()
        records.note(LogIndex(50), on: self.node)
        self.expect(records.admit(self.start(1, 20, last: 49), of: self.node, diskID: 7), is: false)
        self.expect(records.admit(self.start(1, 10, last: 50), of: self.node, diskID: 7), is: true)
    }

    @Test func theDirectoryIsBelievedLikeTheNodeItself() {
        var records = StartRecords()
        var member = TestCluster.member(2)
        member.diskID = 7
        member.starts = 4
        member.incarnation = 10
        member.position = LogIndex(50)
        records.learn(Directory(members: [member]))
        // The process that it names may have begun with less.
        self.expect(records.admit(self.start(4, 10, last: 9), of: self.node, diskID: 7), is: true)
        self.expect(records.admit(self.start(4, 20, last: 60), of: self.node, diskID: 7), is: false)
        self.expect(records.admit(self.start(5, 30, last: 49), of: self.node, diskID: 7), is: false)
        self.expect(records.admit(self.start(5, 30, last: 50), of: self.node, diskID: 7), is: true)
        records.learn(Directory(members: [member]))
        #expect(records[self.node]?.number == 5)
    }
}
