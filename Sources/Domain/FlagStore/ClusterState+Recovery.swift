package import Flags

extension ClusterState {
    /// A point at which this cluster took over the data of another one, after quorum loss or from a
    /// backup.
    package struct Recovery: Documented, Hashable {
        /// The id of the cluster whose nodes must stop; 0 if there is none, as after a restore.
        package internal(set) var previousID: UInt64
        /// The last revision that was taken over.
        package let kept: Revision
        /// The first revision of the new cluster.
        package let resumed: Revision

        package init(previousID: UInt64, kept: Revision, resumed: Revision) {
            self.previousID = previousID
            self.kept = kept
            self.resumed = resumed
        }

        /// When it happened, as its first revision tells.
        package var time: Timestamp {
            Timestamp(
                milliseconds: Int64(self.resumed.rawValue / FlagStoreLimits.revisionsPerMillisecond)
            )
        }

        /// `previous_id` in hexadecimal, `kept` and `resumed`.
        package var document: Value {
            .document([
                "previous_id": .string(String(self.previousID, radix: 16)),
                "kept": .whole(self.kept.rawValue),
                "resumed": .whole(self.resumed.rawValue),
            ])
        }

        /// Reads `document`.
        package init(document: Value) throws(FlagsError) {
            let names = ["previous_id", "kept", "resumed"]
            let reader = try DocumentReader(document, "a recovery", names)
            let text = try reader.text("previous_id")
            guard let id = UInt64(text, radix: 16) else {
                throw FlagsError(.invalidDocument, "a recovery has the cluster id \"\(text)\"")
            }
            self.init(
                previousID: id,
                kept: Revision(try reader.whole("kept")),
                resumed: Revision(try reader.whole("resumed"))
            )
        }
    }

    /// Whether this cluster replaced the cluster with this id.
    package func supersedes(_ id: UInt64) -> Bool {
        self.recoveries.contains { $0.previousID == id }
    }
}
