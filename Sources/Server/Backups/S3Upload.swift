internal import WebClient

/// A multipart upload, with one part in memory.
///
/// The service verifies the SHA-256 of each part.
final class S3Upload: BackupOutput {
    private static let partBytesMin: UInt64 = 8 << 20
    /// S3 allows 10,000; the rest is room for the header and the tags.
    private static let partsMax: UInt64 = 9_000

    private let bucket: S3Bucket
    private let name: String
    private let id: String
    private let partBytes: Int
    private var pending: [UInt8] = []
    private var tags: [String] = []
    private var isCommitted = false

    /// Starts the upload of about `bytes` bytes.
    init(_ name: String, bytes: UInt64, to bucket: S3Bucket) throws {
        self.bucket = bucket
        self.name = name
        self.partBytes = Int(max(Self.partBytesMin, bytes / Self.partsMax))
        self.id = try bucket.send("POST", name, ["uploads": ""], body: []).text(of: "UploadId")
    }

    func write(_ bytes: [UInt8]) throws {
        self.pending += bytes
        // Some services require the same size for all parts but the last.
        while self.pending.count > self.partBytes {
            try self.upload(Array(self.pending[..<self.partBytes]))
            self.pending.removeFirst(self.partBytes)
        }
    }

    func commit() throws {
        try self.upload(self.pending)
        let parts = zip(1..., self.tags).map {
            "<Part><PartNumber>\($0)</PartNumber><ETag>\($1)</ETag></Part>"
        }
        let list = "<CompleteMultipartUpload>\(parts.joined())</CompleteMultipartUpload>"
        let response = try self.bucket.send(
            "POST",
            self.name,
            ["uploadId": self.id],
            body: Array(list.utf8)
        )
        _ = try response.text(of: "ETag")
        self.isCommitted = true
    }

    func discard() {
        guard !self.isCommitted else { return }
        // Also while the node stops, but then without a long wait.
        let deadline = ContinuousClock.now + .seconds(2)
        var bucket = self.bucket
        bucket.isCancelled = { self.bucket.isCancelled() && ContinuousClock.now > deadline }
        _ = try? bucket.send("DELETE", self.name, ["uploadId": self.id])
    }

    private func upload(_ part: [UInt8]) throws {
        let query = ["partNumber": "\(self.tags.count + 1)", "uploadId": self.id]
        self.tags.append(try self.bucket.send("PUT", self.name, query, body: part).entityTag)
    }
}
