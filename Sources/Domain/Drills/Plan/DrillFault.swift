/// The ways in which a drill lets nodes fail, by their names in files.
package enum DrillFault: String, CaseIterable, Codable, Sendable {
    /// The process ends at once, as by SIGKILL.
    case kill
    /// The process stands still with open connections, as by SIGSTOP.
    case pause
    /// The node stops in an orderly way and starts again.
    case restart
    /// The leader hands over leadership.
    case transfer
    /// Nothing passes between the nodes and the others.
    case isolate
    /// Nothing passes between the nodes and certain others.
    case cutLink = "cut_link"
    /// Round trips between the nodes and others take longer.
    case delay
    /// Packets between the nodes and others are lost, and sent again.
    case loss
    /// Each synchronization of a file takes longer.
    case slowDisk = "slow_disk"
    /// Nothing can be written to the disk.
    case fullDisk = "full_disk"
    /// The wall clock is wrong.
    case clock
    /// A part of the log is damaged while the node is down.
    case corruptLog = "corrupt_log"
    /// The certificate expires while the node runs.
    case expireCertificate = "expire_certificate"
    /// One of the drill's relays in the region of each node ends at once.
    case killRelay = "kill_relay"
    /// Another organization sends costly requests to the node.
    case greedy
    /// Nothing but what the load does.
    case nothing

    /// Whether the node must allow drills: it is asked to fail, or its users can notice the load.
    package var needsPermission: Bool { ![.transfer, .killRelay, .nothing].contains(self) }

    /// Whether it affects links, which have a node at the other end.
    package var concernsLinks: Bool { self == .cutLink || self == .delay || self == .loss }

    /// Whether the node's process ends, and with it every connection.
    var endsProcess: Bool { self == .kill || self == .restart || self == .corruptLog }

    /// Whether a node with this fault has no part in the cluster.
    package var removesNode: Bool {
        switch self {
        case .kill, .pause, .restart, .isolate, .fullDisk, .corruptLog, .expireCertificate: true
        case .transfer, .cutLink, .delay, .loss, .slowDisk, .clock, .killRelay, .greedy, .nothing:
            false
        }
    }
}

/// Which way is cut when nodes are isolated.
package enum CutDirection: String, CaseIterable, Codable, Sendable {
    case both
    /// The nodes hear the others, and the others do not hear them.
    case outgoing
    /// The others hear the nodes, and the nodes do not hear them.
    case incoming
}
