package import BanderaValues
internal import BanderaWire
internal import Glibc

extension ProductVersion {
    /// The version of the binary protocol of nodes and clients.
    package static let wireProtocol = "\(Settings.protocolMajor).\(Settings.protocolMinor)"

    /// `cluster/package` adds this symbol when it links, so that a new commit recompiles nothing.
    package static var commit: String? {
        guard let symbol = unsafe dlsym(nil, "bandera_commit") else { return nil }
        return unsafe String(cString: symbol.assumingMemoryBound(to: CChar.self))
    }
}
