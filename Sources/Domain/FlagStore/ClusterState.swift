package import Flags

/// What all nodes of a cluster have agreed on about the cluster itself.
package struct ClusterState: Documented, Hashable {
    /// A stretch of the log that was begun by one leader's process.
    ///
    /// A cluster that was restored from a backup writes other changes under revisions that it has
    /// given before. Its leaders are other processes, so a revision together with its epoch names one
    /// state for ever.
    package struct Epoch: Documented, Hashable {
        /// The first revision in it.
        package var start: Revision
        /// Random, never 0.
        package var id: UInt64

        package init(start: Revision, id: UInt64) {
            self.start = start
            self.id = id
        }
    }

    /// The level that all nodes write and judge by, see ``FormatLevel``.
    package var format: UInt32
    /// Names this cluster, so that no other one's log is taken for its own; 0 before format level 2.
    package var id: UInt64
    /// The last epochs, in order; none before format level 2.
    package var epochs: [Epoch]
    /// Empty before format level 2.
    @Indirect package var notifications = NotificationState()
    /// The certificates that are no longer accepted, oldest revocation first; none before format
    /// level 2.
    package var revocations: [CertificateRevocation]
    /// The last recoveries and restores, oldest first.
    package var recoveries: [Recovery] = []
    /// The retention that an operator has set or an upgrade has kept; none before format level 4.
    package var ownRetention: RetentionState?

    /// The retention in force.
    package var retention: RetentionState {
        self.ownRetention
            ?? RetentionState(FormatRules(self.format).hasRetention ? .standard : .longest)
    }

    /// That of a new cluster, and of one that release 591e845 wrote.
    package init(
        format: UInt32 = FormatLevel.first,
        id: UInt64 = 0,
        epochs: [Epoch] = [],
        revocations: [CertificateRevocation] = []
    ) {
        self.format = format
        self.id = id
        self.epochs = epochs
        self.revocations = revocations
    }

    /// The epoch of a revision; 0 when it is not known, or no longer.
    package func epoch(at revision: Revision) -> UInt64 {
        self.epochs.last { $0.start <= revision }?.id ?? 0
    }

    /// Begins an epoch, unless the process led before without another in between.
    mutating func begin(_ epoch: UInt64, at revision: Revision) {
        guard epoch != 0, epoch != self.epochs.last?.id else { return }
        self.epochs.append(Epoch(start: revision, id: epoch))
        let surplus = self.epochs.count - FlagStoreLimits.epochsMax
        if surplus > 0 { self.epochs.removeFirst(surplus) }
    }
}

extension ClusterState {
    /// `format`, `id` in hexadecimal, `epochs`, `revocations`, `notifications`, `recoveries` and `retention`.
    package var document: Value {
        .document([
            "format": .whole(self.format),
            "id": .text(self.id == 0 ? "" : String(self.id, radix: 16)),
            "notifications": .documentIfAny(self.notifications),
            "recoveries": .documents(self.recoveries),
            "epochs": .documents(self.epochs),
            "revocations": .documents(self.revocations),
            "retention": self.ownRetention?.document ?? .null,
        ])
    }

    /// Reads `document`.
    package init(document: Value) throws(FlagsError) {
        let names = [
            "format", "id", "epochs", "revocations", "notifications", "recoveries", "retention",
        ]
        let reader = try DocumentReader(document, "a cluster's state", names)
        let id = try reader.text("id", default: "")
        guard let id = UInt64(id.isEmpty ? "0" : id, radix: 16) else {
            throw FlagsError(.invalidDocument, "a cluster has the id \"\(id)\"")
        }
        self.init(
            format: try reader.whole("format"),
            id: id,
            epochs: try reader.items("epochs"),
            revocations: try reader.items("revocations")
        )
        self.notifications = try reader.itemIfAny("notifications") ?? NotificationState()
        self.recoveries = try reader.items("recoveries")
        self.ownRetention = try reader.itemIfAny("retention")
    }
}

extension ClusterState.Epoch {
    /// `start`, and `id` in hexadecimal.
    package var document: Value {
        .document([
            "start": .whole(self.start.rawValue),
            "id": .string(String(self.id, radix: 16)),
        ])
    }

    /// Reads `document`.
    package init(document: Value) throws(FlagsError) {
        let reader = try DocumentReader(document, "an epoch", ["start", "id"])
        let text = try reader.text("id")
        guard let id = UInt64(text, radix: 16), id != 0 else {
            throw FlagsError(.invalidDocument, "an epoch has the id \"\(text)\"")
        }
        self.init(start: Revision(try reader.whole("start")), id: id)
    }
}
