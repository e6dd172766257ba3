internal import Administration
internal import BanderaClient
internal import Flags
internal import Glibc

/// Hands a write session from one command to the next, so that a write takes one commit instead of two.
struct SessionMemory: Sendable {
    let path: String

    /// Takes the session, so that no other command has it; `nil` if there is none, or it may have expired.
    func take(now: Timestamp) -> WriteSessions.Lease? {
        let own = "\(self.path).\(getpid())"
        guard unsafe rename(self.path, own) == 0 else { return nil }
        defer { unsafe unlink(own) }
        let bytes = (try? SmallFile.bytes(of: own, bytesMax: 64)) ?? []
        let numbers = String(decoding: bytes, as: UTF8.self).split(separator: " ").map {
            UInt64($0)
        }
        let time = UInt64(clamping: now.milliseconds)
        guard numbers.count == 2, let session = numbers[0], session > 0, let stored = numbers[1],
            stored < time, time - stored < ProgramLimits.sessionMemoryMilliseconds
        else { return nil }
        // Not a stored counter: with a copy of the file, two writes would pass for repetitions of one.
        let sequence = time << 20 + UInt64.random(in: 0..<1 << 19)
        return WriteSessions.Lease(session: Revision(session), sequence: sequence)
    }

    /// Leaves a session for the next command.
    func store(_ session: Revision, now: Timestamp) {
        try? SmallFile.replace(self.path, by: Array("\(session.rawValue) \(now.milliseconds)".utf8))
    }
}
