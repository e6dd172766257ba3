internal import Backups
internal import BanderaChecksum

/// Backup files.
///
/// The input is also tried as the JSON of a header with a valid checksum.
enum BackupFuzz {
    static func run(_ input: [UInt8]) {
        let lines = Array("bandera backup 1\n".utf8) + input + [UInt8(ascii: "\n")]
        let header = lines + Array("\(PortableSHA256.hash(lines.span).hex)\n".utf8)
        for file in [input, header + input] { try? BackupReader(bytes: file).read(passphrase: nil) }
    }
}
