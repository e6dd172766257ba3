internal import ArgumentParser
internal import BanderaClient
internal import Flags

/// The command `bandera cluster diagnose`.
struct ClusterDiagnoseCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "diagnose",
        abstract: "Write a support bundle: one JSON file about all nodes, without secrets.",
        discussion: """
            The file has the version, status, health, disk use, relays, settings and metrics of \
            every node that answers, and lists what is missing. The command needs no leader. The \
            file contains names and addresses of nodes, but no credentials and no data of \
            organizations. --timeout applies to each request.

            Exit status: 0 if any node answered, 5 if none did. The file is written in both cases.

            JSON fields: file, answered, missing (address, part, error).
            """
    )

    private static let what = Texts.cannot("diagnose", "the cluster")

    @Argument(
        help: "The file to write. The default is bandera-diagnosis-TIME.json.",
        completion: .file()
    )
    var file: String?

    @ArgumentParser.Flag(help: "Replace the file if it is an earlier diagnosis.")
    var force = false

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let now = SystemClock.now
        let time = now.rfc3339.prefix { $0 != "." && $0 != "Z" }.filter { $0 != "-" && $0 != ":" }
        let file = self.file ?? "bandera-diagnosis-\(time)Z.json"
        guard !["", "-"].contains(file) else {
            throw CommandFailure.usage("a diagnosis needs a file name, such as diagnosis.json")
        }
        if Files.exist(file) {
            guard Diagnosis.mayReplace(file) else {
                throw CommandFailure.usage(
                    "\(file) already exists, and is not a diagnosis",
                    next: "choose another name"
                )
            }
            guard self.force else {
                throw CommandFailure.usage(
                    "\(file) already exists",
                    next: "choose another name, or replace it with --force"
                )
            }
        }
        try await ClusterSession.run(self.connection, doing: Self.what, limiting: .request) {
            session in
            try SmallFile.checkReplaceable(file)
            let diagnosis = await Diagnosis(of: session, at: now)
            if let refusal = diagnosis.refusal { throw refusal }
            let text = JSONIndentation.indented(diagnosis.json) + "\n"
            try SmallFile.replace(file, by: Array(text.utf8))
            session.answer(diagnosis.summary(file: file))
            guard diagnosis.answered.isEmpty else { return }
            throw CommandFailure(
                .unavailable,
                "\(Self.what): no node answered; \(file) has only the errors",
                next: Texts.nextUnavailable
            )
        }
    }
}
