/// The version of Bandera, which nodes, the command line and the Swift SDK share.
package enum ProductVersion {
    /// A semantic version.
    package static let text = "0.5.0"
}
