internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Flags

/// The command `bandera flag types`.
struct FlagTypesCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "types",
        abstract: "Generate typed constants for the flags of an environment.",
        discussion: """
            Prints a source file, also in a pipe. The default of each constant is the flag's off \
            variation. Commit the file, so that 'bandera flag references' finds the uses of its constants.

            JSON fields: constants (key, name, type), source.
            """
    )

    @Option(
        help: "The programming language: typescript, python, go, java or swift.",
        completion: .list(SourceLanguage.allCases.map(\.rawValue))
    )
    var language: String

    @Option(
        help: ArgumentHelp("The package of a Go or Java file. Default: flags.", valueName: "name")
    )
    var package: String?

    @OptionGroup var search: FlagSearchOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let (language, filter) = (try self.checkedLanguage(), try self.search.filter())
        let doing = Texts.cannot("generate", "constants")
        try await ClusterSession.run(self.connection, doing: doing) { session in
            let environment = try session.settings.requiredEnvironment()
            let all = try await session.client
                .portions(ListFlagsRequest(environment: environment, includeArchived: true)).flags
            let file = ConstantsFile(
                all.filter { (!$0.isArchived || filter.wantsArchived) && filter.admits($0) },
                among: all.map(\.key),
                in: language,
                package: self.package ?? "flags"
            )
            guard file.constants.count <= language.constantsMax else {
                throw CommandFailure.usage(
                    "a \(language.rawValue) file holds at most \(language.constantsMax) constants, "
                        + "not \(file.constants.count): select flags with --tag"
                )
            }
            session.answer(Self.document(file), in: session.settings.output ?? .table)
        }
    }

    private func checkedLanguage() throws(CommandFailure) -> SourceLanguage {
        guard let language = SourceLanguage(rawValue: self.language.lowercased()) else {
            let all = SourceLanguage.allCases.map(\.rawValue)
            throw .usage(Texts.invalidChoice(self.language, option: "--language", all))
        }
        guard let package = self.package else { return language }
        guard language == .go || language == .java else {
            throw .usage("--package applies only to --language go or java")
        }
        let names =
            language == .java
            ? package.split(separator: ".", omittingEmptySubsequences: false) : [package[...]]
        guard names.allSatisfy({ $0.wholeMatch(of: /[A-Za-z][A-Za-z0-9_]*/) != nil }) else {
            throw .usage("--package must be a letter, followed by letters, digits or underscores")
        }
        return language
    }

    private static func document(_ file: ConstantsFile) -> Document {
        let text = file.text
        let constants = file.constants.map { constant -> Value in
            [
                "key": .string(constant.flag.key.rawValue), "name": .string(constant.name),
                "type": .string(constant.flag.definition.servedType.rawValue),
            ]
        }
        return Document(text: text) { json in
            json.beginObject()
            json.member("constants", Value.array(constants))
            json.member("source", text + "\n")
            json.endObject()
        }
    }
}
