package import Flags
package import Service

/// The part `notifications` of a node's configuration.
package struct NotificationSettings: Hashable, Sendable {
    /// Sorted by name.
    package private(set) var channels: [ChannelSettings] = []
    /// How long a change of health must last before it is reported.
    package private(set) var healthDelayMilliseconds: UInt32 = 30_000
    package private(set) var tenants = TenantSettings()

    /// No channels.
    package init() {}

    /// Reads the part, if the configuration has it.
    package init(in configuration: DocumentReader, files: some SettingFiles) throws(FlagsError) {
        guard
            let part = try configuration.partIfAny(
                "notifications",
                ["channels", "health_delay_ms", "tenants"]
            )
        else { return }
        self.healthDelayMilliseconds = try part.whole(
            "health_delay_ms",
            default: self.healthDelayMilliseconds
        )
        self.tenants = try TenantSettings(in: part, files: files)
        let documents = try part.values("channels")
        guard documents.count <= NotificationLimits.channelsMax else {
            throw .setting(
                "there are more than \(NotificationLimits.channelsMax) notification channels"
            )
        }
        for (index, document) in documents.enumerated() {
            let channel = try part.within("notifications.channels[\(index)]") {
                () throws(FlagsError) in
                try ChannelSettings(document, files: files)
            }
            guard self[channel.name] == nil else {
                throw .setting("two notification channels have the name \(channel.name)")
            }
            self.channels.append(channel)
        }
        self.channels.sort { $0.name < $1.name }
    }

    /// The channel with this name.
    package subscript(name: String) -> ChannelSettings? { self.channels.first { $0.name == name } }
}
