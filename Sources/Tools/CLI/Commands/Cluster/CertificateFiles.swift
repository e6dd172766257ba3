internal import BanderaTLS
internal import Certificates
internal import Flags
internal import Glibc

/// The files and the validity of certificates.
enum CertificateFiles {
    /// Certificates are valid from a little earlier: other clocks may be behind.
    private static let clockSkewSeconds: Int64 = 300

    /// The paths of the certificate and the key called `name` in `directory`.
    static func paths(_ name: String, in directory: String) -> (certificate: String, key: String) {
        ("\(directory)/\(name).pem", "\(directory)/\(name)-key.pem")
    }

    /// A validity of `days` days from now.
    static func validity(days: Int) throws(CommandFailure) -> CertificateValidity {
        guard (1...36_500).contains(days) else {
            throw .usage("--days must be a number from 1 to 36500, not \(days)")
        }
        let now = Int64(time(nil))
        return CertificateValidity(
            notBeforeSeconds: now - self.clockSkewSeconds,
            notAfterSeconds: now + Int64(days) * 86_400
        )
    }

    /// Writes the certificate and its key, unless one of the files exists.
    ///
    /// With `isReplacing` they take the place of those that exist, and the certificate among these is
    /// kept under another name.
    static func write(
        _ issued: IssuedCertificate,
        _ name: String,
        in directory: String,
        replacing isReplacing: Bool = false,
        _ format: OutputFormat
    ) throws {
        let (certificate, key) = self.paths(name, in: directory)
        for path in [certificate, key] where Files.exist(path) && !isReplacing {
            throw CommandFailure(
                .failed,
                code: .alreadyExists,
                "\(path) already exists",
                next: name == "ca"
                    ? "choose another --directory, or remove the file first"
                    : "choose another --directory, or replace it with --replace"
            )
        }
        try self.store(issued, name, in: directory)
        let document = Document(text: "wrote \(certificate)\nwrote \(key)") { json in
            json.beginObject()
            json.member("certificate", certificate)
            json.member("key", key)
            json.endObject()
        }
        StandardStreams.output(document.rendered(format))
    }

    /// Writes the certificate and its key, and keeps an existing certificate under another name.
    static func store(_ issued: IssuedCertificate, _ name: String, in directory: String) throws {
        let (certificate, key) = self.paths(name, in: directory)
        try Files.makeFolder(directory)
        if Files.exist(certificate) {
            try Files.rename(certificate, to: self.previousPath(name, in: directory))
        }
        try issued.write(certificatePath: certificate, keyPath: key)
    }

    /// Where a certificate that is replaced is kept: none that was kept before is lost.
    private static func previousPath(_ name: String, in directory: String) -> String {
        var (number, path) = (1, self.paths("\(name)-previous", in: directory).certificate)
        while Files.exist(path) {
            number += 1
            path = self.paths("\(name)-previous-\(number)", in: directory).certificate
        }
        return path
    }

    /// What the certificate in a file says.
    static func read(_ path: String) throws(CommandFailure) -> CertificateDescription {
        do throws(TLSError) {
            return try CertificateDescription.load(path: path)
        } catch {
            throw CommandFailure(.failed, error.description)
        }
    }

    /// Runs `body` and converts its TLS errors.
    static func run(_ body: () throws -> Void) throws {
        do { try body() } catch let error as TLSError {
            throw CommandFailure(.failed, error.description)
        }
    }
}
