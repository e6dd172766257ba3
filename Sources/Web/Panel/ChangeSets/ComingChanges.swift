internal import Flags
internal import Markup
internal import Views

/// The scheduled change sets of an environment, the next one first.
struct ComingChanges: PanelView {
    let context: PanelContext
    let sets: [ChangeSet]
    /// The reasons why sets would not run.
    let problems: [Revision: Phrase]
    /// The only objects whose changes are shown; `nil` for all.
    private let objects: Set<ChangedObject>?

    /// The next sets that show their differences, each of which takes a dry run.
    private static let detailedMax = 10

    /// The changes of a flag, and of the segments that it uses.
    init(_ context: PanelContext, of key: FlagKey) {
        let id = context.environment
        let direct = context.store.flag(id, key)?.targeting.segmentKeys ?? []
        let flag = ChangedObject(.flag, key.rawValue, in: id.environment)
        self.init(context, objects: Self.segments(direct, context).union([flag]))
    }

    /// The changes of a segment, and of those that it contains.
    init(_ context: PanelContext, ofSegment key: String) {
        self.init(context, objects: Self.segments([key], context))
    }

    init(_ context: PanelContext, objects: Set<ChangedObject>? = nil) {
        (self.context, self.objects) = (context, objects)
        let (store, id) = (context.store, context.environment)
        let all: [ChangeSet] =
            objects.map { store.changeSets(changingAnyOf: $0, in: id) } ?? store.changeSets(in: id)
        let place = { (set: ChangeSet) -> (Timestamp, Revision) in (set.at ?? set.createdAt, set.id)
        }
        self.sets = all.filter { $0.state == .scheduled }.sorted { place($0) < place($1) }
        self.problems = self.sets.isEmpty ? [:] : store.problems(in: id)
    }

    private static func segments(_ keys: [String], _ context: PanelContext) -> Set<ChangedObject> {
        let id = context.environment
        let all = context.segmentKeys(reachedFrom: keys, in: id)
        return Set(all.map { ChangedObject(.segment, $0, in: id.environment) })
    }

    var html: HTML {
        guard !self.sets.isEmpty else { return "" }
        let rows = self.sets.prefix(PanelLimits.rowsMax).enumerated().map { index, set -> HTML in
            let view = ChangeSetView(context: self.context, set: set)
            let resubmit = ChangeResubmitAction(context: self.context).button(
                set.id,
                by: set.author,
                at: set.at,
                isBlocked: self.problems[set.id] != nil
            )
            return """
                <li id="set-\(set.id.description)">\(icon: .clock)<div><p><b>\(view.title)</b>\(view.time). \
                \(self.say("Scheduled by", "Programado por")) \(self.person(set.author))\(self.quotation(ofReason: set.reason)).</p>\
                \(index < Self.detailedMax ? view.difference(of: self.objects) : view.allChanges)\(self.notice(ofProblem: self.problems[set.id]))</div>\
                <div class="acts">\(resubmit)\(view.cancelButton)</div></li>
                """
        }
        let hidden = self.sets.count - rows.count
        return """
            <section id="coming"><h2>\(self.say("Coming", "Próximos cambios"))</h2>
            <ul class="todo requests">\(rows)</ul>\(if: hidden > 0, "<p>\(self.more(hidden))</p>")</section>
            """
    }
}
