package import BanderaClientProtocol
internal import BanderaValues

extension EventGaps {
    /// The value of the header `Bandera-Gaps`; `nil` if nothing is missing.
    package var header: String? { self == .none ? nil : self.json.filter(\.isASCII) }
}
