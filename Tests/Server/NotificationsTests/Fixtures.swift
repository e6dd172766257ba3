import Flags
import Notifications
import Service

/// The content of each file is its path.
struct NamedFiles: SettingFiles {
    func secret(at path: String) -> String { path }
    func authority(at path: String) -> String { path }
}

let start = Timestamp(milliseconds: 1_770_000_000_000)
let slack = #""name": "ops", "type": "slack", "url": "https://chat.example.com/x""#
let email = #""name": "ops", "type": "email", "url": "smtp://example.com", "from": "a@example.com""#

func settings(_ channel: String) throws -> NotificationSettings {
    let file = try JSONReader.value(#"{"notifications": {"channels": [{\#(channel)}]}}"#)
    return try NotificationSettings(in: DocumentReader(opening: file, "it"), files: NamedFiles())
}

func alert(
    _ kind: Alert.Kind = .emergencyRollback,
    in place: EnvironmentID = "acme/production",
    id: String = "7-a"
) -> NotificationEvent {
    let alert = Alert(
        id: Revision(7),
        environment: place,
        flag: "pay",
        kind: kind,
        message: "m",
        raisedAt: start,
        raisedBy: "ana"
    )
    return NotificationEvent(id: id, .alert(alert), at: start)
}
