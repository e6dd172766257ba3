internal import BanderaWire
internal import Flags
internal import Gateway
internal import Markup
internal import Service
internal import Views

/// Keeps an open page current: renders it after each change, and sends it if it differs.
///
/// Each round checks the session and the right again, so the stream ends with them.
struct LivePage {
    let type: any PanelPage.Type
    let first: PanelContext
    let backend: any PanelBackend

    /// Runs until the browser leaves, or the page can no longer be shown.
    func run() async -> WebResponse {
        let (backend, address) = (self.backend, self.first.address)
        var shown = ""
        for await _ in await backend.changes(of: address.environment.organization) {
            let start = ContinuousClock.now
            do {
                let (context, html) = try await backend.inTurn(
                    of: address.environment.organization,
                    self.render
                )
                let update = Value.document([
                    "revision": .string(context.format.revision(context.store.applied)),
                    "html": html.isSame(as: shown) ? .null : .string(html),
                ])
                if await backend.send(event: "update", update) { shown = html }
            } catch {
                let status = PanelFailure(error, language: self.first.format.language).status
                    .httpStatus
                // An overloaded node gets another round.
                guard status == 503 else { return WebResponse(status: status) }
            }
            try? await backend.runtime.sleep(
                for: min(.seconds(2), (.now - start) * PanelLimits.liveRestFactor)
            )
        }
        return WebResponse(status: 503)
    }

    private func render() async throws -> (PanelContext, String) {
        try Task.checkCancellation()
        let (backend, address) = (self.backend, self.first.address)
        let context = try await PanelContext(self.first.request, at: address, backend)
        try context.store.check(address.section.method(in: address.environment))
        guard self.type.isLive(context) else { return (context, "") }
        let page = try await self.type.init(context)
        return (context, await PanelFrame(context: context).liveParts(of: page).text)
    }
}
