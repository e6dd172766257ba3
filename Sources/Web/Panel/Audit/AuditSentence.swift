internal import Advice
internal import BanderaClientProtocol
internal import BanderaReleases
internal import Declarative
internal import Experiments
internal import FlagStore
internal import Flags
internal import Markup
internal import Views

/// One row of the history as a sentence: "**ana** turned on **new_search** “first half”".
struct AuditSentence: PanelView {
    let context: PanelContext
    let row: AuditRow
    /// The recorded documents; null where the object did not exist.
    let before: Value
    let after: Value
    /// `nil` unless the row is that of a change set.
    let changeSet: ChangeSet?
    /// The other rows of the same action.
    let parts: [AuditRow]

    init(context: PanelContext, row: AuditRow, parts: [AuditRow] = []) {
        self.parts = parts
        self.context = context
        self.row = row
        self.changeSet = row.recordedSet
        self.before = (try? JSONReader.value(row.before)) ?? .null
        self.after = (try? JSONReader.value(row.after)) ?? .null
    }

    /// The sentence without the reason, with a link to the object if that still exists.
    var linked: HTML {
        let lead = self.lead
        guard let link = lead.objectLink else { return self.bare }
        return self.noting(lead.sentence("<a href=\"\(link)\">\(lead.object)</a>"))
    }

    /// The sentence for places that cannot contain a link.
    var unlinked: HTML { "\(self.bare)\(self.quotation)" }

    /// The sentence without the reason.
    var bare: HTML {
        let lead = self.lead
        return self.noting(lead.sentence("<b>\(lead.object)</b>"))
    }

    /// Adds that the author did not act at the time of the row.
    private func noting(_ sentence: HTML) -> HTML {
        guard self.changeSet?.state == .applied, self.changeSet?.at != nil else { return sentence }
        return "\(sentence), \(self.say("as scheduled", "según lo programado"))"
    }

    /// The sentence of the part that says more than its plain set does, or else this one.
    var lead: AuditSentence {
        guard let set = self.changeSet else { return self }
        if set.source == ChangeSet.switchSource, set.state == .applied,
            let last = self.parts.filter({ $0.isPartOfSet && $0.kind == "flag" }).max(by: {
                $0.revision < $1.revision
            })
        {
            return AuditSentence(context: self.context, row: last)
        }
        guard set.source.isEmpty else { return self }
        let main = self.parts.first { part in
            let action = HistoryAction(rawValue: part.action)
            // Turning a flag on accompanies its release, and environments a new organization.
            let isRelease = part.kind == "flag" && action == .releaseStart && set.flags.count == 1
            let isFounding = part.kind == "organization" && action == .create
            let isOnly = set.objectCount == 1 && self.parts.count == 1
            return part.isPartOfSet && (isOnly || isRelease && set.count <= 2 || isFounding)
        }
        return main.map { AuditSentence(context: self.context, row: $0) } ?? self
    }

    /// The set that the row's proposal is about; `nil` for a single change, and once the store has forgotten it.
    var proposedSet: ChangeSet? {
        guard self.kind == .proposal, let id = UInt64(self.row.subject) else { return nil }
        return self.store.changeSet(Revision(id), in: self.row.place)
    }

    /// The name of the object; for a release, an alert or a proposal, that of its flag or segment.
    var object: String {
        if let set = self.changeSet ?? self.proposedSet {
            return ChangeSetView(context: self.context, set: set).title
        }
        if self.after.fields["kind"] == .string(ChangeSet.kind), self.kind == .proposal {
            return self.say("change set ", "el conjunto de cambios ") + self.row.subject
        }
        // The row of a comment has only the comment.
        if self.kind == .proposal, self.after.fields["subject"] == nil {
            let all = self.store.proposals(in: self.row.place)
            return all.first { $0.id.description == self.row.subject }?.subject ?? self.row.subject
        }
        if self.row.kind == NamedReleasePlan.kind,
            case .string(let name) = self.after.fields["name"] ?? self.before.fields["name"]
        {
            return name
        }
        guard [.release, .alert, .proposal, .experiment].contains(self.kind) else {
            return self.row.wholeSubject
        }
        let fields = self.after.fields
        guard case .string(let name) = fields["subject"] ?? fields["flag"] ?? fields["key"] else {
            return self.row.subject
        }
        return name
    }

    /// The page of the object; `nil` if it was removed, or the reader cannot open it.
    var objectLink: String? {
        let place = self.row.environment.isEmpty ? self.environment : self.row.place
        guard self.row.organization == self.environment.organization,
            self.store.hasEnvironment(place),
            let (section, rest) = self.page(in: place), self.context.may(open: section)
        else { return nil }
        return PanelAddress(place, section, rest).link
    }

