internal import Flags

/// The recipients of e-mail channels, which the state machine edits when a person leaves.
///
/// `TenantChannel` defines the resource.
extension FlagStore {
    func channels(sendingTo name: String, of organization: String) -> [Resource] {
        self.resources("notification_channel", of: organization).filter { channel in
            channel.recipients.contains { MemberName.isSame($0, name) }
        }
    }

    /// Takes an address out of channels, and removes those that have no other.
    mutating func removeRecipient(
        _ name: String,
        from channels: [Resource],
        _ stamp: CommandStamp
    ) -> [Effect] {
        channels.map { before in
            let others = before.recipients.filter { !MemberName.isSame($0, name) }
            guard !others.isEmpty else { return self.remove(before) }
            var after = before
            after.content = .object(
                before.content.adding(["recipients": .texts(others)], overwrites: true)
            )
            // Where these are absent, they stand for the revision, which changes now.
            let first = Value.revision(before.revision)
            after.unrecorded = .object(
                before.unrecorded.adding(["created": first, "start": first], overwrites: false)
            )
            after.revision = stamp.revision
            return self.keep(after)
        }
    }
}

extension Resource {
    fileprivate var recipients: [String] {
        (try? DocumentReader(opening: self.content, "a channel").texts("recipients")) ?? []
    }
}

extension Value {
    /// The fields of an object together with others, sorted.
    fileprivate func adding(_ others: [String: Value], overwrites: Bool) -> [Field] {
        guard case .object(let fields) = self else { return [] }
        return others.merging(fields.map { ($0.name, $0.value) }) { overwrites ? $0 : $1 }
            .map { Field(name: $0, value: $1) }.sorted { $0.name < $1.name }
    }
}
