internal import ArgumentParser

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

    func run() throws {
        guard let name = self.topic else {
            let rows = HelpTopic.all.map { [$0.name, $0.summary] }
            let table = Table([.words("TOPIC"), .words("SUBJECT")], rows: rows)
            return StandardStreams.output(table.text + "\n")
        }
        guard let topic = HelpTopic.all.first(where: { $0.name == name.lowercased() }) else {
            let names = HelpTopic.all.map(\.name)
            throw CommandFailure.usage(
                Texts.invalidChoice(Table.printable(name), option: "the topic", names),
                next:
                    "for a command, use 'bandera help COMMAND'; for a flag, 'bandera flag explain KEY'"
            )
        }
        StandardStreams.output(topic.text + "\n")
    }
}
