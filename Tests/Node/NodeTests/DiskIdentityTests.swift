import FoundationEssentials
import Node
import RaftStorage
import Testing

/// What a data folder knows of itself.
struct DiskIdentityTests {
    private func withFolder(_ body: (String) throws -> Void) throws {
        let folder = FileManager.default.temporaryDirectory
            .appending(path: "bandera-disk-\(UInt64.random(in: 0...UInt64.max))")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: false)
        defer { try? FileManager.default.removeItem(at: folder) }
        try body(folder.path)
    }

    @Test func startsAreCountedFromOneAndTheIdentityStays() throws {
        try self.withFolder { folder in
            let files = PosixFileSystem()
            let identity = try DiskIdentity.find(in: folder, files)
            for number in 1...20 as ClosedRange<UInt64> {
                #expect(try DiskIdentity.countStart(in: folder, files) == number)
                #expect(try DiskIdentity.find(in: folder, files) == identity)
            }
            #expect(try files.list(folder) == ["disk", "starts"])
        }
    }

    @Test(arguments: ["", "12", "000000000000000x\n", "0000000000000000\n", "ffffffffffffffff\n"])
    func aDamagedCountIsNotBelieved(text: String) throws {
        try self.withFolder { folder in
            try Data(text.utf8).write(to: URL(filePath: "\(folder)/starts"))
            #expect(throws: StorageError(code: .corrupt, message: "")) {
                try DiskIdentity.countStart(in: folder, PosixFileSystem())
            }
        }
    }
}
