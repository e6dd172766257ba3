internal import Foundation

/// The newest revision and the last user's values on disk: a checksum, a newline and JSON.
@MainActor
final class Cache {
    private struct Entry: Codable, Equatable {
        let newest: Newest
        /// A checksum, so that the context is not stored.
        let user: UInt64
        let flags: [String: Evaluation]?
    }

    private let file: URL
    private var entry: Entry?
    private var writer: Task<Void, Never>?

    init?(_ configuration: AppFlags.Configuration) {
        guard let directory = configuration.cacheDirectory else { return nil }
        self.file = directory.appending(path: configuration.environment + ".flags")
        self.entry = self.read()
    }

    var newest: Newest? { self.entry?.newest }

    func load(for context: FlagContext) -> Values? {
        guard self.entry?.user == Self.checksum(context.user), let flags = self.entry?.flags
        else { return nil }
        return try? Values(Array(flags.values))
    }

    /// Replaces the file in the background.
    func save(_ values: Values?, for context: FlagContext, newest: Newest) {
        let entry = Entry(newest: newest, user: Self.checksum(context.user), flags: values?.flags)
        guard entry != self.entry else { return }
        self.entry = entry
        guard self.writer == nil else { return }
        self.writer = Task {
            var written: Entry?
            while let entry = self.entry, entry != written {
                await self.write(entry)
                written = entry
            }
            self.writer = nil
        }
    }

    func flush() async { await self.writer?.value }

    private func read() -> Entry? {
        guard let handle = try? FileHandle(forReadingFrom: self.file) else { return nil }
        defer { try? handle.close() }
        guard let bytes = try? handle.read(upToCount: Limits.messageBytesMax) else { return nil }
        let json = Data(bytes.drop { $0 != UInt8(ascii: "\n") }.dropFirst())
        guard bytes.starts(with: Self.header(json)) else { return nil }
        return try? JSONDecoder().decode(Entry.self, from: json)
    }

    @concurrent
    private nonisolated func write(_ entry: Entry) async {
        let files = FileManager.default
        do {
            let json = try JSONEncoder().encode(entry)
            let directory = self.file.deletingLastPathComponent()
            try files.createDirectory(at: directory, withIntermediateDirectories: true)
            try (Self.header(json) + json).write(to: self.file, options: .atomic)
        } catch {
            // On a full disk, older values could bring back a flag that was turned off.
            try? files.removeItem(at: self.file)
        }
    }

    private nonisolated static func header(_ json: Data) -> Data {
        Data("\(Self.checksum(json))\n".utf8)
    }

    /// FNV-1a.
    private nonisolated static func checksum(_ bytes: Data) -> UInt64 {
        bytes.reduce(0xcbf2_9ce4_8422_2325) { ($0 ^ UInt64($1)) &* 0x100_0000_01b3 }
    }
}
