internal import Gateway
internal import Markup

/// The contents of `main` at an address.
///
/// While a browser shows the page, it is made again after each change: see `LivePage`.
protocol PanelPage: PanelView {
    /// Reads what the page shows.
    init(_ context: PanelContext) async throws

    /// Whether an open page is rendered again after changes.
    static func isLive(_ context: PanelContext) -> Bool

    var title: String { get }
    var contents: HTML { get }
    /// Modules that the page needs besides `panel.js`.
    var scripts: [String] { get }
    /// The class of `main`.
    var style: String { get }

    /// The file for `?download=NAME`; `nil` if the page has no such file.
    func download(_ name: String) async throws -> WebResponse?
}

extension PanelPage {
    static func isLive(_ context: PanelContext) -> Bool { true }

    var title: String { self.context.address.section.label(in: self.format.language).name }
    var scripts: [String] { [] }
    var style: String { "" }

    func download(_ name: String) async throws -> WebResponse? { nil }
}
