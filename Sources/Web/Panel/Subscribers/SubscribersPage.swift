internal import BanderaClientProtocol
internal import Flags
internal import Markup

/// The programs that get an environment's flags pushed, and their failed evaluations.
struct SubscribersPage: PanelPage {
    let context: PanelContext
    private let response: SubscribersResponse
    private let failures: FlagReadsSection

    init(_ context: PanelContext) async throws {
        self.context = context
        self.response = try await context.ask(
            SubscribersRequest(
                environment: context.environment,
                application: context.parameter("application")
            )
        )
        self.failures = await FlagReadsSection(context, flag: nil)
    }

    var contents: HTML {
        let text = self.say(
            "An application appears here when its SDK connects. Give it a name with BANDERA_APPLICATION.",
            "Una aplicación aparece aquí cuando su SDK se conecta. Dale un nombre con BANDERA_APPLICATION."
        )
        let list =
            self.response.subscribers.isEmpty
            ? self.empty(self.say("No subscribers", "No hay suscriptores"), text)
            : SubscriberTable(context: self.context, response: self.response).html
        let all: HTML =
            "<a class=\"button\" href=\"\(self.link(.subscribers))\">\(self.say("All applications", "Todas las aplicaciones"))</a>"
        return """
            <div class="head"><h1>\(self.title)</h1>\(if: !self.context.parameter("application").isEmpty, all)</div>
            <div id="subscribers">\(each: self.response.unconfirmed, self.notice)\(list)</div>\(self.failures.html)
            """
    }

    private func notice(_ node: UnconfirmedNode) -> HTML {
        let name = "\(node.node) (\(node.region))"
        return self.tell(
            "<p>Node \(name) has not confirmed its subscribers, so the list may be incomplete.</p>",
            "<p>El nodo \(name) no confirmó sus suscriptores, así que la lista puede estar incompleta.</p>"
        )
    }
}
