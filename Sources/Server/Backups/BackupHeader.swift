internal import BanderaCrypto
package import BanderaValues

/// The three lines that start a backup file: the format, a JSON object, and their SHA-256.
package struct BackupHeader: Equatable, Sendable {
    /// The version of the file format.
    package static let format = 1
    static let magic = "bandera backup "
    private static let lineBytesMax = 4_096

    package let cluster: String
    /// The last revision in the backup.
    package let revision: Revision
    package let createdAt: Timestamp
    /// The version of the node that made the copy.
    package let version: String
    /// The size of the record store.
    package let bytes: UInt64
    /// Random, so that no two files share a key or a chunk.
    var salt = ""
    /// Tells a wrong passphrase from damage; empty without encryption.
    var keyCheck = ""

    package init(
        cluster: String,
        revision: Revision,
        createdAt: Timestamp,
        version: String,
        bytes: UInt64
    ) {
        self.cluster = cluster
        self.revision = revision
        self.createdAt = createdAt
        self.version = version
        self.bytes = bytes
    }

    package var isEncrypted: Bool { !self.keyCheck.isEmpty }

    /// Writes the members that describe the backup into an open JSON object.
    package func describe(to json: inout JSONWriter) {
        json.member("cluster", self.cluster)
        json.member("revision", self.revision.rawValue)
        json.member("created_at", self.createdAt.rfc3339)
        json.member("version", self.version)
        json.member("bytes", self.bytes)
    }

    var encoded: [UInt8] {
        var json = JSONWriter()
        json.beginObject()
        self.describe(to: &json)
        json.member("salt", self.salt)
        json.member("key_check", self.keyCheck)
        json.endObject()
        let lines = Array("\(Self.magic)\(Self.format)\n\(json.text)\n".utf8)
        return lines + Self.checksumLine(of: lines)
    }

    /// Reads a header, and returns it with its bytes.
    static func read(from source: BackupReader.Source) throws -> (BackupHeader, [UInt8]) {
        guard try source(self.magic.utf8.count).elementsEqual(self.magic.utf8) else {
            throw BackupError("the file is not a Bandera backup")
        }
        let number = try self.line(from: source)
        let format = Int(String(decoding: number.dropLast(), as: UTF8.self)) ?? 0
        guard format <= self.format else {
            throw BackupError(
                "the backup has format \(format), and this program reads format \(self.format); "
                    + "use a newer version of Bandera"
            )
        }
        let json = try self.line(from: source)
        let lines = Array(self.magic.utf8) + number + json
        let checksum = try self.line(from: source)
        guard format > 0, checksum == self.checksumLine(of: lines),
            let header = try? self.decode(json)
        else { throw BackupError.damaged("its header is invalid") }
        return (header, lines + checksum)
    }

    private static func decode(_ json: [UInt8]) throws -> BackupHeader {
        let reader = try DocumentReader(opening: JSONReader.settings(json), "the header")
        var header = BackupHeader(
            cluster: try reader.text("cluster"),
            revision: try reader.revision("revision"),
            createdAt: try Timestamp(parsing: reader.text("created_at")),
            version: try reader.text("version"),
            bytes: try reader.whole("bytes")
        )
        // Only chunks authenticate a header.
        guard header.bytes > 0 else { throw BackupError.damaged("it is empty") }
        header.salt = try reader.text("salt")
        header.keyCheck = try reader.text("key_check", default: "")
        return header
    }

    private static func checksumLine(of lines: [UInt8]) -> [UInt8] {
        Array("\(SHA256.hex(lines))\n".utf8)
    }

    private static func line(from source: BackupReader.Source) throws -> [UInt8] {
        var line: [UInt8] = []
        while line.count < self.lineBytesMax, let byte = try source(1).first {
            line.append(byte)
            if byte == UInt8(ascii: "\n") { return line }
        }
        throw BackupError.damaged("its header is incomplete")
    }
}
