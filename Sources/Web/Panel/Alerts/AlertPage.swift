internal import Advice
internal import BanderaClientProtocol
internal import BanderaWire
internal import Flags
internal import Markup
internal import Views

/// One alert, and how far its rollback has come in each region.
struct AlertPage: PanelPage {
    let context: PanelContext
    private let alert: Alert
    /// The nodes that have not reported; `nil` if this node cannot tell.
    private let missing: [TopologyNode]?
    /// The subscribers that lack a rollback.
    private let reach: SubscribersResponse?
    private let reason: String
    /// The flag as the rollback left it; `nil` if the history lacks it.
    private let flag: Flag?

    /// Nodes report within ten seconds, or never.
    private static let reportMilliseconds: Int64 = 15_000

    init(_ context: PanelContext) async throws {
        guard let id = UInt64(context.address.rest[0]),
            let alert = context.store.alert(Revision(id)), alert.environment == context.environment
        else { throw Status(code: .notFound) }
        self.context = context
        self.alert = alert
        self.missing = try? await context.ask(TopologyRequest()).nodes.filter {
            !alert.deliveries.map(\.node).contains($0.id)
        }
        let lacking = SubscribersRequest(environment: alert.environment, lacking: alert.id)
        self.reach = alert.kind.isRollback ? try? await context.ask(lacking) : nil
        let request = HistoryRequest(
            environment: alert.environment,
            key: alert.flag,
            limit: 1,
            before: Revision(id + 1)
        )
        let rows = (try? await context.ask(request).rows) ?? []
        let row = rows.first { $0.revision == alert.id }
        self.reason = row?.reason ?? ""
        self.flag = row?.after
    }

    private var words: AlertWords { AlertWords(context: self.context, alert: self.alert) }
    var title: String { self.words.title }

    var contents: HTML {
        let history: HTML =
            "<a class=\"button\" href=\"\(self.link(.flags, self.alert.flag.rawValue))#history\">\(self.say("History of the flag", "Historial del flag"))</a>"
        return """
            <section class="now \(self.words.tone)">\(icon: self.words.icon)<div><h1>\(self.title)</h1>
            <p>\(self.words.origin), \(self.format.revision(self.alert.id))\(self.explanation)</p>\(self.result)\(self.stoppedChanges)</div>
            <div class="acts">\(if: self.store.flag(self.environment, self.alert.flag) != nil, history)
            \(self.words.acknowledgement)</div></section>
            \(self.notices(self.flag?.definition.inversionWarning.map { [$0] } ?? []))
            \(if: self.alert.kind.isRollback, self.progress)\(self.missed)
            """
    }

    /// The value that a rollback gave everybody.
    private var result: HTML {
        guard self.alert.kind.isRollback, let flag, !flag.isServing, !flag.isArchived,
            let value = flag.offValue?.excerpt
        else { return "" }
        let dependents = self.store.dependents(of: flag.key, in: self.environment).filter {
            self.store.flag(self.environment, $0)?.isServing == true
        }
        let names = self.flagWords.some(dependents.map(\.rawValue), max: PanelLimits.differencesMax)
        let others = self.say(
            " Flags that require it are off too: \(names).",
            " También están apagados los flags que lo requieren: \(names)."
        )
        let isStillOff = self.store.flag(self.environment, flag.key)?.isServing == false
        let rest = isStillOff && !dependents.isEmpty ? others : ""
        return self.tell(
            "<p>Result: all users get <code>\(value)</code>.\(rest)</p>",
            "<p>Resultado: todos los usuarios reciben <code>\(value)</code>.\(rest)</p>"
        )
    }

    /// The proposed and scheduled change sets that a rollback has stopped.
    private var stoppedChanges: HTML {
        let ids = self.store.changeSets(in: self.environment)
            .filter { $0.conflict?.revision == self.alert.id }.map(\.id.description)
        guard !ids.isEmpty else { return "" }
        let names = self.flagWords.some(ids, max: PanelLimits.differencesMax)
        return self.tell(
            "<p>It stopped these waiting change sets: \(names).</p>",
            "<p>Detuvo estos conjuntos de cambios en espera: \(names).</p>"
        )
    }

    private var explanation: HTML {
        self.words.evidence.map { ". \($0)" } ?? "\(if: !self.reason.isEmpty, ": “\(self.reason)”")"
    }

    private var missed: HTML {
        guard let reach = self.reach, !reach.subscribers.isEmpty else { return "" }
        let title = self.say("Not reached", "Sin alcanzar")
        return
            "<section id=\"missed\"><h2>\(title)</h2>\(SubscriberTable(context: self.context, response: reach).html)</section>"
    }

