import BanderaCrypto
import ClusterTestKit
import Testing
import VirtualCluster
import WebClient

private let channels = "\(Acme.path)/channels"
private let hook = Inbox(name: "private-path")

struct TenantChannelTests {
    private func start(tenants: JSON) throws -> User {
        try Acme.start(
            on: VirtualCluster(settings: ["BANDERA__NOTIFICATIONS__TENANTS": "\(tenants)"])
        )
    }

    @Test func localReceiversAndMailAreRejectedByDefault() throws {
        let admin = try self.start(tenants: ["contact": "platform@example.com"])
        let chat = try admin.request(
            "PUT",
            "\(channels)/chat",
            ["kind": "slack", "url": "http://127.0.0.1:8080/hidden"]
        )
        #expect(chat.status == 400)
        #expect(chat.text.contains("platform@example.com"))
        #expect(!chat.text.contains("hidden"))
        let mail = try admin.request(
            "PUT",
            "\(channels)/mail",
            ["kind": "email", "recipients": ["a@example.com"]]
        )
        #expect(mail.text.contains("no mail server"))
    }

    @Test func failedTestMessagesAreRateLimited() throws {
        let admin = try Acme.start()
        try admin.saveHook()
        admin.cluster.web.serve { _ in .failure(WebClientError(WebClientError.notAllowed)) }
        let statuses = try (0...20).map { _ in
            try admin.request("POST", "\(channels)/hook/test").status
        }
        #expect(statuses.first == 200)
        #expect(statuses.contains(429))
    }

    @Test func aChannelGetsOnlyItsOwnEventsWhileItIsEnabled() throws {
        let admin = try Acme.start()
        let other = try admin.createOrganization("globex")
        try admin.send("PUT", Acme.staging, [:])
        try admin.rollBack("earlier")
        try admin.saveHook(["environments": ["production"]])
        try admin.rollBack("foreign", in: other)
        try admin.rollBack("staged", in: Acme.staging)
        try admin.rollBack("own")
        try admin.waitForLog { !$0.array.isEmpty }
        #expect(try admin.sentFlags() == ["own"])
        try admin.cluster.event("emergency_rollback", to: hook, ["flag": "own"])

        try admin.saveHook(["disabled": true])
        try admin.rollBack("meanwhile")
        try admin.send("PUT", "\(channels)/hook", ["kind": "webhook"])
        try admin.rollBack("later", in: Acme.staging)
        try admin.waitForLog { $0.array.count > 1 }
        #expect(try admin.sentFlags() == ["own", "later"])

        let audit = try admin.output("audit --organization acme -o json")
        #expect(audit.contains("notification_channel"))
        let shown = try admin.request("GET", channels).text + audit
        for secret in [Inbox.secret, hook.name] { #expect(!shown.contains(secret)) }

        try admin.send("DELETE", "\(channels)/hook")
        try admin.saveHook()
        #expect(try admin.log() == [])
    }

    @Test func aNewLeaderContinues() throws {
        let cluster = try VirtualCluster(nodes: 3)
        let admin = try Acme.start(on: cluster)
        try admin.saveHook()
        try admin.rollBack("first")
        try admin.waitForLog { !$0.array.isEmpty }
        #expect(try admin.sentFlags() == ["first"])
        cluster.answer(503)
        for key in ["second", "third"] { try admin.rollBack(key) }
        try admin.waitForLog { $0[0]["error"] == "HTTP 503" }
        let sender = try #require(admin.log()[0]["node"].int)
        try admin.run("cluster transfer")
        try admin.waitForLog { ![nil, sender].contains($0[0]["node"].int) }
        let attempts = try admin.sentFlags().count
        cluster.answer(200)
        try admin.waitForLog { $0.each("result") == ["delivered", "delivered", "delivered"] }
        #expect(try admin.sentFlags()[attempts...] == ["second", "third"])
    }

    @Test func mailUsesTheServerOfTheOperator() throws {
        let server: JSON = [
            "url": "smtp://mail.invalid", "from": "flags@example.com", "allow_plaintext": true,
        ]
        let admin = try self.start(tenants: ["mail": server])
        try admin.channel(
            "put mail --kind email --to ana@example.com,luis@example.com --language es"
        )
        #expect(try admin.channel("test mail")["delivery"]["result"] == "delivered")
        let mail = try #require(admin.cluster.web.mails.first)
        let lines = mail.text.replacing("\r\n ", with: " ").split(separator: "\r\n")
        #expect(lines.contains("To: ana@example.com, luis@example.com"))
        let subject = try #require(lines.first { $0.hasPrefix("Subject: ") })
        let bytes = subject.matches(of: /\?B\?(.*?)\?=/).flatMap { Base64.decode($0.1) ?? [] }
        #expect(String(decoding: bytes, as: UTF8.self).contains("Mensaje de prueba"))
        try admin.channel("remove mail")
        #expect(try admin.channel("list")["channels"] == [])
    }

    @Test func commandsManageAWebhook() throws {
        let admin = try Acme.start()
        let secret = try admin.channel("put hook --kind webhook --url \(hook.url)")["secret"].string
        #expect(
            try !admin.channel("put hook --events flag_changed").members.keys.contains("secret")
        )
        try admin.channel("test hook")
        try admin.cluster.verify(#require(admin.cluster.requests(to: hook).first), secret: secret)
        try admin.waitForLog { !$0.array.isEmpty }
        #expect(try !admin.channel("log hook")["deliveries"].array.isEmpty)
        let listed = try admin.channel("list")["channels"]
        #expect(listed.each("name") == ["hook"])
        #expect(listed[0]["events"] == ["flag_changed"])

        #expect(try admin.send("DELETE", "\(channels)/hook?dry_run=true")["dry_run"] == true)
        let outdated = try admin.request(
            "DELETE",
            "\(channels)/hook",
            headers: ["If-Match": #""1""#]
        )
        #expect(outdated.status == 412)
        #expect(try !admin.log().array.isEmpty)
    }

    @Test func onlyAdministratorsManageChannels() throws {
        let admin = try Acme.start()
        try admin.saveHook()
        let manager = try admin.createToken("manager", role: "release_manager")
        let owner = try admin.createToken("owner", role: "organization_admin")
        #expect(try manager.request("GET", channels).status == 403)
        #expect(try owner.request("PUT", "\(channels)/hook", ["kind": "webhook"]).status == 200)
    }
}

extension User {
    fileprivate func saveHook(_ fields: JSON = [:]) throws {
        let channel: JSON = ["kind": "webhook", "url": "\(hook.url)", "secret": "\(Inbox.secret)"]
        try self.send("PUT", "\(channels)/hook", channel.merging(fields))
    }

    @discardableResult
    fileprivate func channel(_ command: String) throws -> JSON {
        try self.run("notification channel \(command) --organization acme")
    }

    /// The deliveries of the only channel, newest first.
    fileprivate func log() throws -> JSON { try self.get(channels)["channels"][0]["deliveries"] }

    fileprivate func waitForLog(_ condition: (JSON) -> Bool) throws {
        try self.cluster.wait(for: "the delivery log") { try condition(self.log()) }
    }

    /// The flag of each attempt, including those that failed.
    fileprivate func sentFlags() throws -> [String] {
        try self.cluster.messages(to: hook).map { $0["data"]["flag"].string }
    }
}
