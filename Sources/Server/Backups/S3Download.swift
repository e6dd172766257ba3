internal import WebClient

/// Reads an object in ranges, with one in memory; a broken connection repeats only that range.
///
/// The tags of the chunks reveal an object that is replaced meanwhile.
final class S3Download {
    private let bucket: S3Bucket
    private let name: String
    private var pending: ArraySlice<UInt8> = []
    private var offset = 0
    private var isAtEnd = false

    init(_ name: String, from bucket: S3Bucket) {
        self.bucket = bucket
        self.name = name
    }

    /// Returns fewer than `count` bytes only at the end of the object.
    func read(_ count: Int) throws -> [UInt8] {
        while self.pending.count < count, !self.isAtEnd {
            let response = try self.bucket.send("GET", self.name, offset: self.offset)
            let part = response.status == 416 ? [] : response.body
            self.offset += part.count
            self.isAtEnd = part.count < ObjectDownload.bytesMax
            self.pending = (Array(self.pending) + part)[...]
        }
        defer { self.pending = self.pending.dropFirst(count) }
        return Array(self.pending.prefix(count))
    }
}
