internal import BanderaClientProtocol
internal import BanderaReleases
internal import Changes
internal import FlagStore
internal import Flags
internal import Markup
internal import TimeZones
internal import Views

/// Releases, scheduled changes and start dates as stairs, on a common axis of ten days.
struct ReleaseTimeline: PanelView {
    let context: PanelContext
    private let releases: [Release]
    private let coming: [ChangeSet]
    /// The flags without a release whose start date is to come.
    private let dated: [Flag]
    /// The reader's midnight at the left edge.
    private let origin: Timestamp
    /// The number of the day at the left edge, counted from 1970.
    private let firstDay: Int64

    private static let day: Int64 = 86_400_000
    private static let daysBefore: Int64 = 4
    /// The next scheduled sets whose releases are drawn, each of which takes a dry run.
    private static let detailedMax = 10

    init(_ context: PanelContext, releases: [Release], coming: [ChangeSet]) {
        (self.context, self.releases, self.coming) = (context, releases, coming)
        let now = context.now
        var dated: [Flag] = []
        if let view = context.store.view(of: context.environment) {
            for stored in view.unsortedFlags where stored.flag.start ?? now > now {
                if stored.flag.release == nil, !stored.flag.isArchived { dated.append(stored.flag) }
            }
        }
        self.dated = dated.sorted {
            ($0.start ?? now, $0.key.rawValue) < ($1.start ?? now, $1.key.rawValue)
        }
        let firstDay = context.format.dayNumber(now) - Self.daysBefore
        self.firstDay = firstDay
        self.origin = Timestamp(
            milliseconds: firstDay * Self.day - context.format.zone.offsetSeconds(at: now) * 1_000
        )
    }

    var isEmpty: Bool { self.releases.isEmpty && self.coming.isEmpty && self.dated.isEmpty }

    /// From 0 to 1,000.
    private func x(_ moment: Timestamp) -> Int {
        Int(min(1_000, max(0, moment.milliseconds(since: self.origin) / (Self.day / 100))))
    }

    /// The day of the week of a column; 0 is Monday.
    private func weekday(_ column: Int64) -> Int { Int((self.firstDay + column + 3) % 7) }

    var html: HTML {
        let names = self.say("Mon Tue Wed Thu Fri Sat Sun", "lun mar mié jue vie sáb dom").split(
            separator: " "
        )
        let days = (Int64(0)..<10).map { column -> HTML in
            let day = Timestamp.civil(days: self.firstDay + column).day
            return """
                <text\(if: column == Self.daysBefore, " class=\"today\"") x="\(Int(column) * 10 + 5)%" y="18" text-anchor="middle">\
                \(String(names[self.weekday(column)])) \(Int(day))</text>
                """
        }
        let underWay = self.releases.filter {
            $0.isUnfinished && $0.stepStartedAt <= self.context.now
        }
        let groups: [(String, [HTML])] = [
            (self.say("Under way", "En curso"), underWay.map { self.lane($0) }),
            (self.say("Planned", "Planeados"), self.planned),
            (
                self.say("Ended", "Terminados"),
                self.releases.filter { !$0.isUnfinished }.map { self.lane($0) }
            ),
        ]
        return """
            <section id="timeline"><h2>\(self.say("Past, running, planned", "Pasados, en curso y planeados"))</h2><div class="lanes">
            <div class="lane days" aria-hidden="true"><span></span><svg>\(days)</svg><span></span></div>
            \(each: groups.filter { !$0.1.isEmpty }, { "<h3>\($0.0)</h3><ul>\($0.1)</ul>" })</div></section>
            """
    }

    /// The lanes of everything that has not begun, the next one first.
    private var planned: [HTML] {
        let (now, limit) = (self.context.now, PanelLimits.rowsMax)
        var lanes: [(at: Timestamp, html: HTML)] = []
        for release in self.releases where release.isUnfinished && release.stepStartedAt > now {
            lanes.append((release.stepStartedAt, self.lane(release)))
        }
        for (index, set) in self.coming.prefix(limit).enumerated() {
            lanes.append((set.at ?? now, self.lane(set, isDetailed: index < Self.detailedMax)))
        }
        for flag in self.dated.prefix(limit) { lanes.append((flag.start ?? now, self.lane(flag))) }
        let hidden = max(0, self.coming.count - limit) + max(0, self.dated.count - limit)
        let more: [HTML] = hidden > 0 ? ["<li>\(self.more(hidden))</li>"] : []
        return lanes.sorted { $0.at < $1.at }.map(\.html) + more
    }

