internal import Glibc

/// Where what went wrong is told.
enum StandardError {
    /// Writes the text; a terminal that is gone is no reason to fail.
    static func write(_ text: String) {
        _ = TextOutput.write(text, to: STDERR_FILENO)
    }
}
