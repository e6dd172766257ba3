internal import BanderaValues
internal import Gateway

/// The page that opens after signing in: always one of the panel.
struct ReturnAddress: Equatable {
    /// The end of a sign-in that only confirms the person's identity for a sensitive change.
    static var renewal: Self { ReturnAddress(PanelAddress.link(["sign-in", "renewed"])) }

    let link: String

    /// Reads the parameter `next`.
    init(_ text: String?) {
        let prefix = PanelAddress.prefix.get()
        let local = text.map {
            $0.hasPrefix(prefix + "/") ? String($0.dropFirst(prefix.count)) : $0
        }
        self.init(address: local.flatMap { WebAddress($0) })
    }

    /// Encodes the address anew; the start page replaces one outside the panel.
    init(address: WebAddress?) {
        guard let address, address.path.starts(with: PanelAddress.root),
            !address.path.contains(where: ["", ".", ".."].contains)
        else {
            self.link = PanelAddress.home
            return
        }
        let query = WebAddress.encode(query: address.query.map { ($0.name, $0.value) })
        let path = PanelAddress.link(Array(address.path.dropFirst(PanelAddress.root.count)))
        let link = query.isEmpty ? path : "\(path)?\(query)"
        self.link = link.utf8.count <= PanelLimits.returnAddressBytesMax ? link : PanelAddress.home
    }

    /// The organization whose page it is; `nil` for a page of none.
    var organization: String? {
        let path = self.link.prefix { $0 != "?" }.dropFirst(PanelAddress.home.count).split(
            separator: "/"
        )
        return path.first.map(String.init).flatMap {
            ["sign-in", PanelAddress.none, Manual.folder].contains($0) ? nil : $0
        }
    }

    /// A link to a step of signing in that keeps this address.
    func signIn(_ step: [String] = [], query: [(String, String)] = []) -> String {
        let all = query + (self.link == PanelAddress.home ? [] : [("next", self.link)])
        return PanelAddress.link(["sign-in"] + step)
            + (all.isEmpty ? "" : "?" + WebAddress.encode(query: all))
    }
}
