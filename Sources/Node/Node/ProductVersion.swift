internal import BanderaWire

/// The version of Bandera, which nodes and the command line share.
package enum ProductVersion {
    /// A semantic version.
    package static let text = "0.4.0"
    /// The version of the binary protocol of nodes and clients.
    package static let wireProtocol = "\(Settings.protocolMajor).\(Settings.protocolMinor)"
}
