internal import Foundation

/// The last user's values on disk: a checksum, a newline and JSON.
///
/// The checksum also covers the token and the context, which are not stored. So a damaged file and
/// another user's file are ignored alike.
@MainActor
final class Cache {
    private struct Entry: Equatable {
        let owner: Data
        let values: Values?
    }

    private let file: URL
    private let token: String
    private var wanted: Entry?
    private var writer: Task<Void, Never>?

    init?(_ configuration: AppFlags.Configuration) {
        guard let directory = configuration.cacheDirectory else { return nil }
        self.file = directory.appending(path: configuration.environment + ".flags")
        self.token = configuration.token
    }

    func load(for context: FlagContext) -> Values? {
        let owner = self.owner(context)
        if let wanted = self.wanted { return wanted.owner == owner ? wanted.values : nil }
        guard let handle = try? FileHandle(forReadingFrom: self.file) else { return nil }
        defer { try? handle.close() }
        guard let bytes = try? handle.read(upToCount: Limits.messageBytesMax) else { return nil }
        let json = Data(bytes.drop { $0 != UInt8(ascii: "\n") }.dropFirst())
        guard bytes.starts(with: Self.header(owner + json)) else { return nil }
        return try? Values(JSONDecoder().decode([Evaluation].self, from: json))
    }

    /// Replaces the file in the background, or deletes it for `nil`.
    func save(_ values: Values?, for context: FlagContext) {
        let entry = Entry(owner: self.owner(context), values: values)
        guard entry != self.wanted else { return }
        self.wanted = entry
        guard self.writer == nil else { return }
        self.writer = Task {
            var written: Entry?
            while let entry = self.wanted, entry != written {
                await self.write(entry)
                written = entry
            }
            self.writer = nil
        }
    }

    func flush() async { await self.writer?.value }

    private func owner(_ context: FlagContext) -> Data {
        Data(self.token.utf8) + (context.body() ?? Data())
    }

    @concurrent
    private nonisolated func write(_ entry: Entry) async {
        let files = FileManager.default
        do {
            guard let values = entry.values else { return try files.removeItem(at: self.file) }
            let json = try JSONEncoder().encode(Array(values.flags.values))
            let directory = self.file.deletingLastPathComponent()
            try files.createDirectory(at: directory, withIntermediateDirectories: true)
            try (Self.header(entry.owner + json) + json).write(to: self.file, options: .atomic)
        } catch {
            // On a full disk, older values could bring back a flag that was turned off.
            try? files.removeItem(at: self.file)
        }
    }

    /// FNV-1a.
    private nonisolated static func header(_ bytes: Data) -> Data {
        let hash = bytes.reduce(0xcbf2_9ce4_8422_2325 as UInt64) {
            ($0 ^ UInt64($1)) &* 0x100_0000_01b3
        }
        return Data("\(hash)\n".utf8)
    }
}
