import Accounts
import ClusterTestKit
import Testing
import VirtualCluster

struct TerminalSignInTests {
    private static let secret = "the secret of a terminal"
    private let key = TerminalKey(secret: Self.secret)
    private let admin: User
    private let ana: User
    private var terminal: User

    init() throws {
        self.admin = try Acme.start()
        self.ana = try self.admin.addMember("ana", role: "developer")
        self.terminal = self.admin
        self.terminal.token = Self.secret
    }

    private var page: String { "/panel/sign-in/terminal?key=\(self.key.text)" }

    private func status(_ method: String = "GET", _ step: String = "settings") throws -> Int {
        let connection = try self.terminal.open(
            method,
            "/panel/sign-in/terminal/\(step)",
            headers: ["host": "localhost:8080"]
        )
        return try self.admin.cluster.response(of: connection).status
    }

    private func signIn() throws {
        try #require(try self.ana.visitor().visit(self.page, ["code": self.key.code]).status == 200)
    }

    private var works: Bool {
        get throws { try self.terminal.request("GET", Acme.flags).status == 200 }
    }

    @Test func onlyTheCodeOfASignedInPersonOpensASession() throws {
        let stranger = Visitor(self.admin.cluster)
        #expect(try stranger.send(self.page, ["code": self.key.code]).status == 303)
        let browser = try self.ana.visitor()
        #expect(try !browser.visit(self.page).text.contains(self.key.code))
        #expect(try browser.visit(self.page, ["code": "0000-0000"]).status == 400)
        #expect(try self.status() == 401 && !self.works)
        try self.signIn()
        #expect(try self.status() == 200)
        #expect(try self.terminal.run("whoami")["actor"] == "member/acme/ana")
        try self.terminal.run("flag create dark")
        #expect(try self.terminal.outcome("flag on dark").status != 0)
    }

    @Test func anUnattendedBrowserIsNotEnough() throws {
        let browser = try self.ana.visitor()
        self.admin.cluster.skip(.seconds(3_600))
        #expect(try browser.send(self.page, ["code": self.key.code]).status == 303)
        #expect(try !self.works)
    }

    @Test func neitherTheLinkNorTheSecretIsACookie() throws {
        try self.signIn()
        for text in [self.key.text, Self.secret] {
            #expect(try Visitor(self.admin.cluster, session: text).send(Visitor.home).status == 303)
        }
        var holder = self.admin
        holder.token = self.key.text
        #expect(try holder.request("GET", Acme.flags).status == 401)
    }

    @Test(arguments: [
        "logout", "time", "member sign-out ana", "member remove ana", "token revoke ana",
    ])
    func theSessionEnds(with cause: String) throws {
        try self.signIn()
        try self.admin.cluster.restart()
        #expect(try self.works)
        switch cause {
        case "logout": #expect(try self.status("POST", "end") == 204)
        case "time": self.admin.cluster.skip(.seconds(13 * 3_600))
        default: try self.admin.run(cause)
        }
        #expect(try !self.works)
    }
}
