internal import BanderaWire
internal import Gateway
internal import Markup
internal import Service

/// Signs people in and out.
struct SignInRoute {
    let request: WebRequest
    let visit: PanelVisit
    let backend: any PanelBackend

    /// The answer to a request without a valid session.
    static func redirect(from request: WebRequest) -> WebResponse {
        .redirect(to: PanelAddress.signIn)
    }

    /// The response at a path below the root; `nil` if the path is another one's.
    func response(at path: [String]) async throws -> WebResponse? {
        switch (self.request.verb, path) {
        case ("GET", ["sign-in"]): SignInPage(language: self.visit.language()).response
        case ("POST", ["sign-in"]): await self.signIn(with: try PanelForm(self.request)["token"])
        case ("POST", ["sign-out"]):
            .redirect(to: PanelAddress.signIn, [self.visit.set(.session, "")])
        default: nil
        }
    }

    private func signIn(with token: String) async -> WebResponse {
        let state = await self.backend.state()
        do {
            let session = try self.backend.access.signIn(
                with: token,
                in: state.store,
                now: state.now
            )
            return .redirect(
                to: PanelAddress.home,
                [self.visit.set(.session, session, seconds: Session.seconds)]
            )
        } catch {
            return SignInPage(language: self.visit.language(), failure: error.message).response
        }
    }
}
