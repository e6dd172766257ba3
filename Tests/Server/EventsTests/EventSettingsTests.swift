import Events
import Flags
import Testing

struct EventSettingsTests {
    private func read(_ json: String) throws -> EventSettings {
        let reader = try DocumentReader(
            try JSONReader.settings(Array(json.utf8)),
            "events",
            EventSettings.names
        )
        return try EventSettings(reader, secret: { $0 }, authority: { $0 })
    }

    @Test(arguments: [
        ("{}", SQLDialect.sqlite),
        (#"{"engine": "postgresql://bandera@db.example/flags"}"#, .postgres),
        (#"{"engine": "https://db.example:8443/flags", "user": "bandera"}"#, .clickHouse),
        (
            #"{"engine": "http://a:8123", "allow_plaintext": true, "cluster": "main", "servers": ["http://b:8123"]}"#,
            .clickHouse
        ),
    ])
    func oneSettingChoosesTheStorage(json: String, storage: SQLDialect) throws {
        #expect(try self.read(json).storage == storage)
    }

    @Test(arguments: [
        (#"{"engine": "http://db.example:8123"}"#, "without TLS"),
        (#"{"engine": "mysql://db.example"}"#, "must look like"),
        (#"{"engine": "https://me:secret@db.example"}"#, "password_file"),
        (#"{"engine": "https://db.example/a;b"}"#, "database"),
        (#"{"engine": "https://db.example", "cluster": "main"}"#, "both cluster and servers"),
        (#"{"engine": "postgres://me:secret@db.example/x?nonsense=1"}"#, "not a URL"),
        (#"{"user": "me"}"#, "without engine"),
        (#"{"bytes_max": 0}"#, "above 0"),
    ])
    func aMistakeIsNamedWithoutThePassword(json: String, cause: String) {
        let message = #expect(throws: FlagsError.self) { try self.read(json) }?.message ?? ""
        #expect(message.contains(cause) && !message.contains("secret"))
    }
}
