package import Flags

/// The files that settings name.
package protocol SettingFiles {
    /// The first line of a file, without surrounding white space; never empty.
    func secret(at path: String) throws(FlagsError) -> String
    /// The complete path of a file with certificates.
    func authority(at path: String) throws(FlagsError) -> String
}

extension FlagsError {
    /// An invalid setting in the configuration of a node.
    package static func setting(_ message: String) -> FlagsError {
        FlagsError(.invalidDocument, message)
    }
}
