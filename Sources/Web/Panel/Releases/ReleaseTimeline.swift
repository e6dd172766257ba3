internal import BanderaReleases
internal import Flags
internal import Markup
internal import TimeZones

/// Releases as stairs, and scheduled changes as steps, on a common axis of ten days.
struct ReleaseTimeline: PanelView {
    let context: PanelContext
    let releases: [Release]
    let coming: [ChangeSet]

    private static let day: Int64 = 86_400_000
    private static let daysBefore: Int64 = 4

    /// The reader's midnight at the left edge.
    private var origin: Timestamp {
        let now = self.context.now
        return Timestamp(
            milliseconds: (self.format.dayNumber(now) - Self.daysBefore) * Self.day - self.format
                .zone.offsetSeconds(at: now) * 1_000
        )
    }

    /// From 0 to 1,000.
    private func x(_ moment: Timestamp) -> Int {
        Int(min(1_000, max(0, moment.milliseconds(since: self.origin) / (Self.day / 100))))
    }

    var html: HTML {
        let days = (0..<10).map { index -> HTML in
            let noon = self.origin.advanced(by: Int64(index) * Self.day + Self.day / 2)
            return
                "<text\(if: index == Self.daysBefore, " class=\"today\"") x=\"\(index * 10)%\" dx=\"6\" y=\"18\">\(self.format.day(noon))</text>"
        }
        let unfinished = self.releases.filter(\.isUnfinished)
        let groups = [
            (
                self.say("Under way", "En curso"),
                unfinished.filter { $0.stepStartedAt <= self.context.now }
            ),
            (
                self.say("Planned", "Planeados"),
                unfinished.filter { $0.stepStartedAt > self.context.now }
            ),
            (self.say("Ended", "Terminados"), self.releases.filter { !$0.isUnfinished }),
        ].map { ($0.0, $0.1.map { self.lane($0) }) }
        let coming = (
            self.say("Coming", "Próximos cambios"),
            self.coming.prefix(PanelLimits.rowsMax).map { self.lane($0) }
        )
        let all = (groups.dropLast() + [coming] + groups.suffix(1)).filter { !$0.1.isEmpty }
        return """
            <section id="timeline"><h2>\(self.say("Past, running, planned", "Pasados, en curso y planeados"))</h2><div class="lanes">
            <div class="lane days" aria-hidden="true"><span></span><svg>\(days)</svg><span></span></div>
            \(each: all, { "<h3>\($0.0)</h3><ul>\($0.1)</ul>" })</div></section>
            """
    }

    private func lane(_ set: ChangeSet) -> HTML {
        let view = ChangeSetView(context: self.context, set: set)
        let today = "\(Double(self.x(self.context.now)) / 10)%"
        return """
            <li class="lane release"><span class="name">\(icon: .clock)<a href="#set-\(set.id.description)">\(view.title)</a></span>\
            <svg aria-hidden="true"><svg viewBox="0 0 1000 46" preserveAspectRatio="none" width="100%" height="100%">\
            <path class="plan" d="M\(self.x(set.at ?? set.createdAt)) 45V6H1000"/></svg>\
            <line class="today" x1="\(today)" x2="\(today)" y1="0" y2="100%"/></svg>\
            <span class="said-of">\(self.say("Scheduled", "Programado"))<small>\(view.time)</small></span></li>
            """
    }

    private func lane(_ release: Release) -> HTML {
        let (words, now) = (ReleaseWords(context: self.context), self.context.now)
        let (icon, state) = words.state(release.state)
        let corners = zip(release.schedule(at: now), release.shares).map {
            "H\(self.x($0))V\(44 - Int($1 * 38))"
        }
        let reached = min(Int(release.step) + 1, corners.count)
        let start = "M\(self.x(release.startedAt)) 45"
        let done = "\(start)\(corners[..<reached].joined())H\(self.x(release.finishedAt ?? now))V45"
        let plan: HTML = "<path class=\"plan\" d=\"\(start)\(corners.joined())H1000\"/>"
        let today = "\(Double(self.x(now)) / 10)%"
        return """
            <li class="lane \(icon.rawValue)"><span class="name">\(icon: icon)\(self.flagWords.anchor(release.flag))</span>\
            <svg aria-hidden="true"><svg viewBox="0 0 1000 46" preserveAspectRatio="none" width="100%" height="100%">\
            \(if: release.isUnfinished, plan)<path class="done" d="\(done)"/></svg>\
            <line class="today" x1="\(today)" x2="\(today)" y1="0" y2="100%"/></svg>\
            <span class="said-of">\(state), \(release.currentStep.map(words.target) ?? "")\
            <small>\(release.finishedAt.map(self.format.moment) ?? words.position(release))\
            \(if: self.storedExperiment(release.id) != nil, " · <a href=\"\(self.link(toExperiment: release.id))\">Guardrails</a>")</small></span></li>
            """
    }
}
