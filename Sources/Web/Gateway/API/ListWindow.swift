internal import BanderaClientProtocol
internal import Flags

/// The page that a request asks for, of a list that the service always answers whole.
struct ListWindow: Sendable {
    private var limit: UInt32 = 0
    private var after = ""

    /// The whole list, in its own order.
    init() {}

    init(_ reader: DocumentReader) throws(FlagsError) {
        self.limit = try reader.whole("limit", default: 0)
        self.after = try reader.text("after", default: "")
    }

    /// Leaves the items of the page, sorted by name.
    ///
    /// - Returns: the name after which the next page begins; `nil` if there is none.
    func cut<Item>(_ items: inout [Item], by name: (Item) -> String) -> String? {
        guard self.limit > 0 || !self.after.isEmpty else { return nil }
        items = items.filter { name($0) > self.after }.sorted { name($0) < name($1) }
        guard self.limit > 0, items.count > self.limit else { return nil }
        items.removeLast(items.count - Int(self.limit))
        return items.last.map(name)
    }
}

/// An answer with one list, which has no pages in the service.
protocol WholeList {
    /// Leaves one page, and returns the name after which the next begins.
    mutating func cut(to window: ListWindow) -> String?
}

extension ChannelsResponse: WholeList {
    mutating func cut(to window: ListWindow) -> String? { window.cut(&self.channels, by: \.name) }
}

extension AccountsResponse: WholeList {
    mutating func cut(to window: ListWindow) -> String? { window.cut(&self.accounts, by: \.name) }
}

extension ReleasePlansResponse: WholeList {
    mutating func cut(to window: ListWindow) -> String? {
        window.cut(&self.releasePlans, by: \.name)
    }
}

extension CodeScansResponse: WholeList {
    mutating func cut(to window: ListWindow) -> String? {
        window.cut(&self.scans, by: \.repository)
    }
}

extension RevocationsResponse: WholeList {
    mutating func cut(to window: ListWindow) -> String? {
        window.cut(&self.revocations) { "\($0.revokedAt.milliseconds)/\($0.serial)\($0.holder)" }
    }
}
