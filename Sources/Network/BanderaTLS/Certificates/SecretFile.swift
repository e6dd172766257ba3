internal import BanderaPlatform
internal import CBanderaOpenSSL

/// A file that only its owner should read: a private key, or a text with a token.
package enum SecretFile {
    /// Whether other users of the machine may read the file.
    ///
    /// The group of a file that belongs to root may: that is how a key is given to a service. False for
    /// a file that is not there.
    package static func isExposed(_ path: String) -> Bool {
        var status = stat()
        guard stat(path, &status) == 0 else { return false }
        return Self.isExposed(mode: UInt32(status.st_mode), owner: status.st_uid)
    }

    /// The same for a file of this mode and owner.
    package static func isExposed(mode: UInt32, owner: UInt32) -> Bool {
        let others: UInt32 = 0o004
        let group: UInt32 = owner == 0 ? 0 : 0o040
        return mode & (others | group) != 0
    }

    /// Whether anybody but the owner may read a file that belongs to a person.
    package static func isShared(_ path: String) -> Bool {
        var status = stat()
        return stat(path, &status) == 0 && status.st_mode & 0o044 != 0
    }

    /// Writes one file atomically and durably.
    package static func write(_ text: String, to path: String, mode: UInt32) throws(TLSError) {
        let bytes = Array(text.utf8)
        let failure = copenssl_write_file(path, path + ".tmp", bytes, bytes.count, mode)
        guard failure == 0 else {
            throw TLSError(
                .file,
                "cannot write \(path); check that its folder exists, is writable and has space",
                cause: copenssl_system_error(failure).map { String(cString: $0) }
            )
        }
    }
}
