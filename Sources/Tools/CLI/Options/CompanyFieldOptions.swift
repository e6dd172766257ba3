internal import ArgumentParser
internal import Flags

/// The fields of a company that `company put` can set.
struct CompanyFieldOptions: ParsableArguments {
    @Option(help: "The display name (default for a new company: its ID).")
    var name: String?

    @Option(help: "The company's plan; '' removes it.")
    var plan: String?

    @Option(
        name: .customLong("company-region"),
        help: ArgumentHelp("The company's region; '' removes it.", valueName: "region")
    )
    var region: String?

    @Option(
        name: .customLong("attribute"),
        help: ArgumentHelp(
            "An additional attribute, such as seats=40. Others keep their values. May be repeated.",
            valueName: "name=JSON"
        )
    )
    var attributes: [String] = []

    @Option(
        name: .customLong("remove-attribute"),
        help: ArgumentHelp("Remove an additional attribute. May be repeated.", valueName: "name")
    )
    var removedAttributes: [String] = []

    /// The checked changes that the options describe.
    func changes() throws(CommandFailure) -> CompanyChanges {
        CompanyChanges(
            name: self.name,
            plan: self.plan,
            region: self.region,
            attributes: try FlagFields.fields(self.attributes, option: "--attribute"),
            removedAttributes: self.removedAttributes
        )
    }
}
