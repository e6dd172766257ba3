internal import Markup

/// The icons of `icons.svg`.
enum PanelIcon: String, CaseIterable {
    case home, flag, steps, split, chart, grid, nodes, page, search, menu, down, right, updown
    case check, x, plus, sun, moon, undo, play, pause, skip, stop, clock, person, people
    case lock, copy, edit, up, fall, level, print, key, globe, bolt, drill, firm, sets, drop, log
    case out, active, paused, good, warn, bad, grip, release, draft, completed, archived
    case auto, info, mark
    case bell
    case rolledBack = "rolled_back"

    /// The icon; a word must stand beside it.
    var html: HTML { self.html(class: "i") }

    func html(class name: String) -> HTML {
        """
        <svg class="\(name)" aria-hidden="true">\
        <use href="\(AssetRoute.link("icons.svg"))#\(self.rawValue)"/></svg>
        """
    }
}
