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
        (
            "postgres://me@db.example/x?sslmode=require&pgbouncer=true&supa=base-pooler.x", "",
            "verify-full"
        ),
        ("jdbc:postgresql://db.example/x?user=me&ssl=true", "", "verify-full"),
        ("host=db.example dbname=x sslmode=prefer", "", "verify-full"),
        ("postgres://me:a?b@localhost/x?hostaddr=192.0.2.1", "", "verify-full"),
        ("postgres://localhost,db.example/x?requiressl=0", "", "verify-full"),
        ("postgres://localhost/x?sslmode=disable", #", "ca": "ca.pem""#, "verify-full"),
        ("postgres://db.example/x?sslmode=require", #", "allow_plaintext": true"#, "require"),
        ("postgres://db.example/x?sslmode=disable", "", "disable"),
        ("postgres://127.0.0.1/x", "", "prefer"),
    ])
    func noParameterWeakensTLSUnnoticed(engine: String, more: String, mode: String) throws {
        let address = try #require(
            try self.read(#"{"engine": "\#(engine)"\#(more)}"#).engine as? Postgres
        ).address
        #expect(address.parameters["sslmode"] == mode && address.parameters["dbname"] == "x")
        #expect(address.isUnprotected == (mode == "disable"))
    }

    @Test(arguments: [
        (#"{"engine": "http://db.example:8123"}"#, "without TLS"),
        (#"{"engine": "mysql://db.example"}"#, "must look like"),
        (#"{"engine": "https://me:secret@db.example"}"#, "password_file"),
        (#"{"engine": "https://db.example/a;b"}"#, "database"),
        (#"{"engine": "https://db.example", "cluster": "main"}"#, "both cluster and servers"),
        (#"{"engine": "postgres://me:secret@db.example/x?nonsense=1"}"#, "nonsense"),
        (#"{"engine": "postgres://me:secret@[db/x"}"#, "not a URL"),
        (#"{"engine": "postgres://db.example/x?schema=a;b"}"#, "schema"),
        (#"{"user": "me"}"#, "without engine"),
        (#"{"bytes_max": 0}"#, "above 0"),
    ])
    func aMistakeIsNamedWithoutThePassword(json: String, cause: String) {
        let message = #expect(throws: FlagsError.self) { try self.read(json) }?.message ?? ""
        #expect(message.contains(cause) && !message.contains("secret"))
    }
}
