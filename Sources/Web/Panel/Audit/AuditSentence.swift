internal import BanderaClientProtocol
internal import FlagStore
internal import Flags
internal import Markup
internal import Service

/// One row of the history as a sentence: "**ana** turned on **new_search** “first half”".
struct AuditSentence: PanelView {
    let context: PanelContext
    let row: AuditRow
    /// The recorded documents; null where the object did not exist.
    let before: Value
    let after: Value
    /// `nil` unless the row is that of a change set.
    let changeSet: ChangeSet?

    init(context: PanelContext, row: AuditRow) {
        self.context = context
        self.row = row
        self.changeSet = row.recordedSet
        self.before = (try? JSONReader.value(row.before)) ?? .null
        self.after = (try? JSONReader.value(row.after)) ?? .null
    }

    /// The sentence, with a link to the object if that still exists.
    var html: HTML {
        guard let link = self.objectLink else { return self.unlinked }
        return self.sentence("<a href=\"\(link)\">\(self.object)</a>")
    }

    /// The sentence for places that cannot contain a link.
    var unlinked: HTML { self.sentence("<b>\(self.object)</b>") }

    /// The name of the object; for a release, an alert or a proposal, that of its flag or segment.
    var object: String {
        guard [.release, .alert, .proposal, .experiment].contains(self.kind) else {
            return self.row.subject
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
        let name = self.row.subject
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
        if let set = self.changeSet { return AuditWords.verb(set.state) }
        if self.kind == .proposal, self.after.fields["kind"] == .string(ChangeSet.kind) {
            return AuditWords.verb(proposingSet: self.row.action)
        }
        return self.experimentEntry?.verb ?? AuditWords.verb(self.row.action, kind: self.row.kind)
    }

    /// The cluster gives its reason for ending a change set in English.
    private var reason: String {
        guard RecordedActor(self.row.actor).isCluster,
            self.changeSet != nil || self.kind == .proposal || self.kind == .alert
        else { return self.row.reason }
        return Phrase.failure(self.row.reason, in: self.environment).text(in: self.format.language)
    }

    private func sentence(_ object: HTML) -> HTML {
        let (english, spanish) = self.verb
        let size = self.changeSet.map {
            " (\(self.count($0.count, ("change", "changes"), ("cambio", "cambios"))))"
        }
        return """
            <b>\(self.person(self.row.actor))</b> \(self.say(english, spanish)) \(object)\(size ?? "")\
            \(if: !self.row.reason.isEmpty, " <span class=\"any\">“\(self.reason)”</span>")
            """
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