    private func lane(
        _ icon: PanelIcon,
        _ name: HTML,
        paths: HTML,
        _ state: String,
        _ note: HTML
    ) -> HTML {
        let today = "\(Double(self.x(self.context.now)) / 10)%"
        let weekends = (Int64(0)..<10).filter { self.weekday($0) >= 5 }.map {
            "M\($0 * 100) 0h100v46h-100z"
        }
        return """
            <li class="lane \(icon.rawValue)"><span class="name">\(icon: icon)\(name)</span>\
            <svg aria-hidden="true"><svg viewBox="0 0 1000 46" preserveAspectRatio="none" width="100%" height="100%">\
            <path class="weekend" d="\(weekends.joined())"/>\(paths)</svg>\
            <line class="today" x1="\(today)" x2="\(today)" y1="0" y2="100%"/></svg>\
            <span class="said-of">\(state)<small>\(note)</small></span></li>
            """
    }

    private func corner(_ start: Timestamp, _ share: Double) -> String {
        "H\(self.x(start))V\(44 - Int(share * 38))"
    }

    /// A dotted line through corners.
    private func outline(from start: Timestamp, _ corners: [String]) -> HTML {
        "<path class=\"plan\" d=\"M\(self.x(start)) 45\(corners.joined())H1000\"/>"
    }

    private func lane(_ flag: Flag) -> HTML {
        let start = flag.start ?? self.context.now
        let share = self.flagWords.percent(flag.rollout)
        let corners =
            [self.corner(start, flag.rollout.share)] + (flag.end.map { [self.corner($0, 0)] } ?? [])
        return self.lane(
            flag.isServing ? .clock : .warn,
            self.flagWords.anchor(flag.key),
            paths: self.outline(from: start, corners),
            flag.isServing
                ? self.say("\(share) at once", "\(share) de una vez")
                : self.say("Off: it will not start", "Apagado: no iniciará"),
            self.format.time(start)
        )
    }

    private func lane(_ set: ChangeSet, isDetailed: Bool) -> HTML {
        let (view, start) = (
            ChangeSetView(context: self.context, set: set), set.at ?? set.createdAt
        )
        var (state, corners) = (self.say("Scheduled", "Programado"), [self.corner(start, 1)])
        // The start of a release follows at most the change that turns its flag on.
        if isDetailed, set.count <= 2,
            case .startRelease(let place, let key, let plan)? = self.store.parts(
                of: set.id,
                in: self.environment
            ).last?.command, let flag = self.store.flag(place, key)
        {
            let steps = plan.preview(from: flag, startingAt: start)
            corners = steps.map { self.corner($0.earliestStart, $0.rollout.share) }
            state = self.flagWords.some(steps.map { self.flagWords.percent($0.rollout) }, max: 4)
        }
        return self.lane(
            .clock,
            "<a href=\"#set-\(set.id.description)\">\(view.title)</a>",
            paths: self.outline(from: start, corners),
            state,
            view.time
        )
    }

    private func lane(_ release: Release) -> HTML {
        let (words, now) = (ReleaseWords(context: self.context), self.context.now)
        let (icon, state) = words.state(release.state)
        let isWaiting = release.isUnfinished && release.stepStartedAt > now
        var starts = release.schedule(at: now)
        if isWaiting, release.step == 0 { starts[0] = release.stepStartedAt }
        let corners = zip(starts, release.shares).map { self.corner($0, $1) }
        let reached = corners.prefix(Int(release.step) + 1).joined()
        let done: HTML =
            "<path class=\"done\" d=\"M\(self.x(starts[0])) 45\(reached)H\(self.x(release.finishedAt ?? now))V45\"/>"
        let moment = isWaiting ? release.stepStartedAt : release.finishedAt
        let report: HTML = " · <a href=\"\(self.link(toExperiment: release.id))\">Guardrails</a>"
        let lead =
            isWaiting && release.state == .running ? self.say("Scheduled", "Programado") : state
        return self.lane(
            icon,
            self.flagWords.anchor(release.flag),
            paths:
                "\(if: release.isUnfinished, self.outline(from: starts[0], corners))\(if: !isWaiting, done)",
            "\(lead), \(release.currentStep.map(words.target) ?? "")",
            "\(moment.map(self.format.moment) ?? words.position(release))\(if: self.storedExperiment(release.id) != nil, report)"
        )
    }
}
