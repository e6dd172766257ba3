internal import Advice
internal import BanderaClientProtocol
internal import Changes
internal import FlagStore
internal import Flags
internal import Markup
internal import Views

/// Says how many users a flag or a change reaches.
struct ReachView: PanelView {
    let context: PanelContext

    /// Flags of one change whose effect is estimated.
    private static let flagsMax = 5
    /// From this many IDs on, lists would make an estimate wrong.
    private static let longListMin = 100

    /// The counted users and the companies of the organization.
    private var totals: StoreOverview? {
        self.store.overview(of: self.environment.organization)
    }

    /// `about 31,000 users in 1,240 companies`; a percentage while too few users were counted.
    func words(_ part: SampleShare) -> HTML {
        guard part.users > 0 else {
            return self.tell("nobody in the sample", "nadie de la muestra")
        }
        let totals = self.totals
        let users = Self.rounded(part.users * Double(totals?.users ?? 0))
        let companies = Self.rounded(part.companies * Double(totals?.companies ?? 0))
        let who =
            users >= max(1, companies)
            ? self.count(users, ("user", "users"), ("usuario", "usuarios"))
            : self.format.percent(part.users, digits: part.users < 0.01 ? 2 : 0)
                + self.say(" of users", " de los usuarios")
        // A few users of each company do not tell in how many of them a percentage reaches somebody.
        let isWhole = abs(part.companies - part.users) <= 0.05 * part.companies
        let firms: HTML =
            " \(self.say("in", "en")) <b>\(self.companyCount(companies))</b>"
        return "\(self.say("about", "aprox.")) <b>\(who)</b>\(if: companies > 0 && isWhole, firms)"
    }

    /// To two significant digits: the estimate has no more.
    private static func rounded(_ number: Double) -> Int {
        var unit = 1.0
        while number / unit >= 100 { unit *= 10 }
        return Int(exactly: (number / unit).rounded() * unit) ?? 0
    }

    /// The reason why there is no figure.
    private func noEstimate(_ attributes: [String]) -> String {
        let names = self.flagWords.some(attributes, max: 10)
        return self.say(
            "No estimate: the result depends on \(names), which only your application knows.",
            "Sin estimación: el resultado depende de \(names), que solo conoce tu aplicación."
        )
    }

    /// The number of users whom a flag lists, itself or through segments.
    private func listedUsers(of flag: Flag, in store: CallerView) -> Int {
        guard flag.isServing else { return 0 }
        let isKey = { (attribute: String) in ["", Flag.targetingKeyName].contains(attribute) }
        var count = flag.targeting.targets.filter { isKey($0.attribute) }.reduce(0) {
            $0 + $1.values.count
        }
        var (open, seen): ([String], Set<String>) = (Array(flag.targeting.segmentKeys), [])
        while let key = open.popLast() {
            guard seen.insert(key).inserted,
                let segment = store.segment(self.environment, key)?.definition
            else { continue }
            if isKey(segment.attribute) { count += segment.included.count }
            open += segment.segmentKeys
        }
        return count
    }

    private func listSize(_ count: Int) -> String {
        self.say("Lists decide for ", "Las listas deciden para ")
            + self.count(count, ("user", "users"), ("usuario", "usuarios"))
    }

    /// The sentence that takes the place of an estimate; `nil` if the sample tells who has the flag.
    func substitute(for reach: ReachEstimate, of flag: Flag) -> String? {
        guard reach.unknownAttributes.isEmpty else {
            return self.noEstimate(reach.unknownAttributes)
        }
        let listed = self.listedUsers(of: flag, in: self.store)
        return listed >= (reach.served.users == 0 ? 1 : Self.longListMin)
            ? "\(self.listSize(listed))." : nil
    }

    func bar(_ reach: ReachEstimate, of flag: Flag) -> HTML {
        if let text = self.substitute(for: reach, of: flag) {
            return "<p class=\"any\">\(text)</p>"
        }
        let with =
            flag.isTrueWhileOff
            ? self.say("get false", "reciben false") : self.say("have it", "lo tienen")
        let without =
            flag.isTrueWhileOff
            ? self.say("get true", "reciben true") : self.say("do not have it", "no lo tienen")
        let served = Int((reach.served.users * 100).rounded())
        let outside = min(100 - served, Int((reach.outside.users * 100).rounded()))
        return """
            <figure class="reach\(if: reach.served.users == 0, " idle")"><svg aria-hidden="true"><rect class="c" width="100%" height="100%"/>\
            <rect class="b" width="\(100 - outside)%" height="100%"/><rect class="a" width="\(served)%" height="100%"/></svg>
            <figcaption><span class="key a">\(with) <b>\(served) %</b></span>\
            <span class="key b">\(without) <b>\(100 - served - outside) %</b></span>\
            <span class="key c">\(self.say("outside the audience", "fuera de la audiencia")) <b>\(outside) %</b></span>\
            <small>\(self.say("estimated from a sample", "estimado con una muestra"))</small></figcaption></figure>
            """
    }

