internal import ArgumentParser
internal import Flags

/// The command `bandera explain`.
struct ExplainCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "explain",
        abstract: "Explain a concept, such as quorum, roles or evaluation.",
        discussion: "This command needs no cluster. To see why a user gets a variation, use "
            + "'bandera flag explain'."
    )

    @Argument(
        help: "The topic (default: list all topics).",
        completion: .list(HelpTopic.all.map(\.name))
    )
    var topic: String?

    @Option(
        name: [.short, .long],
        help: ArgumentHelp(
            "The output format: table (the default) or json, with the field text.",
            valueName: "format"
        ),
        completion: .list(OutputFormat.allCases.map(\.rawValue))
    )
    var output: String?

    func run() throws {
        var given = GivenSettings()
        given.output = self.output.map { GivenSettings.Text(text: $0, source: "--output") }
        let (format, text) = (try ConnectionSettings(given).output ?? .table, try self.text())
        let document = Document(text: text) { json in
            json.beginObject()
            json.member("text", text)
            json.endObject()
        }
        StandardStreams.output(document.rendered(format))
    }

    private func text() throws -> String {
        guard let name = self.topic else {
            let rows = HelpTopic.all.map { [$0.name, $0.summary] }
            return Table([.words("TOPIC"), .words("SUBJECT")], rows: rows).text
        }
        guard let topic = HelpTopic.all.first(where: { $0.name == name.lowercased() }) else {
            let names = HelpTopic.all.map(\.name)
            throw CommandFailure.usage(
                Texts.invalidChoice(Table.printable(name), option: "the topic", names),
                next:
                    "for a command, use 'bandera help COMMAND'; for a flag, 'bandera flag explain KEY'"
            )
        }
        return topic.text
    }
}
