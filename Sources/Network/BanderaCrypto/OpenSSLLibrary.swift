internal import CBanderaOpenSSL

/// How this process uses the shared library.
package enum OpenSSLLibrary {
    /// OpenSSL frees its locks when a program exits, and what other threads do with it then crashes
    /// the program: its clean-up is for leak checkers, and nothing else misses it.
    private static let isKeptToTheEnd =
        OPENSSL_init_crypto(UInt64(OPENSSL_INIT_NO_ATEXIT), nil) == 1

    /// MUST come before the process's first call of OpenSSL, which decides.
    package static func initialize() { _ = self.isKeptToTheEnd }
}
