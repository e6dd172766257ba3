internal import ArgumentParser
internal import BanderaValues

/// The option of commands that write a report.
struct LanguageOption: ParsableArguments {
    @Option(help: "The language of the report: en or es.")
    var language: String = "en"

    func checked() throws(CommandFailure) -> Language {
        guard let language = Language(rawValue: self.language.lowercased()) else {
            throw .usage(
                Texts.invalidChoice(
                    self.language,
                    option: "--language",
                    Language.allCases.map(\.rawValue)
                )
            )
        }
        return language
    }
}
