internal import Glibc

/// Writes texts to open files, such as the standard streams.
package enum TextOutput {
    /// Writes the whole text, at the pace of its reader.
    ///
    /// A pipe may have been made non-blocking by another process that shares it: it then refuses
    /// bytes while it is full.
    ///
    /// - Returns: `false` when the rest cannot be written: the reader is gone or the disk is full.
    package static func write(_ text: String, to descriptor: CInt) -> Bool {
        let bytes = Array(text.utf8)
        var written = 0
        while written < bytes.count {
            let count = unsafe bytes.withUnsafeBytes { buffer in
                unsafe Glibc.write(
                    descriptor,
                    buffer.baseAddress.map { unsafe $0 + written },
                    buffer.count - written
                )
            }
            if count > 0 {
                written += count
            } else if count < 0, errno == EAGAIN {
                var waiting = pollfd(fd: descriptor, events: Int16(POLLOUT), revents: 0)
                // Whatever it returns, the next write finds out more.
                unsafe _ = poll(&waiting, 1, -1)
            } else if count == 0 || errno != EINTR {
                return false
            }
        }
        return true
    }
}
