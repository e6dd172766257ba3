internal import BanderaClientProtocol
internal import BanderaReleases
internal import Flags
internal import Markup
internal import Views

/// Starts a release that was rolled back again.
struct ReleaseRetryAction: PanelAction {
    static let name = "release-retry"
    static let right = AccessAction.release
    static let isProposable = true
    let context: PanelContext

    /// The button; empty if the flag has no such release.
    func button(_ flag: Flag) -> HTML {
        guard self.hasChangeSets, self.release(of: flag)?.canBeRetried(on: flag) == true else {
            return ""
        }
        return self.button(
            self.tell("Try the release again…", "Reintentar el lanzamiento…"),
            Self.self,
            [("key", flag.key.rawValue)]
        )
    }

    func change(_ form: PanelForm) throws -> PanelChange {
        let flag = try self.flag(named: form["key"])
        let steps = ReleaseWords(context: self.context).plan(
            try self.existing(self.release(of: flag)).plan
        )
        var change = PanelChange(
            title: self.say(
                "Try the release of \(flag.key) again",
                "Reintentar el lanzamiento de \(flag.key)"
            ),
            verb: self.here("Start", "Iniciar"),
            writes: [],
            effect: self.say("Steps: ", "Pasos: ") + steps,
            destination: { _ in self.link(.releases) }
        )
        change.request = RetryReleaseRequest(
            organization: self.environment.organization,
            environment: self.environment.environment,
            key: flag.key,
            terms: ChangeTerms()
        )
        return change
    }

    private func release(of flag: Flag) -> Release? {
        self.store.releases(in: self.environment, flag: flag.key).first
    }
}