    /// Who gets another result after a dry run; empty if it changes no existing flag.
    func effect(of run: PlanView, _ previews: [WritePreview]) -> HTML {
        let previews = Array(previews.prefix(PanelLimits.differencesMax))
        let before = run.before
        let keys = before.flags(reachedBy: previews, in: self.environment)
        // The state after the plan lacks the steps that a release then takes at once.
        guard !keys.isEmpty, !run.plan.impact.advancesRelease else { return "" }
        let isNamed = keys.count > 1 || !previews.contains { $0.subject == keys[0].rawValue }
        let testers = self.store.flag(self.environment, keys[0]).flatMap { flag in
            // Their results start from the present state.
            previews.contains { $0.subject == flag.key.rawValue } && previews.count == 1
                && before.flag(self.environment, flag.key) == flag
                ? TestUsers(context: self.context).results(of: flag, after: run.after) : nil
        }
        return """
            <div class="affected"><h3>\(self.say("Affected users", "Usuarios afectados"))</h3>
            \(each: keys.prefix(Self.flagsMax), { self.effect(on: $0, of: run, isNamed: isNamed) })
            \(if: keys.count > Self.flagsMax, "<p>\(self.more(keys.count - Self.flagsMax))</p>")
            <small>\(self.say(
                "Estimated from a sample. It omits named users.",
                "Estimado con una muestra. Omite a los usuarios nombrados."
            ))</small>\(self.assumptions(keys.prefix(Self.flagsMax).compactMap { run.after.flag(self.environment, $0) }, run.after))
            \(testers ?? "")</div>
            """
    }

    /// The warning that rules use attributes that the estimate takes from companies.
    private func assumptions(_ flags: [Flag], _ after: CallerView) -> HTML {
        let clauses = flags.flatMap(\.targeting.rules).flatMap(\.clauses)
        let keys = Set(
            clauses.filter { $0.comparison == .segment }.flatMap(\.values).map(ValueText.text)
        )
        let shared = keys.compactMap { after.segment(self.environment, $0) }.flatMap {
            $0.definition.rules.joined()
        }
        let own = Set((clauses + shared).map(\.attribute)).subtracting(
            NameKind.fields.map(\.rawValue) + [""]
        )
        let assumed = own.isEmpty ? [] : own.intersection(self.directory.companyAttributes).sorted()
        guard !assumed.isEmpty else { return "" }
        let names = self.flagWords.some(assumed, max: 10)
        let text = self.say(
            "The estimate takes \(names) from your companies. Your application must send these values itself.",
            "La estimación toma \(names) de tus empresas. Tu aplicación debe enviar estos datos."
        )
        return "<p class=\"assumed\">\(PanelIcon.warn.html(class: "i warn")) \(text)</p>"
    }

    private func effect(on key: FlagKey, of run: PlanView, isNamed: Bool) -> HTML {
        let (before, after) = (run.before, run.after)
        guard let old = before.flag(self.environment, key),
            let new = after.flag(self.environment, key),
            let change = before.reachChange(of: key, in: self.environment, until: after)
        else { return "" }
        let sentence = { (text: String) -> HTML in
            "<p>\(if: isNamed, "<code>\(key.rawValue)</code> ")\(text)</p>"
        }
        guard change.unknownAttributes.isEmpty else {
            return sentence(self.noEstimate(change.unknownAttributes))
        }
        let (had, has) = (
            self.listedUsers(of: old, in: before), self.listedUsers(of: new, in: after)
        )
        guard max(had, has) < Self.longListMin, had == has || !change.isEmpty else {
            return sentence(
                had == has
                    ? "\(self.say("No estimate.", "Sin estimación.")) \(self.listSize(has))."
                    : "\(self.listSize(has)) (\(self.say("now", "ahora")): \(self.format.whole(had)))."
            )
        }
        if change.isEmpty,
            run.plan.impact.impacts.contains(where: { $0.flag == key && $0.from == nil })
        {
            return sentence(
                self.say(
                    "No estimate: the sample has none of the users whose result changes.",
                    "Sin estimación: la muestra no tiene a ninguno de los usuarios cuyo resultado cambia."
                )
            )
        }
        let (gain, loss, other) = (change.gain, change.loss, change.other)
        let examples = change.examples.prefix(isNamed ? 0 : 3).map { user, before, after -> HTML in
            """
            <li><span><b>\(self.say("A user of", "Un usuario de")) \(self.directory.name(of: user.company, .company))</b><small>\(self.traits(of: user, withCompany: false))</small></span><span data-result>\
            \(FlagWords.variation(before ?? "–", of: old))\(icon: .right)\(FlagWords.variation(after ?? "–", of: new))</span></li>
            """
        }
        return """
            <p>\(if: isNamed, "<code>\(key.rawValue)</code> ")\
            \(if: change.isEmpty, self.tell("For now, nobody in the sample gets a different result.", "Por ahora, nadie de la muestra recibe otro resultado."))
            \(if: gain.users > 0, "\(self.say("Will also get it", "También lo recibirán")): \(self.words(gain)).")
            \(if: loss.users > 0, "<span class=\"loses\">\(self.say("Will lose it", "Lo perderán")): \(self.words(loss)).</span>")
            \(if: other.users > 0, "\(self.say("Will get another value", "Recibirán otro valor")): \(self.words(other)).")</p>
            \(if: !examples.isEmpty, "<ul class=\"pins\">\(examples)</ul>")
            """
    }
}
