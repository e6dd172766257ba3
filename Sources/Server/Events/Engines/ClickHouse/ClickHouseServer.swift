internal import WebClient

/// The HTTP interface of one server of ClickHouse.
struct ClickHouseServer: Sendable {
    /// The errors that the content of a row causes: it cannot be parsed or converted, or a constraint or a view rejects it.
    private static let rejections: Set = [
        6, 25, 26, 27, 38, 41, 69, 70, 72, 117, 131, 153, 376, 395, 469,
    ]

    let url: String
    let headers: [(name: String, value: String)]
    let authorityPath: String?

    /// The rows of a quick query.
    func look(_ sql: String, settings: String = "") throws(EventError) -> [[String]] {
        var rows: [[String]] = []
        try TabSeparatedText.read(
            try self.send(sql, settings: settings, seconds: EventLimits.checkSeconds)
        ) { rows.append($0) }
        return rows
    }

    /// Runs a statement, and returns tab-separated rows.
    @discardableResult
    func send(
        _ sql: String,
        _ rows: [UInt8] = [],
        settings: String = "",
        seconds: Int = EventLimits.statementSeconds
    ) throws(EventError) -> [UInt8] {
        // The shards get a longer form of the text.
        let size = sql.utf8.count > 50_000 ? "&max_query_size=\(4 * sql.utf8.count)" : ""
        // Without the wait, an error after the first rows would have the status 200.
        guard
            let url = RemoteURL(
                "\(self.url)/?wait_end_of_query=1\(settings)\(size)",
                allowsPlaintext: true
            )
        else {
            throw EventError("\(self.url) is not a URL")
        }
        let deadline = ContinuousClock.now + .seconds(seconds)
        let response: ObjectResponse
        do {
            response = try ObjectRequest(
                "POST",
                url,
                headers: self.headers,
                body: Array(sql.utf8) + rows
            )
            .send(authorityPath: self.authorityPath, responseBytesMax: EventLimits.responseBytesMax)
            { .now > deadline }
        } catch {
            var failure = EventError("ClickHouse at \(self.url): \(error.message)")
            failure.isSilence = true
            throw failure
        }
        guard response.status != 200 else { return response.body }
        let text = String(decoding: response.body.prefix(600).prefix { $0 != 10 }, as: UTF8.self)
        let code =
            text.hasPrefix("Code: ") ? Int(text.dropFirst(6).prefix(while: \.isNumber)) ?? 0 : 0
        // The same code also says that merges are behind.
        let isRejection =
            Self.rejections.contains(code) || code == 252 && text.contains("Too many partitions")
        var failure = EventError(
            "ClickHouse at \(self.url): HTTP \(response.status): \(text)",
            rejection: isRejection ? "\(code)" : nil
        )
        // A proxy answers for a server that is down.
        failure.isSilence = code == 0 && (502...504).contains(response.status)
        throw failure
    }

    /// Runs `work`; `nil` if the server does not answer.
    func ifUp<Found>(_ work: () throws(EventError) -> Found) throws(EventError) -> Found? {
        do { return try work() } catch {
            guard error.isSilence else { throw error }
            return nil
        }
    }
}
