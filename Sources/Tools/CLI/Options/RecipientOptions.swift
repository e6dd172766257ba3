internal import Advice
internal import ArgumentParser
internal import BanderaClientProtocol
internal import Flags

/// The users for whom a flag is turned on or off.
struct RecipientOptions: ParsableArguments {
    @Option(help: ArgumentHelp("These users, whatever the other options say.", valueName: "id[,…]"))
    var user: [String] = []

    @Option(help: ArgumentHelp("The users of these companies.", valueName: "company[,…]"))
    var company: [String] = []

    @Option(help: ArgumentHelp("The users with these plans.", valueName: "plan[,…]"))
    var plan: [String] = []

    @Option(help: ArgumentHelp("The users with these roles.", valueName: "role[,…]"))
    var role: [String] = []

    @Option(
        name: [.long, .customLong("user-region")],
        help: ArgumentHelp("The users in these regions.", valueName: "region[,…]")
    )
    var region: [String] = []

    @Option(help: ArgumentHelp("The users in these segments.", valueName: "segment[,…]"))
    var segment: [String] = []

    @Option(
        name: .customLong("if"),
        help: ArgumentHelp(
            "The users who meet a condition. See 'bandera explain rules'.",
            valueName: "condition"
        )
    )
    var conditions: [String] = []

    /// The request, without its environment.
    func request(turning key: FlagKey, on isOn: Bool) throws(CommandFailure) -> SwitchFlagRequest {
        let segments = try Self.names(self.segment, "--segment").map(Value.string)
        var clauses = segments.isEmpty ? [] : [Clause(attribute: "", .segment, segments)]
        for text in self.conditions {
            do throws(FlagsError) { clauses += try [Clause](text: text) } catch {
                throw .usage(
                    "invalid condition \(error.message)",
                    next: "see 'bandera explain rules'"
                )
            }
        }
        return SwitchFlagRequest(
            organization: "",
            environment: "",
            key: key,
            isOn: isOn,
            users: try Self.names(self.user, "--user"),
            companies: try Self.names(self.company, "--company"),
            plans: try Self.names(self.plan, "--plan"),
            roles: try Self.names(self.role, "--role"),
            regions: try Self.names(self.region, "--region"),
            condition: clauses.isEmpty ? "" : clauses.text,
            terms: ChangeTerms()
        )
    }

    /// An unset variable in a script must not mean everybody.
    private static func names(
        _ texts: [String],
        _ option: String
    ) throws(CommandFailure) -> [String] {
        guard let names = FlagFields.names(texts) else { return [] }
        guard !names.isEmpty else { throw .usage("\(option) needs a value") }
        return names
    }
}
