import BanderaTLS
import Certificates
import Glibc
import Testing

/// Certificate files that change while a program runs.
@Suite struct RenewalTests {
    /// A folder with the files of one node, removed when `body` is done.
    private func withFiles(
        _ body: (_ folder: String, _ configuration: TLSConfiguration) throws -> Void
    ) throws {
        var template = Array("/tmp/bandera-renewal-XXXXXX".utf8CString)
        let path = template.withUnsafeMutableBufferPointer { buffer -> String? in
            guard let start = buffer.baseAddress, mkdtemp(start) != nil else { return nil }
            return String(cString: start)
        }
        let folder = try #require(path)
        defer {
            for name in ["ca.pem", "ca.key", "own.pem", "own.key"] { unlink("\(folder)/\(name)") }
            rmdir(folder)
        }
        try Fixture.authority.get().certificate.write(
            certificatePath: "\(folder)/ca.pem",
            keyPath: "\(folder)/ca.key"
        )
        try Self.write(try Fixture.issue(.node(1)), to: folder)
        try body(
            folder,
            TLSConfiguration(
                role: .server,
                alpn: "bandera/1",
                certificate: .file("\(folder)/own.pem"),
                key: .file("\(folder)/own.key"),
                authority: .file("\(folder)/ca.pem"),
                peers: .anyNode(cluster: Fixture.cluster)
            )
        )
    }

    private static func write(_ certificate: IssuedCertificate, to folder: String) throws {
        try certificate.write(
            certificatePath: "\(folder)/own.pem",
            keyPath: "\(folder)/own.key"
        )
    }

    private static func isUnchanged(_ renewal: RenewableTLSContext.Renewal) -> Bool {
        if case .unchanged = renewal { true } else { false }
    }

    @Test func newConnectionsUseRenewedFiles() throws {
        try self.withFiles { folder, configuration in
            let source = try RenewableTLSContext(configuration)
            let first = source.current
            #expect(Self.isUnchanged(source.refresh()) && source.current === first)
            try Self.write(try Fixture.issue(.node(1)), to: folder)
            guard case .renewed(let renewed) = source.refresh() else {
                Issue.record("the files are not read again")
                return
            }
            #expect(source.current === renewed && renewed !== first)
            #expect(renewed.certificate?.serial != first.certificate?.serial)
            #expect(Self.isUnchanged(source.refresh()))
            let pair = try Pair(client: Fixture.client(), server: source.current)
            try pair.pump()
            #expect(pair.client.tls.isOpen)
        }
    }

    @Test func aCertificateWithoutItsKeyLeavesTheOldPairInForce() throws {
        try self.withFiles { folder, configuration in
            let source = try RenewableTLSContext(configuration)
            let first = source.current
            let next = try Fixture.issue(.node(1))
            // The key comes later.
            try next.write(certificatePath: "\(folder)/own.pem", keyPath: "\(folder)/next.key")
            for _ in 0..<2 {
                guard case .failed(let error) = source.refresh() else {
                    Issue.record("the pair does not match")
                    return
                }
                #expect(error.message.contains("does not match"))
                #expect(source.current === first)
            }
            #expect(rename("\(folder)/next.key", "\(folder)/own.key") == 0)
            guard case .renewed = source.refresh() else {
                Issue.record("the pair matches now")
                return
            }
        }
    }

    @Test func whatIsRefusedDoesNotReplaceWhatIsUsed() throws {
        try self.withFiles { folder, configuration in
            let source = try RenewableTLSContext(configuration)
            let first = source.current
            try Self.write(try Fixture.issue(.node(1)), to: folder)
            let refused = source.refresh { (_) throws(TLSError) in
                throw TLSError(.revoked, "revoked")
            }
            guard case .failed(let error) = refused else {
                Issue.record("the files are used")
                return
            }
            #expect(error.code == .revoked && source.current === first)
            guard case .renewed = source.refresh() else {
                Issue.record("the files are not read again")
                return
            }
        }
    }

    @Test func othersMayNotReadAKeyUnlessRootGivesItToTheirGroup() {
        for (mode, owner, isExposed) in [
            (0o600, 1_000, false), (0o640, 1_000, true), (0o604, 1_000, true), (0o640, 0, false),
            (0o644, 0, true),
        ] as [(UInt32, UInt32, Bool)] {
            #expect(SecretFile.isExposed(mode: mode, owner: owner) == isExposed, "\(mode) \(owner)")
        }
        #expect(!SecretFile.isExposed("/nowhere/key.pem"))
    }
}
