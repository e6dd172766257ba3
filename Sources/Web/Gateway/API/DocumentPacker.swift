internal import BanderaClientProtocol
internal import BanderaTLS
internal import BanderaWire
internal import Flags
internal import Service

/// Writes answers as JSON, as the command line prints them with `-o json`.
struct DocumentPacker<Request: ServedRequest>: AnswerPacker {
    private let request: Request
    private let list: String?
    private let item: String?

    init(_ request: Request, only list: String? = nil, item: String? = nil) {
        self.request = request
        self.list = list
        self.item = item
    }

    func pack(_ message: some WireMessage) -> PackedAnswer {
        guard let answer = message as? Request.Answer else {
            preconditionFailure("\(Request.self) was answered with \(type(of: message))")
        }
        guard let list, let lists = answer as? any ListedAnswer else {
            return self.pack(answer, self.request.document(of: answer))
        }
        let organization = (self.request as? TenancyRequest)?.organization ?? ""
        let items = lists.items(of: list, organization)
        guard let item else {
            var json = JSONWriter()
            json.beginObject()
            json.name(list)
            json.value(.array(items.map(\.document)))
            if list == "companies", let tenancy = answer as? TenancyResponse {
                json.member("has_more", tenancy.hasMoreCompanies)
            }
            json.endObject()
            return self.packed(json.bytes, of: answer)
        }
        guard let found = items.first(where: { $0.name == item }) else {
            var missing = PackedAnswer(body: [])
            missing.refusal = Status(
                code: .notFound,
                message: "there is no \(item) among the \(list)"
                    + (organization.isEmpty ? "" : " of \(organization)")
            )
            return missing
        }
        var packed = self.pack(answer, found.document)
        packed.tag = "\(found.revision)"
        return packed
    }

    private func pack(_ answer: Request.Answer, _ document: some JSONAnswer) -> PackedAnswer {
        var json = JSONWriter()
        document.write(to: &json)
        return self.packed(json.bytes, of: answer)
    }

    private func packed(_ body: [UInt8], of answer: Request.Answer) -> PackedAnswer {
        var packed = PackedAnswer(body: body)
        packed.tag = (answer as? GetFlagResponse).map { "\($0.flag.revision)" } ?? ""
        // That of a long text takes time, which others need not wait for here.
        if packed.tag.isEmpty, body.count > 16 << 10 { packed.tag = EntityTag.text(of: body) }
        packed.next = Self.next(after: answer)
        packed.refusal = (answer as? ReleaseWaitResponse)?.failure
        return packed
    }

    private static func next(after answer: Request.Answer) -> (name: String, value: String)? {
        switch answer {
        case let history as HistoryResponse: history.next.map { ("before", "\($0)") }
        case let audit as AuditResponse where audit.hasMore:
            audit.rows.last.map { ("after", "\($0.id)") }
        case let tenancy as TenancyResponse where tenancy.hasMoreCompanies:
            tenancy.companies.last.map { ("companies_after", $0.id) }
        case let compared as CompareResponse where compared.hasMore:
            compared.differences.last.map { ("after", "\($0.kind)/\($0.subject)") }
        case let portion as any Portion: Self.place(portion).map { ("after", $0) }
        default: nil
        }
    }

    private static func place(_ portion: some Portion) -> String? {
        portion.next.map { "\($0)" }
    }
}

/// An answer with lists that have addresses of their own.
private protocol ListedAnswer {
    func items(of list: String, _ organization: String) -> [ListedItem]
}

/// An element of a list: what the address calls it, and the revision by which it is changed.
private struct ListedItem {
    let name: String
    let revision: Revision
    let document: Value
}

extension TenancyResponse: ListedAnswer {
    /// - Parameter organization: empty for the platform, which has tokens of its own.
    fileprivate func items(of list: String, _ organization: String) -> [ListedItem] {
        func items<Item: Documented>(
            _ all: [Item],
            _ name: (Item) -> String,
            _ revision: (Item) -> Revision,
            _ document: (Item) -> Value = { $0.document }
        ) -> [ListedItem] {
            all.map { ListedItem(name: name($0), revision: revision($0), document: document($0)) }
        }
        return switch list {
        case "organizations": items(self.organizations, \.id, \.revision)
        case "environments": items(self.environments, \.id.description, \.revision)
        case "plans": items(self.plans, \.id, \.revision)
        case "companies": items(self.companies, \.id, \.revision)
        case "members": items(self.members, \.name, \.revision)
        case "tokens":
            items(
                self.tokens.filter { $0.organization == organization },
                \.id,
                \.revision,
                self.tokenDocuments
            )
        default: preconditionFailure("there is no list of \(list)")
        }
    }
}

extension SegmentsResponse: ListedAnswer {
    fileprivate func items(of list: String, _ organization: String) -> [ListedItem] {
        self.segments.map {
            ListedItem(name: $0.key, revision: $0.revision, document: $0.document)
        }
    }
}
