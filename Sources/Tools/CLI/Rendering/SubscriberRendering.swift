internal import BanderaClientProtocol
internal import Flags

/// Prints subscribers, and the flags that they read.
enum SubscriberRendering {
    static func document(
        _ response: SubscribersResponse,
        for request: SubscribersRequest
    ) -> Document {
        let whose = request.application.isEmpty ? "" : " of \(Table.printable(request.application))"
        let none =
            request.lacking == .zero
            ? "no subscribers\(whose) in \(request.environment)"
            : "no known subscriber\(whose) in \(request.environment) lacks revision \(request.lacking)"
        let nodes = response.unconfirmed.map {
            "node \($0.node) (\(Table.printable($0.region))) "
                + ($0.isDown
                    ? "is down"
                    : "has not confirmed its subscribers: it is unreachable or behind, or it or its relay runs an earlier release")
        }
        let lines = [response.subscribers.isEmpty ? none : self.text(response)] + nodes
        return Document(text: lines.joined(separator: "\n"), json: response)
    }

    /// The first subscribers as a table, and the number of the rest.
    static func text(_ response: SubscribersResponse, rowsMax: Int = .max) -> String {
        let shown = Array(response.subscribers.prefix(rowsMax))
        let rows = shown.map { row in
            [
                row.application, row.count > 1 ? "\(row.count) clients" : row.host,
                row.state.rawValue,
                "\(row.revision)" + (row.revision < response.revision ? " (behind)" : ""),
                self.age(of: row.heardAt), row.server, row.region, row.sdk, row.token,
            ]
        }
        let columns = [
            "APPLICATION", "HOST", "STATE", "REVISION", "LAST HEARD", "SERVER", "REGION", "SDK",
            "TOKEN",
        ]
        let more = response.subscribers.total - shown.total + Int(response.omitted)
        return Table(columns.map(Table.Column.words), rows: rows).text
            + (more > 0 ? "\nand \(more) more" : "")
    }

    static func table(_ reads: [FlagRead]) -> Table {
        Table(
            [
                .words("FLAG"), .words("APPLICATION"), .words("RESULT"), .numbers("EVALUATIONS"),
                .words("LAST"),
            ],
            rows: reads.map {
                [
                    $0.error == EvaluationErrorCode.flagNotFound.rawValue
                        ? "\"\($0.flag)\"" : $0.flag, $0.application,
                    $0.error.isEmpty ? "ok" : $0.error, String($0.count),
                    self.age(of: $0.readAt),
                ]
            }
        )
    }

    private static func age(of time: Timestamp) -> String {
        let seconds = max(0, SystemClock.now.milliseconds(since: time)) / 1_000
        return seconds < 120
            ? "\(seconds) s ago"
            : seconds < 7_200 ? "\(seconds / 60) min ago" : "\(seconds / 3_600) h ago"
    }
}
