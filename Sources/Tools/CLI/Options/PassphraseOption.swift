internal import ArgumentParser
internal import Backups
internal import BanderaTLS

/// The passphrase of an encrypted backup.
struct PassphraseOption: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "A file with the passphrase or key of the backup, on one line.",
            valueName: "file"
        ),
        completion: .file()
    )
    var passphraseFile: String?

    /// `nil` without the option.
    func read() throws(CommandFailure) -> String? {
        guard let path = self.passphraseFile else { return nil }
        if SecretFile.isExposed(path) {
            StandardStreams.warn("other users can read the passphrase; run 'chmod 600 \(path)'")
        }
        do {
            return try BackupSecrets.passphrase(in: path)
        } catch {
            throw .usage("\(error)")
        }
    }
}
