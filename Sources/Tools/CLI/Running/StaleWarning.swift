internal import Flags
internal import Synchronization

/// Tells that an answer comes from a node that is cut off from the cluster or behind it.
enum StaleWarning {

    /// Warns on standard error, once.
    static func tell(of node: String) {
        guard !Invocation.current.hasWarnedOfStaleness.exchange(true, ordering: .relaxed) else {
            return
        }
        StandardStreams.warn(
            "stale: \(node) is cut off from the cluster or behind it, so this answer may be out of date"
        )
    }

    /// For a view that fills the terminal, and shows the warning itself.
    static func silence() {
        Invocation.current.hasWarnedOfStaleness.store(true, ordering: .relaxed)
    }

    /// A JSON object with the member `stale`; other JSON stays as it is.
    static func marked(_ json: String) -> String {
        guard json.hasPrefix("{") else { return json }
        if case .object(let fields)? = try? JSONReader.value(Array(json.utf8)),
            fields.contains(where: { $0.name == "stale" })
        {
            return json
        }
        return json.dropLast() + (json == "{}" ? "" : ",") + #""stale":true}"#
    }
}

extension Document {
    /// The same answer, with `stale` in its JSON and a line after its text.
    func markedStale(adding line: String = "") -> Document {
        Document(
            text: line.isEmpty ? self.text : "\(self.text)\n\(line)",
            jsonText: StaleWarning.marked(self.json)
        )
    }
}
