internal import BanderaClientProtocol
internal import BanderaReleases
internal import BanderaWire
internal import Flags
internal import Markup
internal import Views

/// The form that replaces the guardrails of a running release.
struct ReleaseGuardrailsPage: PanelPage {
    let context: PanelContext

    init(_ context: PanelContext) { self.context = context }

    var title: String { self.say("Change the guardrails", "Cambiar los guardrails") }
    var scripts: [String] { ["edit.js"] }

    /// A button that leads here; empty for a release without guardrails.
    func button(_ release: Release) -> HTML {
        guard release.isGuarded else { return "" }
        let address = self.link(.releases, "guardrails", query: [("flag", release.flag.rawValue)])
        return """
            <li><a class="button" href="\(address)"\(self.needs(self.proposable(.release)))>\(self.title)…</a>\
            <small>\(self.say("the step starts again", "el paso empieza de nuevo"))</small></li>
            """
    }

    var contents: HTML {
        guard let release = self.guardedRelease(of: self.context.parameter("flag")) else {
            return "<h1>\(self.title)</h1><p>\(self.noGuardedRelease)</p>"
        }
        let plan = release.plan
        let revision = self.store.flag(self.environment, release.flag)?.revision ?? release.revision
        let fields = GuardrailFields(
            context: self.context,
            isRelease: true,
            serversOnly: nil,
            requireProof: self.storedExperiment(release.id)?.waivesProof == false
        )
        return """
            <form class="fast" method="post" action="\(self.link(to: ReleaseGuardrailsAction.self))" data-edit>
            \(self.flagCrumbs(release.flag))<h1>\(self.title)</h1>\(self.readOnlyNotice(self.proposable(.release)))
            \(HTML.hidden([("key", release.flag.rawValue), ("revision", revision.description)]))\(fields.html(plan.guardrails))
            <div class="acts"><button class="button go"\(self.needs(self.proposable(.release)))>\(self.say("Review…", "Revisar…"))</button>
            <a class="button" href="\(self.link(.releases))">\(self.say("Cancel", "Cancelar"))</a></div></form>
            """
    }
}

/// Replaces the guardrails of a running release.
struct ReleaseGuardrailsAction: PanelAction {
    static let name = "release-guardrails"
    static let right = AccessAction.release
    static let isProposable = true
    let context: PanelContext

    func change(_ form: PanelForm) throws -> PanelChange {
        guard let release = self.guardedRelease(of: form["key"]) else {
            throw InputError(self.noGuardedRelease, code: .failedPrecondition)
        }
        let guardrails = try GuardrailFields(context: self.context).read(form)
        let requireProof = form.has("require_proof")
        let kind = TenancyCommand.Kind.changeGuardrails(
            self.environment,
            release.flag,
            guardrails,
            requireProof: requireProof
        )
        return PanelChange(
            title: self.say(
                "Change the guardrails of \(release.flag)",
                "Cambiar los guardrails de \(release.flag)"
            ),
            verb: self.here("Change", "Cambiar"),
            writes: [
                WriteRequest(
                    command: .tenancy(TenancyCommand(kind: kind)),
                    basedOn: try form.revision("revision")
                )
            ],
            effect: self.sentence(changingTo: guardrails, requireProof: requireProof),
            destination: { _ in self.link(.releases) }
        )
    }
}

extension PanelView {
    /// What a change of a release's guardrails does.
    func sentence(changingTo guardrails: [Guardrail], requireProof: Bool) -> String {
        let lead =
            requireProof
            ? self.say(
                "The step starts again, and waits for proof, with these guardrails:",
                "El paso empieza de nuevo, y espera una prueba, con estos guardrails:"
            )
            : self.say(
                "The step starts again, with these guardrails:",
                "El paso empieza de nuevo, con estos guardrails:"
            )
        return ([lead] + GuardrailsView(context: self.context).rules(guardrails)).joined(
            separator: " "
        )
    }

    /// The guardrails of a running release that are not among these; empty if there are none.
    func lost(by guardrails: [Guardrail], of key: String) -> String {
        let lost = self.guardedRelease(of: key)?.plan.guardrails.filter { !guardrails.contains($0) }
        let rules = GuardrailsView(context: self.context).rules(lost ?? [])
        return rules.isEmpty
            ? "" : self.say(" Removed: ", " Se quita: ") + rules.joined(separator: " ")
    }

    fileprivate var noGuardedRelease: String {
        self.say(
            "This flag has no running release with guardrails.",
            "Este flag no tiene un lanzamiento en curso con guardrails."
        )
    }

    fileprivate func guardedRelease(of key: String) -> Release? {
        self.store.releases(in: self.environment, includeFinished: false).first {
            $0.flag.rawValue == key && $0.isGuarded
        }
    }
}
