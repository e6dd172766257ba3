/// Marks by which all nodes recognize batches and events that were already counted.
///
/// Nodes choose the keys and values. The state machine only stores them, and refuses a usage batch whose keys
/// another node has written meanwhile.
package struct EventMarks: Hashable, Sendable {
    /// A table of an organization's marks.
    ///
    /// Each has its own limit, so that web pages cannot displace the marks of servers, nor events those of
    /// batches.
    package enum Table: UInt32, Hashable, Sendable, CaseIterable {
        case serverBatches
        case serverEvents
        case publicBatches
        case publicEvents
    }

    /// A hash and its value.
    package struct Mark: Hashable, Sendable {
        package let key: UInt64
        package let value: UInt64

        package init(key: UInt64, value: UInt64) {
            self.key = key
            self.value = value
        }
    }

    package var organization: String
    package var table: Table
    /// In a usage batch, the revision at which the node has read the keys; in the store, that of the batch.
    package var revision: Revision
    package var marks: [Mark]

    package init(organization: String, table: Table, revision: Revision, marks: [Mark]) {
        self.organization = organization
        self.table = table
        self.revision = revision
        self.marks = marks
    }
}
