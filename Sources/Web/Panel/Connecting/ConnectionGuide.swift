internal import BanderaClientProtocol
internal import BanderaUsage
internal import FlagStore
internal import Flags
internal import Markup
internal import Views

/// Leads from a flag to its first evaluation: a token, a program, and the arrival.
struct ConnectionGuide: PanelView {
    private static let endpointsMax = 3

    let context: PanelContext
    private let flag: Flag
    private let snippet: Snippet

    init(_ context: PanelContext, flag: Flag) async {
        let nodes = (try? await context.ask(TopologyRequest()))?.nodes ?? []
        self.context = context
        self.flag = flag
        self.snippet = Snippet(
            webAddress: context.webAddress,
            endpoints: nodes.prefix(Self.endpointsMax).map(\.clientAddress),
            environment: context.environment,
            flag: flag
        )
    }

    /// The time of the latest report; `nil` before the first evaluation.
    private var evaluatedAt: Timestamp? {
        self.store.totals(self.environment, self.flag.key).flatMap {
            $0.evaluations > 0 ? $0.lastUpdated : nil
        }
    }

    /// The part of a flag's page; it is open until the flag has been evaluated.
    var section: HTML {
        guard !self.flag.isArchived else { return "" }
        let isKnown = self.context.may(.readUsage)
        return """
            <details class="connect" id="connect"\(if: isKnown && self.evaluatedAt == nil, " open")>\
            <summary><b>\(self.say("Connect an application", "Conectar una aplicación"))</b> \(if: isKnown, self.status())</summary>
            \(self.steps)</details>
            """
    }

    var steps: HTML {
        let text = self.tell(
            "Put an SDK token of this environment into <code>BANDERA_SDK_TOKEN</code>, and run this program.",
            "Guarda un token de SDK de este entorno en <code>BANDERA_SDK_TOKEN</code> y ejecuta este programa."
        )
        let button = CreateTokenAction(context: self.context).sdkButton(for: self.flag.key)
        return "<div class=\"head\"><p>\(text)</p>\(button)</div>\(self.programs(name: "sdk"))"
    }

    /// The part of the dialog that shows the secret of a new token.
    func result(for token: String) -> HTML {
        let text = self.tell(
            "Put it into <code>BANDERA_SDK_TOKEN</code>, and run this program.",
            "Guárdalo en <code>BANDERA_SDK_TOKEN</code> y ejecuta este programa."
        )
        let source = self.link(
            .flags,
            self.flag.key.rawValue,
            "connect",
            query: [("caller", token)]
        )
        return """
            <p>\(text)</p>\(self.programs(name: "token-sdk"))
            <live-arrival role="status" data-source="\(source)">\(self.waiting)</live-arrival>
            """
    }

    /// Whether an evaluation has arrived; with a token, one since that token's first call.
    func status(token: AccessToken? = nil) -> HTML {
        var time = self.evaluatedAt
        if let token, let latest = time {
            let isUnused = self.hasChangeSets && self.store.lastUse(of: token) == nil
            if isUnused || latest < token.createdAt { time = nil }
        }
        let arrived = time.map { time -> HTML in
            """
            <span class="state active">\(icon: .good)\(self.say("First evaluation arrived", "Llegó la primera evaluación"))</span> \
            <small>\(self.say("latest:", "última:")) \(self.format.time(time))</small>
            """
        }
        return "<span id=\"arrival\" role=\"status\">\(arrived ?? self.waiting)</span>"
    }

    private var waiting: HTML {
        let text = self.say("Waiting for the first evaluation", "Esperando la primera evaluación")
        return "<span class=\"state draft\">\(icon: .clock)\(text)</span>"
    }

    /// - Parameter name: that of the radio buttons, which must be unique on the page.
    private func programs(name: String) -> HTML {
        let tabs = Snippet.Kind.allCases.map { kind -> HTML in
            """
            <label><input type="radio" name="\(name)" value="\(kind.page)"\(if: kind == .node, " checked")>\
            <span>\(kind.rawValue)</span></label>
            """
        }
        return """
            <div class="snippets"><fieldset class="tabs"><legend class="sr">SDK</legend>\(tabs)</fieldset>
            \(each: Snippet.Kind.allCases, self.program)</div>
            """
    }

    private func program(_ kind: Snippet.Kind) -> HTML {
        let label =
            kind == .curl
            ? self.tell("HTTP API", "API HTTP") : self.tell("Install the SDK", "Instalar el SDK")
        let authority = self.tell(
            "<small>Ask an operator for the cluster’s <code>ca.pem</code>.</small>",
            "<small>Pide a un operador el <code>ca.pem</code> del clúster.</small>"
        )
        return """
            <div data-sdk="\(kind.page)"><pre class="code">\(self.snippet.text(kind))</pre>\
            <button class="button scripted" type="button" aria-live="polite" data-copied="\(self.say("Copied", "Copiado"))">\
            \(icon: .copy)\(self.say("Copy code", "Copiar código"))</button>
            \(self.manualLink(label, to: "Clients/\(kind.page).md"))\(if: kind == .swift, authority)</div>
            """
    }
}

/// The guide as a page; `?caller=` names a token whose evaluation it waits for.
struct ConnectionPage: PanelPage {
    let context: PanelContext
    private let key: FlagKey
    private let guide: ConnectionGuide

    init(_ context: PanelContext) async throws {
        let flag = try context.flag(named: context.address.rest[0])
        self.context = context
        self.key = flag.key
        self.guide = await ConnectionGuide(context, flag: flag)
    }

    var title: String { self.say("Connect an application", "Conectar una aplicación") }
    var scripts: [String] { ["copy.js"] }

    var contents: HTML {
        let id = self.context.parameter("caller")
        let token =
            id.isEmpty
            ? nil : self.store.tokens(of: self.environment.organization).first { $0.id == id }
        return """
            \(self.flagCrumbs(self.key))<div class="head"><h1>\(self.title)</h1>\(self.guide.status(token: token))</div>
            <div class="connect">\(self.guide.steps)</div>
            """
    }
}
