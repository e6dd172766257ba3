internal import BanderaClientProtocol
internal import FlagStore
internal import Flags
internal import Markup
internal import Service
internal import TimeZones
internal import Views

/// The filters of the audit log, as its address has them.
struct AuditFilter: PanelView {
    /// The lists of the log.
    enum Tab: String {
        case changes = ""
        case rejected, reads
    }

    let context: PanelContext

    /// The value of `env` for the platform's own log; no environment can have this name.
    private static let platform = "_platform"

    var tab: Tab { Tab(rawValue: self.context.parameter("show")) ?? .changes }

    /// Whose log it is; empty for the platform.
    var organization: String {
        self.context.parameter("env") == Self.platform ? "" : self.environment.organization
    }

    /// Whether the reader may see the rows of all environments.
    var seesOrganization: Bool {
        self.context.caller.authority.permits(
            .readHistory,
            organization: self.environment.organization
        )
    }

    /// The days `from` through `to`, in the reader's time zone.
    func period() throws -> (since: Timestamp?, until: Timestamp?) {
        // 36 hours after midnight is on the next day, also when the clocks change.
        let next = try self.midnight(self.context.parameter("to")).map {
            self.format.date($0.advanced(by: 36 * 3_600_000))
        }
        return (try self.midnight(self.context.parameter("from")), try? self.midnight(next ?? ""))
    }

    private func midnight(_ date: String) throws -> Timestamp? {
        date.isEmpty ? nil : try WrittenTime(parsing: date).moment(in: self.format.zone)
    }

    /// Asks for the matching changes, newest first.
    func request() throws -> AuditRequest {
        let (parameter, period) = (self.context.parameter, try self.period())
        var request = AuditRequest(
            organization: self.organization,
            environment: self.organization.isEmpty ? "" : parameter("env"),
            kind: parameter("kind"),
            subject: parameter("subject"),
            atLeast: self.store.applied,
            actor: parameter("who"),
            since: period.since ?? Timestamp(milliseconds: 0),
            // On the wire, 0 means no end.
            until: period.until.map { max($0, Timestamp(milliseconds: 1)) },
            newestFirst: true
        )
        if !self.seesOrganization { request.environment = self.environment.environment }
        let text = parameter("q").trimmed
        if let ids = Self.rowIDs(ofRevision: text) {
            (request.after, request.before) = (ids.lowerBound - 1, ids.upperBound)
        } else {
            request.search = text
        }
        return request
    }

    /// The ids that rows of a revision such as `#48213`, or of a range such as `r12-40`, can have; `nil` for another text.
    static func rowIDs(ofRevision text: String) -> Range<UInt64>? {
        let ends = text.dropFirst().filter { !",.".contains($0) }
            .split(separator: "-", maxSplits: 1, omittingEmptySubsequences: false).map {
                UInt64($0)
            }
        guard ["#", "r"].contains(text.first), case let first?? = ends.first,
            case let last?? = ends.last,
            first > 0, first <= last, last < UInt64.max >> 4
        else { return nil }
        return HistoryRowID(firstOf: Revision(first))
            .rawValue..<HistoryRowID(after: Revision(last)).rawValue
    }

    /// The form; `actors` are those of the entries that are shown.
    func html(actors: [String]) -> HTML {
        let seesAccess = self.context.may(.readAccess)
        let members = self.store.members(of: self.organization).prefix(PanelLimits.choicesMax).map(
            \.name
        )
        let names = actors.map {
            ActorID(Principal($0).actor).shortName
        }.filter { !$0.isEmpty }
        let hint = self.say("Flag, person, reason or revision", "Flag, persona, motivo o revisión")
        let tabs: [(String, HTML)] = [
            (Tab.changes.rawValue, self.tell("Changes", "Cambios")),
            (Tab.rejected.rawValue, self.tell("Rejected", "Rechazados")),
            (Tab.reads.rawValue, self.tell("Access", "Accesos")),
        ]
        return """
            <form class="filters audit" id="filters" role="search" data-filter>
            \(self.searchField(self.say("Search the log", "Buscar en la auditoría"), placeholder: hint))
            \(self.filter("who", any: self.say("Anybody", "Cualquiera"), Set(members + names).sorted().map { ($0, $0) }))
            <span class="contents">\(if: self.tab == .changes, self.objectFilters)</span>
            \(self.dates)\(self.filterButton)
            \(if: seesAccess, self.filterTabs("show", legend: self.say("Kind", "Tipo"), tabs))</form>
            """
    }

    private var objectFilters: HTML {
        var places = self.store.environments(of: self.environment.organization).map {
            ($0.id.environment, $0.id.environment)
        }
        if self.context.may(.managePlatform) {
            places.append((Self.platform, self.say("Platform", "Plataforma")))
        }
        let kinds = AuditWords.kinds.filter {
            self.context.may(.readAccess) || !["member", "token"].contains($0.id)
        }
        .map { ($0.id, self.say($0.plural.english, $0.plural.spanish)) }
        let subject = self.filter("subject", any: self.say("Any name", "Cualquier nombre"), [])
        return """
            \(if: self.seesOrganization, self.filter("env", any: self.say("Any environment", "Cualquier entorno"), places))
            \(self.filter("kind", any: self.say("Any object", "Cualquier objeto"), kinds))
            \(if: !self.context.parameter("subject").isEmpty, subject)
            """
    }

    private var dates: HTML {
        let period = try? self.period()
        let ends = [period?.since, period?.until?.advanced(by: -1)].map { $0.map(self.format.day) }
        let label =
            ends == [nil, nil]
            ? self.say("Any date", "Cualquier fecha")
            : ends.map { $0 ?? "…" }.joined(separator: " – ")
        return """
            <details class="menu period"><summary class="button">\(label)\(icon: .down)</summary><div class="sheet">\
            \(self.day("from", self.say("From", "Desde")))\(self.day("to", self.say("To", "Hasta")))</div></details>
            """
    }

    private func day(_ name: String, _ label: String) -> HTML {
        """
        <label class="day">\(label) <input type="date" name="\(name)" max="9999-12-31" \
        value="\(self.context.parameter(name))"></label>
        """
    }
}
