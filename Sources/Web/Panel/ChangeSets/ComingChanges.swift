internal import Flags
internal import Markup
internal import Service

/// The scheduled change sets of an environment, the next one first.
struct ComingChanges: PanelView {
    let context: PanelContext
    let sets: [ChangeSet]
    /// The only flag whose changes are shown; `nil` for all.
    private let key: FlagKey?

    /// The next sets that show their differences, each of which takes a dry run.
    private static let detailedMax = 10

    init(_ context: PanelContext, of key: FlagKey? = nil) {
        (self.context, self.key) = (context, key)
        let (store, id) = (context.store, context.environment)
        let all: [ChangeSet] =
            key.map { store.changeSets(changing: $0, in: id) } ?? store.changeSets(in: id)
        let place = { (set: ChangeSet) -> (Timestamp, Revision) in (set.at ?? set.createdAt, set.id)
        }
        self.sets = all.filter { $0.state == .scheduled }.sorted { place($0) < place($1) }
    }

    var html: HTML {
        guard !self.sets.isEmpty else { return "" }
        let rows = self.sets.prefix(PanelLimits.rowsMax).enumerated().map { index, set -> HTML in
            let view = ChangeSetView(context: self.context, set: set)
            let reason = self.say(": “\(set.reason)”", ": «\(set.reason)»")
            return """
                <li id="set-\(set.id.description)">\(icon: .clock)<div><p><b>\(view.title)</b>\(view.time). \
                \(self.say("Scheduled by", "Programado por")) \(self.person(set.author))\(set.reason.isEmpty ? "" : reason).</p>\
                \(index < Self.detailedMax ? view.difference(of: self.key) : view.allChanges)</div>\(view.cancelButton)</li>
                """
        }
        let hidden = self.sets.count - rows.count
        return """
            <section id="coming"><h2>\(self.say("Coming", "Próximos cambios"))</h2>
            <ul class="todo requests">\(rows)</ul>\(if: hidden > 0, "<p>\(self.more(hidden))</p>")</section>
            """
    }
}
