internal import BanderaClientProtocol
internal import FlagStore
internal import Flags
internal import Markup
internal import Service

/// Says how many users a flag or a change reaches.
struct ReachView: PanelView {
    let context: PanelContext

    /// Flags of one change whose effect is estimated.
    private static let flagsMax = 5

    /// The counted users and the companies of the organization.
    private var totals: StoreOverview? {
        self.store.overview(of: self.environment.organization)
    }

    /// `about 31,000 users in 1,240 companies`; a percentage while no user was counted.
    func words(_ part: UserSample.Part) -> HTML {
        guard part.users > 0 else {
            return self.tell("nobody in the sample", "nadie de la muestra")
        }
        let totals = self.totals
        let users = Self.rounded(part.users * Double(totals?.users ?? 0))
        let companies = Self.rounded(part.companies * Double(totals?.companies ?? 0))
        let who =
            users > 0
            ? self.count(users, ("user", "users"), ("usuario", "usuarios"))
            : self.format.percent(part.users, digits: part.users < 0.01 ? 2 : 0)
                + self.say(" of users", " de los usuarios")
        let firms: HTML =
            " \(self.say("in", "en")) <b>\(self.companyCount(companies))</b>"
        return "\(self.say("about", "aprox.")) <b>\(who)</b>\(if: companies > 0, firms)"
    }

    /// To two significant digits: the estimate has no more.
    private static func rounded(_ number: Double) -> Int {
        var unit = 1.0
        while number / unit >= 100 { unit *= 10 }
        return Int(exactly: (number / unit).rounded() * unit) ?? 0
    }

    func bar(_ reach: UserSample.Reach) -> HTML {
        let served = Int((reach.served.users * 100).rounded())
        let outside = min(100 - served, Int((reach.outside.users * 100).rounded()))
        return """
            <figure class="reach"><svg aria-hidden="true"><rect class="c" width="100%" height="100%"/>\
            <rect class="b" width="\(100 - outside)%" height="100%"/><rect class="a" width="\(served)%" height="100%"/></svg>
            <figcaption><span class="key a">\(self.say("have it", "lo tienen")) <b>\(served) %</b></span>\
            <span class="key b">\(self.say("do not have it", "no lo tienen")) <b>\(100 - served - outside) %</b></span>\
            <span class="key c">\(self.say("outside the audience", "fuera de la audiencia")) <b>\(outside) %</b></span>\
            <small>\(self.say("estimated from a sample", "estimado con una muestra"))</small></figcaption></figure>
            """
    }

    /// Who gets another result after a dry run; empty if it changes no existing flag.
    func effect(of run: DryRun) -> HTML {
        let changes = run.previews.prefix(PanelLimits.differencesMax).compactMap {
            preview -> Change.Item? in
            if preview.kind == "segment" { return .segmentRemoved(preview.subject) }
            return preview.kind == "flag"
                ? self.store.flag(self.environment, FlagKey(preview.subject)).map { .flag($0) }
                : nil
        }.map { Change(revision: .zero, environment: self.environment, item: $0) }
        let edited = Set(run.previews.map(\.subject))
        let all = self.store.flags(affectedBy: changes, in: self.environment)
        let keys =
            all.filter { edited.contains($0.rawValue) }
            + all.filter { !edited.contains($0.rawValue) }
        guard !keys.isEmpty else { return "" }
        let isNamed = keys.count > 1 || !edited.contains(keys[0].rawValue)
        return """
            <div class="affected"><h3>\(self.say("Affected users", "Usuarios afectados"))</h3>
            \(each: keys.prefix(Self.flagsMax), { self.effect(on: $0, run.store, isNamed: isNamed) })
            \(if: keys.count > Self.flagsMax, "<p>\(self.more(keys.count - Self.flagsMax))</p>")
            <small>\(self.say(
                "Estimated from a sample. It omits named users, and attributes that only your application knows.",
                "Estimado con una muestra. Omite a los usuarios nombrados y los atributos que solo conoce tu aplicación."
            ))</small></div>
            """
    }

    private func effect(on key: FlagKey, _ after: CallerView, isNamed: Bool) -> HTML {
        guard let old = self.store.flag(self.environment, key),
            let new = after.flag(self.environment, key)
        else { return "" }
        let sample = UserSample(self.context, for: [old, new])
        let pairs = Array(
            zip(sample.evaluate(key, in: self.store), sample.evaluate(key, in: after))
        )
        let gain = sample.part(
            pairs.map { $0.value != $1.value && !old.isServed(by: $0) && new.isServed(by: $1) }
        )
        let loss = sample.part(
            pairs.map { $0.value != $1.value && old.isServed(by: $0) && !new.isServed(by: $1) }
        )
        let other = sample.part(
            pairs.map { $0.value != $1.value && old.isServed(by: $0) == new.isServed(by: $1) }
        )
        let changed = zip(sample.users, pairs).filter { $1.0.value != $1.1.value }
        var seen: Set<Int?> = [nil]
        let examples = changed.filter { seen.insert($0.0.company).inserted }.prefix(isNamed ? 0 : 3)
            .compactMap { user, pair -> HTML? in
                guard let user = user.context else { return nil }
                let traits = [user.plan, user.region, user.role].filter { !$0.isEmpty }
                return """
                    <li><span><b>\(self.say("A user of", "Un usuario de")) \(user.company)</b><small>\(traits.joined(separator: ", "))</small></span><span data-result>\
                    \(FlagWords.variation(pair.0.variation ?? "–", of: old))\(icon: .right)\(FlagWords.variation(pair.1.variation ?? "–", of: new))</span></li>
                    """
            }
        return """
            <p>\(if: isNamed, "<code>\(key.rawValue)</code> ")\
            \(if: changed.isEmpty, self.tell("For now, nobody in the sample gets a different result.", "Por ahora, nadie de la muestra recibe otro resultado."))
            \(if: gain.users > 0, "\(self.say("Will also get it", "También lo recibirán")): \(self.words(gain)).")
            \(if: loss.users > 0, "<span class=\"loses\">\(self.say("Will lose it", "Lo perderán")): \(self.words(loss)).</span>")
            \(if: other.users > 0, "\(self.say("Will get another value", "Recibirán otro valor")): \(self.words(other)).")</p>
            \(if: !examples.isEmpty, "<ul class=\"pins\">\(examples)</ul>")
            """
    }
}
