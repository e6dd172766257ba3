internal import FlagStore
internal import Gateway
internal import Panel
internal import Service

/// The panel at `/panel`.
///
/// Each request is rendered in a task, which reaches the node by a `PanelBridge`.
struct PanelDoor: WebDoor {
    let loop: ClientLoop
    let tasks: RequestTasks
    let shared: DoorServices

    var takesTokens: Bool { false }

    func serves(_ path: [String]) -> Bool { path.starts(with: PanelAddress.root) }

    func answer(_ call: WebCall) {
        if let file = AssetRoute.response(for: call.request) { return call.respond(file) }
        let bridge = PanelBridge(self.loop, call, self.tasks, self.shared)
        let site = PanelSite(
            self.addressed(call.request),
            backend: bridge,
            manual: { InstalledManual.shared }
        )
        let task = self.loop.runtime.spawn { await bridge.finish(with: await site.response()) }
        self.tasks.add(task, for: call)
    }

    func cancelled(_ call: WebCall) { self.tasks.cancel(call) }

    /// Replaces a host that a proxy has made up with the node's address, which stands for `web.url`.
    private func addressed(_ request: WebRequest) -> WebRequest {
        guard let web = self.loop.services.configuration.web, web.url != nil,
            let host = request.header("host")?.lowercased(), !web.isOwn(host: host),
            request.header("origin")?.hasSuffix("//" + host) != true,
            self.loop.store.organization(atHost: String(host.prefix { $0 != ":" })) == nil
        else { return request }
        return request.sent(to: web.address)
    }
}