    private var progress: HTML {
        let deliveries = self.alert.deliveries
        let (confirmed, all) = deliveries.reduce((0, 0)) {
            ($0.0 + Int($1.acknowledged), $0.1 + Int($1.watchers))
        }
        // The nodes count only their own connections, and only for some seconds; the list knows who lacks it now.
        let lacking = self.reach?.subscribers.total ?? 0
        let isReached = self.reach?.isComplete == true && lacking == 0
        let isComplete = isReached && self.missing?.isEmpty == true && confirmed >= all
        guard !isComplete || all > 0 else {
            let text = self.say(
                "Every node has the rollback. Applications get it when they connect or ask.",
                "Todos los nodos tienen el rollback. Las aplicaciones lo reciben al conectarse o consultar."
            )
            return """
                <section class="delivery" aria-live="polite">\
                <h2>\(self.say("No application is connected", "No hay aplicaciones conectadas"))</h2><p>\(text)</p></section>
                """
        }
        let (some, total) = (self.format.whole(confirmed), self.format.whole(all))
        var heading = self.say(
            "Saved, but not confirmed everywhere",
            "Guardado, pero sin confirmar en todas partes"
        )
        var count = self.tell(
            "<b>\(some)</b> of <b>\(total)</b> subscribers have confirmed",
            "<b>\(some)</b> de <b>\(total)</b> suscriptores confirmaron"
        )
        if isComplete {
            let time = self.format.whole(deliveries.map(\.milliseconds).max() ?? 0)
            heading = self.say(
                "Confirmed everywhere in \(time) ms",
                "Confirmado en todas partes en \(time) ms"
            )
        } else if lacking > 0 {
            count = self.tell(
                "Subscribers that lack it: <b>\(self.format.whole(lacking))</b>",
                "Suscriptores a los que les falta: <b>\(self.format.whole(lacking))</b>"
            )
        } else if isReached, confirmed < all {
            // The others have confirmed later, or were lost for so long that they are forgotten.
            heading = self.say(
                "No known subscriber lacks it now",
                "Ya no le falta a ningún suscriptor conocido"
            )
            count = self.tell(
                "<b>\(some)</b> of <b>\(total)</b> subscribers confirmed at once",
                "<b>\(some)</b> de <b>\(total)</b> suscriptores confirmaron de inmediato"
            )
        }
        let rows =
            deliveries.map { ($0.node, self.row($0)) }
            + (self.missing ?? []).map { ($0.id, self.row($0)) }
        let advice = self.say(
            "Subscribers of a node that is down get the change when they reconnect to another node.",
            "Los suscriptores de un nodo caído reciben el cambio al reconectarse a otro nodo."
        )
        return """
            <section class="delivery" aria-live="polite"><h2>\(heading)</h2>
            <p>\(count)</p>
            <ul class="regions">\(rows.sorted { $0.0 < $1.0 }.map(\.1))</ul>\(if: self.missing?.isEmpty != true, "<p class=\"after\">\(advice)</p>")</section>
            """
    }

    private func row(_ delivery: Alert.Delivery) -> HTML {
        let isDone = delivery.acknowledged >= delivery.watchers
        let total = Int(delivery.watchers)
        guard total > 0 else {
            return
                "<li class=\"done\">\(self.name(delivery.region, delivery.node))<span>\(self.say("no subscribers", "sin suscriptores"))</span></li>"
        }
        return """
            <li\(if: isDone, " class=\"done\"")>\(self.name(delivery.region, delivery.node))\
            <progress max="\(total)" value="\(isDone ? total : Int(delivery.acknowledged))" aria-label="\(delivery.region)"></progress>\
            <span class="num">\(self.format.whole(delivery.acknowledged)) / \(self.format.whole(delivery.watchers))</span>\
            <span class="num">\(self.format.whole(delivery.milliseconds)) ms</span></li>
            """
    }

    private func row(_ node: TopologyNode) -> HTML {
        let isLate =
            self.context.now.milliseconds(since: self.alert.raisedAt) > Self.reportMilliseconds
        let state =
            node.health == .unreachable
            ? self.say("unreachable", "sin conexión")
            : isLate ? self.say("no report", "sin informe") : self.say("waiting", "esperando")
        return """
            <li>\(self.name(node.region, node.id))<progress max="1" value="0" aria-label="\(node.region)"></progress>\
            <span class="num">\(state)</span><span class="num">…</span></li>
            """
    }

    private func name(_ region: String, _ node: UInt64) -> HTML {
        "<b>\(region)</b><span>\(self.say("node", "nodo")) \(String(node))</span>"
    }
}
