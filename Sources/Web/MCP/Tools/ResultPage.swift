internal import BanderaClientProtocol
internal import Flags

/// The beginning of a list, as much as fits into a model's context.
struct ResultPage {
    /// The members of the answer besides the list.
    var rest: Value = [:]
    let name: String
    /// Converted only as far as they are used.
    let items: AnySequence<Value>
    /// The argument that asks for the next page, and the member of the last item that is its value.
    let cursor: (argument: String, member: String)
    /// Whether the cluster has more than `items`.
    let hasMore: Bool

    var result: ToolResult {
        var page: [Value] = []
        var (bytes, hasMore) = (0, self.hasMore)
        for whole in self.items {
            let item = ToolResult.fitting(whole, keeping: self.cursor.member)
            bytes += item.promptJSON.utf8.count
            guard bytes <= AssistantLimits.resultBytesMax, page.count < AssistantLimits.pageItemsMax
            else {
                hasMore = true
                break
            }
            page.append(item)
        }
        let data = self.rest.setting(self.name, to: .array(page))
        guard hasMore, let last = page.last else { return ToolResult(data: data) }
        return ToolResult(data: data, next: [self.cursor.argument: last[self.cursor.member]])
    }
}

extension ResultPage {
    /// The list in an answer of the HTTP API; `nil` if the answer has no pages.
    init?(_ document: Value, place: String, hasMore: Bool) {
        let lists = document.objectFields.filter {
            $0.value.arrayItems?.first.map { $0[place] != .null } ?? false
        }
        guard let list = lists.first, let items = list.value.arrayItems else { return nil }
        self.init(
            rest: document.keeping { $0 != "has_more" },
            name: list.name,
            items: AnySequence(items),
            cursor: ("after", place),
            hasMore: hasMore
        )
    }

    /// Flags without their variations and targeting.
    init(_ answer: ListFlagsResponse) {
        let summary: Set = [
            "key", "name", "status", "enabled", "archived", "rollout_percentage", "tags", "owner",
        ]
        let items = answer.flags.lazy.map { $0.document.keeping(summary.contains) }
        self.init(
            name: "flags",
            items: AnySequence(items),
            cursor: ("after", "key"),
            hasMore: answer.hasMore
        )
    }

    /// The differences of two environments, without the whole objects.
    init(_ answer: CompareResponse) {
        self.init(
            name: "differences",
            items: AnySequence(answer.differences.lazy.map(\.summary)),
            cursor: ("after", "object"),
            hasMore: answer.hasMore
        )
    }

    /// Changes as differences, instead of the whole flag before and after.
    init(_ answer: HistoryResponse) {
        let items = answer.rows.lazy.map { row -> Value in
            let difference = Difference(
                kind: "flag",
                subject: row.after.key.rawValue,
                before: row.before?.document ?? .null,
                after: row.after.document
            )
            return .document([
                "revision": .revision(row.revision), "time": .moment(row.time),
                "actor": .text(row.actor), "action": .text(row.action.rawValue),
                "reason": .text(row.reason), "differences": .documents(difference.entries),
            ])
        }
        self.init(
            name: "history",
            items: AnySequence(items),
            cursor: ("before", "revision"),
            hasMore: answer.hasMore
        )
    }
}
