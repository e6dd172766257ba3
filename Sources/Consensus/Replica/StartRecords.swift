package import PeerProtocol
package import Raft

/// What this node remembers of the starts and the disks of others, to recognise an older copy.
///
/// A disk keeps every committed entry that it ever held, and a data folder never counts the same
/// start twice. A node that contradicts either was restored from an older copy: it has forgotten
/// votes and acknowledgements that others rely on.
package struct StartRecords: Sendable {
    /// What is known of one node.
    package struct Record: Hashable, Sendable {
        /// 0 while it is not known.
        package var diskID: UInt64 = 0
        /// The number of its last start; 0 while none was counted.
        package var number: UInt64 = 0
        /// Which process that start was of.
        package var incarnation: UInt64 = 0
        /// The greatest index that is committed and on its disk.
        package var position = LogIndex.zero

        package init() {}
    }

    private var records: [NodeID: Record] = [:]

    package init() {}

    package subscript(_ node: NodeID) -> Record? { self.records[node] }

    /// Takes note of the start that a node names; returns whether the node may be listened to.
    ///
    /// What an earlier process sent and what came late is refused as well. That does no harm: the
    /// refusal names that process, and the one that runs now is not meant.
    package mutating func admit(_ start: ProcessStart, of node: NodeID, diskID: UInt64) -> Bool {
        var record = self.record(of: node, diskID: diskID)
        if start.number == record.number { return start.incarnation == record.incarnation }
        guard start.number > record.number, start.lastIndex >= record.position else { return false }
        record.number = start.number
        record.incarnation = start.incarnation
        self.set(record, of: node)
        return true
    }

    /// Takes note that a node has everything on its disk that is committed through `position`.
    package mutating func note(_ position: LogIndex, on node: NodeID) {
        var record = self.records[node] ?? Record()
        guard position > record.position else { return }
        record.position = position
        self.set(record, of: node)
    }

    /// Takes over what a leader wrote down: it holds although this node restarted meanwhile.
    package mutating func learn(_ directory: Directory) {
        for member in directory.members where member.starts > 0 {
            var record = self.record(of: member.id, diskID: member.diskID)
            if member.starts > record.number {
                record.number = member.starts
                record.incarnation = member.incarnation
            }
            record.position = max(record.position, member.position)
            self.set(record, of: member.id)
        }
    }

    /// What is known of a node with this disk: another one has a history of its own, and whether
    /// the node may have it is another question.
    private func record(of node: NodeID, diskID: UInt64) -> Record {
        var record = self.records[node] ?? Record()
        guard diskID != 0 else { return record }
        if record.diskID != 0, record.diskID != diskID { record = Record() }
        record.diskID = diskID
        return record
    }

    private mutating func set(_ record: Record, of node: NodeID) {
        guard self.records[node] != nil || self.records.count < ReplicaLimits.strangersMax else {
            return
        }
        self.records[node] = record
    }
}
