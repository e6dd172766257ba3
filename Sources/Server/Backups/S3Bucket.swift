internal import BanderaValues
internal import WebClient

/// Keeps backups in a bucket of an S3-compatible service.
struct S3Bucket: BackupStore {
    /// A page must fit in a response of `WebClient`.
    private static let keysPerPage = 200
    private static let pagesMax = 500

    let settings: S3Settings
    private let credentials: S3Credentials
    private let now: () -> Timestamp
    var isCancelled: () -> Bool

    /// Finds the credentials; uses no network.
    init(
        _ settings: S3Settings,
        now: @escaping () -> Timestamp,
        isCancelled: @escaping () -> Bool = { false }
    ) throws {
        self.settings = settings
        self.credentials = try S3Credentials(settings)
        self.now = now
        self.isCancelled = isCancelled
    }

    func list(prefix: String) throws -> [String] {
        let folder = self.settings.prefix
        var query = [
            "list-type": "2", "prefix": folder + prefix, "max-keys": "\(Self.keysPerPage)",
            "delimiter": "/",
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
    ///
    /// With `offset`, the response has a range of the object, or status 416 after its end.
    @discardableResult
    func send(
        _ verb: String,
        _ name: String?,
        _ parameters: [String: String] = [:],
        body: [UInt8]? = nil,
        offset: Int? = nil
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
        return try AWSRetry.run("\(verb) \(address)", isCancelled: self.isCancelled) {
            let keys = try self.credentials.current(at: self.now(), isCancelled: self.isCancelled)
            let headers = S3Signature(credentials: keys, region: settings.region).headers(
                verb,
                host: settings.host,
                path: path,
                query: query,
                body: body ?? [],
                at: self.now()
            )
            let response: ObjectResponse
            if let offset {
                response = try ObjectDownload(url, headers: headers, offset: offset)
                    .send(authorityPath: settings.authorityPath)
                // The object's own bytes may look like an error.
                if [200, 206, 416].contains(response.status) { return response }
            } else {
                response = try ObjectRequest(verb, url, headers: headers, body: body)
                    .send(authorityPath: settings.authorityPath, isCancelled: self.isCancelled)
            }
            guard let refusal = AWSRefusal(response, hiding: keys.token) else { return response }
            if refusal.code == "ExpiredToken" { self.credentials.expire() }
            throw refusal
        }
    }
}

extension ObjectResponse {
    /// The texts of the XML elements with this name, which have no attributes or children.
    func texts(of element: String) -> [String] {
        let start = Array("\(element)>".utf8)
        return self.body.split(separator: UInt8(ascii: "<")).filter { $0.starts(with: start) }.map {
            String(decoding: $0.dropFirst(start.count), as: UTF8.self)
                .replacing("&quot;", with: "\"").replacing("&apos;", with: "'")
                .replacing("&amp;", with: "&")
        }
    }

    func text(of element: String) throws -> String {
        guard let text = self.texts(of: element).first else {
            throw BackupError("the bucket's response has no \(element); check its URL")
        }
        return text
    }
}
