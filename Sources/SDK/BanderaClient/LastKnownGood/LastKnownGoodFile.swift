internal import Flags

/// Reads and replaces the last-known-good file.
///
/// Blocks: only called on the I/O threads.
package enum LastKnownGoodFile {
    /// The file's rules, or its values for several contexts; nothing when there is no file.
    ///
    /// The epoch is that of the rules, and 0 if no watch may continue from them. Throws ``BanderaError``
    /// when the file is unusable.
    package static func read(
        _ path: String,
        environment: EnvironmentID
    ) throws(BanderaError) -> (sources: [FlagSource], epoch: UInt64) {
        let bytesMax = ClientLimits.lastKnownGoodBytesMax
        guard let bytes = try SmallFile.bytes(of: path, bytesMax: bytesMax) else { return ([], 0) }
        do throws(BanderaError) {
            let sources = try LastKnownGood.decode(bytes, environment: environment)
            return (sources, LastKnownGood.epoch(of: bytes))
        } catch {
            throw BanderaError(error.code, "\(path): \(error.message)")
        }
    }

    /// Replaces the file, at once and wholly: a crash leaves the old file or the new one.
    ///
    /// The file of another environment stays: one wrong name must not cost that one its flags.
    package static func save(
        _ sources: [FlagSource],
        epoch: UInt64 = 0,
        to path: String
    ) throws(BanderaError) {
        let start = SmallFile.start(of: path, byteCount: 1_024)
        if let other = LastKnownGood.environment(start),
            other != sources.first?.environment.description
        {
            throw BanderaError(
                .invalidConfiguration,
                "\(path) has the flags of \(other) and is not replaced: use a path for each environment"
            )
        }
        try SmallFile.replace(path, by: LastKnownGood.encode(sources, epoch: epoch))
    }
}
