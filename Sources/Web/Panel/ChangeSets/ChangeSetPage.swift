internal import BanderaWire
internal import Flags
internal import Markup
internal import Views

/// All parts of a proposed or scheduled change set, page by page.
struct ChangeSetPage: PanelPage {
    let context: PanelContext
    private let view: ChangeSetView

    init(_ context: PanelContext) throws {
        guard let id = UInt64(context.address.rest[0]),
            let set = context.store.changeSet(Revision(id), in: context.environment)
        else { throw Status(code: .notFound) }
        (self.context, self.view) = (context, ChangeSetView(context: context, set: set))
    }

    var title: String {
        self.say("Change set ", "Conjunto de cambios ") + self.view.set.id.description
    }

    var contents: HTML {
        let set = self.view.set
        let head: HTML = """
            <nav class="crumbs" aria-label="\(self.say("Breadcrumb", "Ruta"))"><a href="\(self.link(.releases))">\(self.say("Releases", "Lanzamientos"))</a></nav>
            <div class="head"><h1>\(self.title)</h1></div>
            """
        guard set.isWaiting else {
            let text = self.say(
                "This change set no longer waits. The audit log has its result.",
                "Este conjunto de cambios ya no está en espera. La auditoría tiene su resultado."
            )
            return "\(head)<p>\(text)</p>"
        }
        let pagination = Pagination(self.context, total: set.count)
        return """
            \(head)<div id="parts">\
            <p><b>\(self.view.title)</b>, \(self.person(set.author))\(self.quotation(ofReason: set.reason)). \(self.view.time)</p>\
            \(self.view.conflict.map { HTML.notice(.warn, $0) } ?? "")\(self.view.difference(page: pagination.range))</div>
            \(pagination.footer(csv: nil))
            """
    }
}
