internal import TeamSimulation

extension MutantTable {
    /// Faults in rights, approvals and changes, for the simulated team.
    static let teams: [Mutant] = [
        Mutant(
            "dryRunCommits",
            "A dry run makes its change.",
            .init(
                "Changes/WriteAnswers.swift",
                "var response = planned.response",
                "if write.isDryRun, Mutation.is(.dryRunCommits) { _ = try await context.commit(WriteRequest(command: write.command), answer: planned.response) }; var response = planned.response"
            )
        ).found(by: .sideEffect),
        Mutant(
            "silentRestore",
            "A restore does not name what it left out.",
            .init(
                "Changes/ChangePlan+Flags.swift",
                "guard !missed.isEmpty else { return }",
                "guard !missed.isEmpty, !Mutation.is(.silentRestore) else { return }"
            )
        ).found(by: .restore),
        Mutant(
            "draftsAreFree",
            "The value of a draft changes without an approval.",
            .init(
                "FlagStore/FormatRules.swift",
                "var guardsValuesOfDrafts: Bool {",
                "var guardsValuesOfDrafts: Bool { !Mutation.is(.draftsAreFree) &&"
            )
        ).found(by: .approval),
        Mutant(
            "experimentsStopFreely",
            "An experiment is stopped without an approval.",
            .init(
                "FlagStore/FormatRules.swift",
                "var guardsExperimentStops: Bool {",
                "var guardsExperimentStops: Bool { !Mutation.is(.experimentsStopFreely) &&"
            )
        ).found(by: .approval),
        Mutant(
            "silentArchive",
            "Archiving a draft says that no value changes.",
            .init(
                "Advice/ServedChange.swift",
                "$0.isArchived == after?.isArchived }",
                "(Mutation.is(.silentArchive) && old ?? new == false || $0.isArchived == after?.isArchived) }"
            )
        ).found(by: .effects),
        Mutant(
            "listsReplace",
            "An edit of a list replaces those of others.",
            .init(
                "FlagStore/SegmentPatch.swift",
                "var missing = IDSet(self.added)",
                "if Mutation.is(.listsReplace), !self.added.isEmpty { stored[0].included = [] }; var missing = IDSet(self.added)"
            )
        ).found(by: .list),
        Mutant(
            "filesEndExceptions",
            "A file ends the exception of a user or a company.",
            .init(
                "Changes/StopSearch.swift",
                "if self.mustStay(row), stop.isState ? isChosen : editsLists {",
                "if self.mustStay(row), stop.isState ? isChosen : editsLists, !Mutation.is(.filesEndExceptions) || stop.isState {"
            )
        ).found(by: .staysOff),
        Mutant(
            "filesEndBlocks",
            "A file ends a block or an exclusion in a segment.",
            .init(
                "Changes/Protection.swift",
                "guard !self.segments.isEmpty else { return causes }",
                "guard !self.segments.isEmpty, !Mutation.is(.filesEndBlocks) else { return causes }"
            )
        ).found(by: .staysOff),
        Mutant(
            "filesPassBlocks",
            "A file leads a flag past the IDs that people have blocked.",
            .init(
                "Changes/Protection.swift",
                "let searches = self.segments.values + self.passed",
                "if Mutation.is(.filesPassBlocks) { return nil }; let searches = self.segments.values + self.passed"
            )
        ).found(by: .staysOff),
        Mutant(
            "developersRelease",
            "A developer changes an active flag.",
            .init(
                "FlagStore/FlagStore+Flags.swift",
                "if !mayRelease {",
                "if !mayRelease, !Mutation.is(.developersRelease) {"
            )
        ).found(by: .role),
        Mutant(
            "segmentsNeedNoApproval",
            "A segment that flags use changes without an approval.",
            .init(
                "FlagStore/FlagStore+Proposals.swift",
                "where self.isServed(segment: segment.key, in: environment):",
                "where self.isServed(segment: segment.key, in: environment) && !Mutation.is(.segmentsNeedNoApproval):"
            )
        ).found(by: .approval),
        Mutant(
            "authorsApprove",
            "An author approves their own proposal.",
            .init(
                "BanderaReleases/Identities.swift",
                "guard self.canBeOne(principal, other) else { return }",
                "guard self.canBeOne(principal, other), !Mutation.is(.authorsApprove) else { return }"
            )
        ).found(by: .approval),
        Mutant(
            "valuesPassLocks",
            "A new value of a variation changes what a lock forces.",
            .init(
                "FlagStore/FormatRules.swift",
                "var protectsForcedValues: Bool {",
                "var protectsForcedValues: Bool { !Mutation.is(.valuesPassLocks) &&"
            )
        ).found(by: .lock),
        Mutant(
            "setsOutliveAuthors",
            "A waiting change set runs with the rights of the platform.",
            .init(
                "FlagStore/FlagStore+Mandates.swift",
                "guard let authority = self.authority(under: mandate) else {",
                "guard let authority = Mutation.is(.setsOutliveAuthors) ? .platform : self.authority(under: mandate) else {"
            )
        ).found(by: .role),
        Mutant(
            "mandatesNeverLapse",
            "Releases outlive their authors, and approvals their reviewers.",
            .init(
                "FlagStore/FormatRules.swift",
                "var checksMandates: Bool {",
                "var checksMandates: Bool { !Mutation.is(.mandatesNeverLapse) &&"
            )
        ).found(by: .role),
        Mutant(
            "silentSchedules",
            "A schedule that would fail is not marked.",
            .init(
                "FlagStore/FlagStore+Forecast.swift",
                "guard budget >= 0 else { continue }",
                "guard budget >= 0, !Mutation.is(.silentSchedules) else { continue }"
            )
        ).found(by: .schedule),
        Mutant(
            "undoKeepsRollout",
            "An undo leaves the percentage as it is.",
            .init(
                "Changes/Undoing+Flags.swift",
                "try since.checkStops(lackingIn: wanted)",
                "if Mutation.is(.undoKeepsRollout) { wanted.rollout = current.rollout }; try since.checkStops(lackingIn: wanted)"
            )
        ).found(by: .undo),
    ]
}
