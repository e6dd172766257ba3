internal import Flags

/// The answer of a command, as a table and as JSON.
struct Document: Equatable, Sendable {
    /// The text for people: a table or sentences.
    let text: String
    /// The JSON for programs, on one line.
    let json: String

    /// A document whose JSON is that of an answer.
    init(text: String, json answer: some JSONAnswer) {
        self.text = text
        self.json = answer.json
    }

    /// A document whose JSON is written already.
    init(text: String, jsonText: String) {
        self.text = text
        self.json = jsonText
    }

    /// A document whose text is a table.
    init(table: Table, json answer: some JSONAnswer) {
        self.init(text: table.text, json: answer)
    }

    /// A document whose JSON `write` writes.
    init(text: String, json write: (inout JSONWriter) -> Void) {
        var writer = JSONWriter()
        write(&writer)
        self.text = text
        self.json = writer.text
    }

    /// The answer in a format, with a final line break.
    func rendered(_ format: OutputFormat) -> String {
        switch format {
        case .table: self.text + "\n"
        case .json: JSONIndentation.indented(self.json) + "\n"
        }
    }
}
