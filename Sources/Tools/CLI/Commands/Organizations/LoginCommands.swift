internal import Accounts
internal import ArgumentParser
internal import BanderaCrypto
internal import Flags
internal import Glibc
internal import WebClient

/// The command `bandera login`.
struct LoginCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "login",
        abstract: "Sign in through the browser, and save a profile.",
        discussion: """
            The command shows a link and a code. Open the link on any device, sign in to the panel, and enter the code. \
            The command line then has your identity and permissions for \(SignIn.sessionMilliseconds / 3_600_000) hours. \
            Programs and pipelines use 'bandera token create' instead.

            JSON fields: actor, environment, profile.
            """
    )

    @Argument(
        help: ArgumentHelp(
            "The address of the panel, such as https://flags.example.com (default: that of the profile).",
            valueName: "url"
        )
    )
    var url: String?

    @OptionGroup var login: LoginOptions

    func run() async throws {
        _ = try self.login.output.format()
        let (path, known) = try self.login.saved()
        guard known == nil || known?.url != nil else {
            throw CommandFailure.setting(
                "\(path) was not made by 'bandera login', and would be replaced",
                next: "choose another name with --profile"
            )
        }
        guard let text = self.url ?? known?.url else {
            throw CommandFailure.usage(
                "the address of the panel is missing",
                next: "run 'bandera login https://flags.example.com'"
            )
        }
        let panel = try self.login.panel(at: text)
        let secret = TokenSecret.random(for: "login").text
        guard try await panel.settings(for: secret) == nil else { throw panel.strangeAnswer }
        let key = TerminalKey(secret: secret)
        let link = "\(panel.address)?key=\(key.text)"
        StandardStreams.error("Open \(link)\nand enter the code \(key.code)\n")
        Self.openBrowser(at: link)
        Interruption.endsProgram()
        let answer = try await panel.waitForSettings(for: secret)
        var profile = known?.url == panel.base ? known ?? Profile() : Profile()
        let reader = try CommandFailure.checking { () throws(FlagsError) in
            try DocumentReader(opening: answer, "the answer")
        }
        guard let actor = try? reader.text("actor"), let authority = try? reader.text("ca"),
            let endpoints = try? reader.texts("endpoints")
        else { throw panel.strangeAnswer }
        let usual = try? reader.text("environment")
        let isSameOrganization =
            usual == nil || profile.environment?.prefix { $0 != "/" } == usual?.prefix { $0 != "/" }
        profile.environment = isSameOrganization ? profile.environment ?? usual : usual
        (profile.url, profile.endpoints, profile.token) = (panel.base, endpoints, secret)
        try profile.save(at: path, authority: authority)
        for name in ["BANDERA_ENDPOINTS", "BANDERA_TOKEN", "BANDERA_CERTIFICATE"]
        where Files.environment[name]?.isEmpty == false {
            StandardStreams.warn(
                "\(name) is set, and overrides the profile in commands without --profile"
            )
        }
        let place = profile.environment.map { " in \($0)" } ?? ""
        let json = Value.document([
            "actor": .string(actor), "environment": .text(profile.environment ?? ""),
            "profile": .string(path),
        ])
        try self.login.answer(Table.printable("signed in as \(actor)\(place); saved \(path)"), json)
    }

    /// Does nothing without a desktop, and if no browser starts: the link is on the screen.
    private static func openBrowser(at link: String) {
        let hasDesktop = ["DISPLAY", "WAYLAND_DISPLAY"].contains {
            Files.environment[$0]?.isEmpty == false
        }
        guard Confirmation.isPossible, hasDesktop else { return }
        let words = unsafe [strdup("xdg-open"), strdup(link), nil]
        defer { for index in unsafe words.indices { unsafe free(words[index]) } }
        var child = pid_t()
        _ = unsafe posix_spawnp(&child, "xdg-open", nil, nil, words, environ)
    }
}

/// The command `bandera logout`.
struct LogoutCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "logout",
        abstract: "End the session that 'bandera login' has opened.",
        discussion: "JSON fields: profile."
    )

    @OptionGroup var login: LoginOptions

    func run() async throws {
        let (path, known) = try self.login.saved()
        guard var profile = known, let url = profile.url, let secret = profile.token else {
            throw CommandFailure(.failed, "\(path) has no session of 'bandera login'")
        }
        try await self.login.panel(at: url).endSession(of: secret)
        profile.token = nil
        try profile.save(at: path, authority: nil)
        try self.login.answer("signed out of \(url)", ["profile": .string(path)])
    }
}

/// The options of signing in and out.
struct LoginOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "The name of the profile (default: default); also BANDERA_PROFILE.",
            valueName: "name"
        )
    )
    var profile: String?

    @Option(
        name: .customLong("ca"),
        help: ArgumentHelp(
            "The CA certificate of the panel, if the system does not trust it.",
            valueName: "file"
        ),
        completion: .file(extensions: ["pem", "crt"])
    )
    var authority: String?

    @OptionGroup var output: OutputOptions

    /// The path of the profile, and its contents if it exists.
    fileprivate func saved() throws(CommandFailure) -> (path: String, profile: Profile?) {
        let named = [self.profile, Files.environment["BANDERA_PROFILE"]].compactMap(\.self).first {
            !$0.isEmpty
        }
        let path = try Profile.path(
            of: named ?? Profile.defaultName,
            environment: Files.environment
        )
        guard let bytes = try Files.read(path) else { return (path, nil) }
        return (path, try Profile.parse(bytes, path: path))
    }

    fileprivate func panel(at text: String) throws(CommandFailure) -> PanelLogin {
        try PanelLogin(
            text,
            client: WebClient(authorityPath: self.authority, timeoutMilliseconds: 10_000)
        )
    }

    fileprivate func answer(_ text: String, _ json: Value) throws(CommandFailure) {
        StandardStreams.output(
            Document(text: text) { $0.value(json) }.rendered(try self.output.format())
        )
    }
}
