internal import BanderaValues
internal import Glibc
internal import WebClient

/// Keeps backups in a bucket of an S3-compatible service.
struct S3Bucket: BackupStore {
    private static let attemptsMax: UInt32 = 3
    /// A page must fit in a response of `WebClient`.
    private static let keysPerPage = 200
    private static let pagesMax = 500

    let settings: S3Settings
    let signature: S3Signature
    let now: () -> Timestamp
    var isCancelled: () -> Bool

    func list(prefix: String) throws -> [String] {
        let folder = self.settings.prefix
        var query = [
            "list-type": "2", "prefix": folder + prefix, "max-keys": "\(Self.keysPerPage)",
        ]
        var names: [String] = []
        for _ in 0..<Self.pagesMax {
            let page = try self.send("GET", nil, query)
            names += page.texts(of: "Key").map { String($0.dropFirst(folder.count)) }
            guard page.texts(of: "IsTruncated") == ["true"] else { return names }
            query["continuation-token"] = try page.text(of: "NextContinuationToken")
        }
        throw BackupError("the bucket's listing exceeds \(Self.pagesMax) pages; use another prefix")
    }

    func create(_ header: BackupHeader) throws -> any BackupOutput {
        try S3Upload(BackupCatalog.name(of: header), bytes: header.bytes, to: self)
    }

    func remove(_ name: String) throws { try self.send("DELETE", name) }

    /// Sends a request about an object, or the bucket; retries after errors that can pass.
    @discardableResult
    func send(
        _ verb: String,
        _ name: String?,
        _ parameters: [String: String] = [:],
        body: [UInt8]? = nil
    ) throws -> ObjectResponse {
        let settings = self.settings
        var path =
            settings.path + (name.map { "/" + settings.prefix + S3Signature.escaped($0) } ?? "")
        if path.isEmpty { path = "/" }
        let address = "\(settings.scheme)//\(settings.host)\(path)"
        let query = S3Signature.query(parameters)
        guard let url = RemoteURL(query.isEmpty ? address : "\(address)?\(query)") else {
            throw BackupError("\(verb) \(address): the URL is too long")
        }
        var problem = "cancelled"
        for attempt in 0..<Self.attemptsMax where !self.isCancelled() {
            usleep(attempt * 500_000)
            let headers = self.signature.headers(
                verb,
                host: settings.host,
                path: path,
                query: query,
                body: body ?? [],
                at: self.now()
            )
            do {
                let response = try ObjectRequest(verb, url, headers: headers, body: body)
                    .send(authorityPath: settings.authorityPath, isCancelled: self.isCancelled)
                // The completion of an upload can fail with status 200.
                let code = response.texts(of: "Code").first
                if (200..<300).contains(response.status), code == nil { return response }
                problem = "status \(response.status) \(S3Signature.escaped(code ?? "").prefix(64))"
                if (300..<500).contains(response.status), response.status != 429 { break }
            } catch {
                problem = error.message
            }
        }
        throw BackupError("\(verb) \(address): \(problem)")
    }
}

extension ObjectResponse {
    /// The texts of the XML elements with this name, which have no attributes or children.
    func texts(of element: String) -> [String] {
        let start = Array("\(element)>".utf8)
        return self.body.split(separator: UInt8(ascii: "<")).filter { $0.starts(with: start) }.map {
            String(decoding: $0.dropFirst(start.count), as: UTF8.self).replacing("&amp;", with: "&")
        }
    }

    func text(of element: String) throws -> String {
        guard let text = self.texts(of: element).first else {
            throw BackupError("the bucket's response has no \(element); check \"backup.s3.url\"")
        }
        return text
    }
}