    var experimentEntry: ExperimentEntry? {
        self.kind == .experiment ? ExperimentEntry(sentence: self) : nil
    }

    /// `nil` for a flag and for a change set.
    private var kind: ObjectHistoryRow.Kind? { ObjectHistoryRow.Kind(rawValue: self.row.kind) }

    private func page(in place: EnvironmentID) -> (PanelSection, [String])? {
        let name = self.row.wholeSubject
        return switch self.kind {
        case nil: self.row.flag(in: self.store) == nil ? nil : (.flags, [name])
        case .segment: self.store.segment(place, name) == nil ? nil : (.segments, [name])
        case .company:
            self.store.company(name, of: place.organization) == nil ? nil : (.companies, [name])
        case .release, .proposal: (.releases, [])
        case .experiment: self.experimentEntry?.experiment == nil ? nil : (.experiments, [name])
        case .alert: (.alerts, [])
        case .plan: (.plans, [])
        case .member, .token: (.people, [])
        case .organization, .environment: (.organizations, [])
        default: nil
        }
    }

    private var verb: AuditWords.Text {
        if let event = self.accountEvent { return AuditWords.verb(event) }
        if let set = self.changeSet { return AuditWords.verb(set) }
        if self.kind == .proposal {
            return AuditWords.verb(
                proposal: self.row.action,
                of: self.proposedSet,
                isByAuthor: self.after.fields["proposed_by"]
                    == .string(Principal(self.row.actor).actor)
            )
        }
        return self.experimentEntry?.verb ?? AuditWords.verb(self.row.action, kind: self.row.kind)
    }

    /// The reason, to follow the sentence.
    var quotation: HTML { self.reason(self.row.reason, of: self.row.actor) { self.decision } }

    /// The decision of a guardrail or an experiment that led to the action.
    private var decision: String? {
        for row in [self.row] + self.parts where row.kind == "experiment" {
            let sentence = AuditSentence(context: self.context, row: row)
            guard let document = sentence.after.fields["decision"],
                let decision = try? SteeringDecision(document: document),
                let experiment = sentence.experimentEntry?.experiment
            else { continue }
            return self.sentence(decision, of: experiment)
        }
        return nil
    }

    /// The row's flag with only the recorded lists and rules; `nil` unless those tell the change.
    private var lists: (before: Flag, after: Flag)? {
        let changed = Set(self.before.fields.keys).union(self.after.fields.keys).subtracting(
            DifferenceView.unsaid
        )
        .filter { self.before[$0] != self.after[$0] }
        guard changed.isSubset(of: ["targets", "overrides", "rules"]),
            var flag = self.row.flag(in: self.store),
            // The row lacks the off variation of its time.
            flag.offValue == false || flag.revision == self.row.revision
        else {
            return nil
        }
        (flag.rollout, flag.audience) = (.none, Audience())
        func state(_ document: Value) -> Flag? {
            var state = flag
            guard
                let targets = try? (document["targets"].arrayItems ?? []).map(
                    Target.init(document:)
                ),
                let overrides = try? (document["overrides"].arrayItems ?? []).map(
                    Override.init(document:)
                ),
                let rules = try? (document["rules"].arrayItems ?? []).map(Rule.init(document:))
            else { return nil }
            state.targeting.rules = rules.filter { !$0.isGenerated }
            (state.targeting.targets, state.targeting.overrides) = (targets, overrides)
            return state
        }
        guard let before = state(self.before), let after = state(self.after) else { return nil }
        // The users of other rules depend on fields that the row lacks.
        let isTold =
            !changed.contains("rules")
            || after.recipientRows(since: before)?.first?.row.isException == true
            || after.exceptions(endedSince: before) != nil
        return isTold ? (before, after) : nil
    }

    private func sentence(_ object: HTML) -> HTML {
        var words = (verb: self.say(self.verb.english, self.verb.spanish), fields: "")
        if self.row.kind == "flag" {
            words =
                FlagChangeWords(
                    context: self.context,
                    action: self.row.action,
                    before: self.before,
                    after: self.after,
                    flags: self.lists
                ).words
        }
        return "<b>\(self.person(self.row.actor))</b> \(words.verb) \(object)\(words.fields)"
    }
}

extension AuditRow {
    /// The environment of the row; its name is empty for objects of the organization.
    var place: EnvironmentID {
        EnvironmentID(organization: self.organization, environment: self.environment)
    }

    /// The current state of the row's flag; `nil` if it was deleted, or the row is not about a flag.
    func flag(in store: CallerView) -> Flag? {
        guard self.kind == "flag", let flag = store.flag(self.place, FlagKey(self.subject)),
            flag.createdRevision <= self.revision
        else { return nil }
        return flag
    }
}
