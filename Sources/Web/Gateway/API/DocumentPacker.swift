internal import BanderaClientProtocol
internal import BanderaReleases
internal import BanderaTLS
internal import BanderaWire
internal import Flags
internal import Service

/// Writes answers as JSON, as the command line prints them with `-o json`.
struct DocumentPacker<Request: JSONRequest>: AnswerPacker {
    private let request: Request
    private let list: String?
    private let item: String?
    private let window: ListWindow

    init(
        _ request: Request,
        only list: String? = nil,
        item: String? = nil,
        window: ListWindow = ListWindow()
    ) {
        self.request = request
        self.list = list
        self.item = item
        self.window = window
    }

    func pack(_ message: some WireMessage) -> PackedAnswer {
        guard let answer = message as? Request.Answer else {
            preconditionFailure("\(Request.self) was answered with \(type(of: message))")
        }
        if let part = answer as? ExportEventsResponse,
            let export = self.request as? ExportEventsRequest
        {
            var packed = PackedAnswer(body: Array(part.content.utf8))
            (packed.type, packed.next) = (
                export.mediaType, part.next.isEmpty ? nil : ("after", part.next)
            )
            packed.gaps = part.gaps.header ?? ""
            return packed
        }
        guard let list, let lists = answer as? any ListedAnswer else {
            return self.packWhole(answer)
        }
        let organization = (self.request as? TenancyRequest)?.organization ?? ""
        var items = lists.items(of: list, organization)
        guard let item else {
            let next = self.window.cut(&items, by: \.name)
            var json = JSONWriter()
            json.beginObject()
            json.name(list)
            json.value(.array(items.map { $0.document() }))
            if list == "companies", let tenancy = answer as? TenancyResponse {
                json.member("has_more", tenancy.hasMoreCompanies)
            }
            json.endObject()
            return self.packed(json.bytes, of: answer, after: next)
        }
        let found =
            items.first { $0.name == item }
            ?? items.first { list == "members" && MemberName.isSame($0.name, item) }
        guard let found else {
            var missing = PackedAnswer(body: [])
            missing.refusal = Status(
                code: .notFound,
                message: "there is no \(item) among the \(list)"
                    + (organization.isEmpty ? "" : " of \(organization)")
            )
            return missing
        }
        var json = JSONWriter()
        json.value(found.document())
        var packed = PackedAnswer(body: json.bytes)
        packed.tag = "\(found.revision)"
        return packed
    }

    private func packWhole(_ answer: Request.Answer) -> PackedAnswer {
        var (page, next) = (answer, String?.none)
        if var whole = answer as? any WholeList {
            next = whole.cut(to: self.window)
            page = whole as? Request.Answer ?? answer
        }
        var json = JSONWriter()
        self.request.document(of: page).write(to: &json)
        return self.packed(json.bytes, of: answer, after: next)
    }

    /// - Parameter name: that of the last item, if the window has left out later ones.
    private func packed(
        _ body: [UInt8],
        of answer: Request.Answer,
        after name: String?
    ) -> PackedAnswer {
        var packed = PackedAnswer(body: body)
        packed.next = self.next(after: answer)
        if let name {
            packed.next = ("after", name)
            packed.addMember("has_more") { $0.bool(true) }
        }
        packed.tag = (answer as? GetFlagResponse).map { "\($0.flag.revision)" } ?? ""
        // That of a long text takes time, which others need not wait for here.
        if packed.tag.isEmpty, body.count > 16 << 10 {
            packed.tag = EntityTag.text(of: packed.body)
        }
        packed.refusal = (answer as? ReleaseWaitResponse)?.failure
        if let warnings = (answer as? WriteResponse)?.warnings, !warnings.isEmpty {
            packed.addMember("warnings") { $0.value(.texts(warnings)) }
        }
        if let id = (answer as? ChangeResponse)?.id, id != .zero,
            let set = self.request as? any ChangeSetMessage
        {
            packed.location = ["organizations", set.organization, "change-sets", "\(id)"]
        }
        return packed
    }

    private func next(after answer: Request.Answer) -> (name: String, value: String)? {
        switch answer {
        case let history as HistoryResponse: history.next.map { ("before", "\($0)") }
        case let audit as AuditResponse where audit.hasMore:
            audit.rows.last.map {
                (
                    (self.request as? AuditRequest)?.newestFirst == true ? "before" : "after",
                    "\($0.id)"
                )
            }
        case let ranked as RankOrganizationsResponse:
            (self.request as? RankOrganizationsRequest).flatMap { request in
                let end = UInt64(request.offset) + UInt64(ranked.organizations.count)
                return end < ranked.matching ? ("offset", "\(end)") : nil
            }
        case let tenancy as TenancyResponse where tenancy.hasMoreCompanies:
            tenancy.companies.last.map { ("companies_after", $0.id) }
        case let compared as CompareResponse where compared.hasMore:
            compared.differences.last.map { ("after", "\($0.kind)/\($0.subject)") }
        case let page as RawEventsResponse: page.next.isEmpty ? nil : ("after", page.next)
        case let portion as any Portion: Self.place(portion).map { ("after", $0) }
        default: nil
        }
    }

    private static func place(_ portion: some Portion) -> String? {
        portion.next.map { "\($0)" }
    }
}

extension PackedAnswer {
    /// Adds a member to a body that is a JSON object with at least one.
    mutating func addMember(_ name: String, _ write: (inout JSONWriter) -> Void) {
        var json = JSONWriter()
        json.name(name)
        write(&json)
        self.body.insert(contentsOf: [UInt8(ascii: ",")] + json.bytes, at: self.body.count - 1)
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
    let document: () -> Value
}

extension TenancyResponse: ListedAnswer {
    /// - Parameter organization: empty for the platform, which has tokens of its own.
    fileprivate func items(of list: String, _ organization: String) -> [ListedItem] {
        func items<Item: Documented>(
            _ all: [Item],
            _ name: (Item) -> String,
            _ revision: (Item) -> Revision,
            _ document: @escaping (Item) -> Value = { $0.document }
        ) -> [ListedItem] {
            all.map { item in
                ListedItem(name: name(item), revision: revision(item)) { document(item) }
            }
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
        self.segments.map { segment in
            ListedItem(name: segment.key, revision: segment.revision) { segment.document }
        }
    }
}

extension ProposalsResponse: ListedAnswer {
    fileprivate func items(of list: String, _ organization: String) -> [ListedItem] {
        self.proposals.map { proposal in
            ListedItem(name: "\(proposal.id)", revision: proposal.revision) { proposal.document }
        }
    }
}
