/// The bounds and intervals that relays and nodes share.
package enum RelayLimits {
    /// How often a node replicates the changes among its relays.
    static let replicationInterval = Duration.seconds(1)
    /// How long an announcement waits for a change of the credentials.
    package static let holdMilliseconds: Int64 = 5_000
    /// A relay that has announced nothing for this long has gone.
    static let silenceMilliseconds: Int64 = 15_000
    /// The age at which a relay is recorded again; it expires at twice that.
    static let refreshMilliseconds: Int64 = 60_000
    /// How long health misses a relay that fell silent.
    static let lostMilliseconds: Int64 = 86_400_000
    /// Relays of one organization that a node lists; further ones are served all the same.
    static let perOrganizationMax = 10_000
    static let editsMax = 500
    /// Relays in one answer or announcement.
    package static let listedMax = 4_096
    /// Relays that one client is told of.
    static let announcedMax = 32
    /// Relays between the cluster and an application.
    package static let depthMax = 8
    /// A name, region or address.
    package static let textBytesMax = 255

    /// Whether a text can be a name, region or address.
    package static func isWellFormed(_ text: String) -> Bool {
        text.utf8.count <= self.textBytesMax && text.utf8.allSatisfy { (0x20..<0x7F).contains($0) }
    }
}
