internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import BanderaReleases
internal import Flags
internal import TimeZones

/// The command `bandera flag update`.
struct FlagUpdateCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "update",
        abstract: "Update fields of a flag. Other fields keep their values.",
        discussion: """
            Options such as --target and --rule replace a whole list. To change a list without \
            losing what others put into it, add and remove:

              bandera flag update new_search --add-target semantic=eva --remove-target luis
              bandera flag update new_search --remove-rule beta
            """
    )

    @OptionGroup var flag: FlagArgument
    @OptionGroup var values: ValueOptions
    @OptionGroup var fields: FlagFieldOptions
    @OptionGroup var lists: FlagListOptions
    @OptionGroup var change: ChangeOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let key = try self.flag.checked()
        let zone = try await OrganizationTime.zone(for: self.fields.dates, self.connection)
        let patch = try self.connection.reading { () throws(CommandFailure) in
            try self.patch(in: zone)
        }
        let lists = try self.lists.changes()
        guard lists.isEmpty, self.values.isEmpty, patch.rules == nil, patch.targets == nil else {
            try await self.change(key, patch, lists)
            return
        }
        try await FlagChange.run(
            self.connection,
            "update",
            key,
            on: self.terms
        ) { .updateFlag($0, key, patch) }
    }

    private var terms: CommandTerms {
        var terms = self.change.terms
        terms.writesFloats = self.fields.writesFloats
        return terms
    }

    /// The checked change; throws if no field is set.
    func patch(in zone: TimeZoneRules = .utc) throws(CommandFailure) -> FlagPatch {
        let patch = try self.fields.patch(in: zone)
        let lists = try self.lists.changes()
        guard patch != FlagPatch() || !lists.isEmpty || !self.values.isEmpty else {
            throw .usage(
                "no field to update is set",
                next: "'bandera help flag update' lists the options"
            )
        }
        return patch
    }

    /// Changes the lists and values as they are now; when somebody is faster, again on what they left.
    private func change(
        _ key: FlagKey,
        _ patch: FlagPatch,
        _ lists: FlagListChanges
    ) async throws {
        let doing = Texts.cannot("update", "flag \(key)")
        try await ClusterSession.run(self.connection, doing: doing) { session in
            let environment = try session.settings.requiredEnvironment()
            for attempt in 1... {
                let flag: Flags.Flag
                do {
                    flag = try await session.client.getFlag(key, in: environment).flag
                } catch let error as BanderaError
                    where error.code == .notFound && !self.terms.at.isEmpty && lists.isEmpty
                    && self.values.isEmpty
                {
                    // An earlier schedule can create it.
                    flag = Flags.Flag(unstored: FlagDefinition(key: key))
                }
                var patch = patch
                let given = patch.rules
                try lists.add(to: &patch, for: flag)
                let isStated =
                    lists.isEmpty && self.values.isEmpty && patch.rules == given
                    && (given == nil || !flag.hasGroupRules)
                let keepsGroups =
                    patch.rules != given && flag.hasGroupRules
                    && (given == nil || patch.rollout == nil)
                try self.values.add(to: &patch, for: flag)
                // The cluster moves groups only for a patch without rules.
                if keepsGroups {
                    var edited = flag.definition
                    patch.fill(&edited)
                    patch.rules = flag.carryingGroups(into: edited).targeting.rules
                }
                var mutation = Mutation(
                    "update",
                    "flag",
                    key.rawValue,
                    in: environment,
                    .updateFlag(environment, key, patch)
                )
                if !isStated { mutation.basis = flag.revision }
                mutation.isTriedAgain =
                    self.change.basis.revision == nil && attempt < ProgramLimits.attemptsMax
                do {
                    try await mutation.run(in: session, on: self.terms)
                    return
                } catch let error as BanderaError where error.code == .stale {
                    continue
                }
            }
        }
    }
}
