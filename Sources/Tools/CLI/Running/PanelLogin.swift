internal import Accounts
internal import Flags
internal import WebClient

/// The requests with which the command line signs in to a panel, and out of it.
struct PanelLogin {
    /// The address of the panel without `/panel`.
    let base: String
    private let client: WebClient

    /// Reads an address as people copy it: of any page of the panel, and with or without its scheme.
    init(_ text: String, client: WebClient) throws(CommandFailure) {
        let typed = text.contains("://") ? text : "https://" + text
        let parts = typed.prefix { $0 != "?" && $0 != "#" }.split(separator: "/")
        let path = parts.dropFirst(2).prefix { $0 != "panel" }
        self.base =
            parts.count < 2 ? "" : ([parts[0] + "/", parts[1]] + path).joined(separator: "/")
        self.client = client
        guard RemoteURL(self.base) != nil else {
            throw .usage(
                "'\(Table.printable(text))' is not the address of a panel: expected https://HOST, or http://localhost:PORT"
            )
        }
    }

    /// The page on which a person confirms the code.
    var address: String { ([self.base, "panel"] + TerminalKey.path).joined(separator: "/") }

    /// The failure if the server is no panel, or one of an earlier release.
    var strangeAnswer: CommandFailure {
        CommandFailure(
            .failed,
            "\(self.base) does not answer as a panel of version 0.4 or later does",
            next:
                "check the address; with an earlier version, use a token (see 'bandera explain settings')"
        )
    }

    /// The settings for a profile; `nil` until a person has confirmed the secret.
    func settings(for secret: String) async throws(CommandFailure) -> Value? {
        let response = try await self.send("settings", as: secret, body: nil)
        if response.status == 401 { return nil }
        guard response.status < 500 else {
            throw CommandFailure(
                .unavailable,
                "\(self.base) answers with status \(response.status)"
            )
        }
        guard response.status == 200, let settings = try? JSONReader.value(response.body) else {
            throw self.strangeAnswer
        }
        return settings
    }

    /// Asks every second, through outages, for as long as a link of the panel is valid.
    func waitForSettings(for secret: String) async throws -> Value {
        for _ in 0..<SignIn.linkMilliseconds / 1_000 {
            try await Task.sleep(for: .seconds(1))
            do throws(CommandFailure) {
                if let settings = try await self.settings(for: secret) { return settings }
            } catch {
                guard error.status == .unavailable else { throw error }
            }
        }
        throw CommandFailure.cancelled("nobody entered the code", next: "run 'bandera login' again")
    }

    func endSession(of secret: String) async throws(CommandFailure) {
        guard try await self.send("end", as: secret, body: "").status == 204 else {
            throw CommandFailure(
                .unavailable,
                "\(self.base) did not end the session",
                next: "try again"
            )
        }
    }

    private func send(
        _ step: String,
        as secret: String,
        body: String?
    ) async throws(CommandFailure) -> IncomingResponse {
        guard let url = RemoteURL("\(self.address)/\(step)") else { throw self.strangeAnswer }
        var request = OutgoingRequest(url)
        (request.body, request.headers) = (body, [("authorization", "Bearer \(secret)")])
        do {
            return try await self.client.send(request)
        } catch {
            throw CommandFailure(
                .unavailable,
                "cannot reach \(self.base): \(error.message)",
                next: "check the address; for a private CA, use --ca"
            )
        }
    }
}
