internal import Administration
internal import ArgumentParser
internal import BanderaClient
internal import BanderaClientProtocol
internal import Changes
internal import Declarative
internal import Flags

/// The plan of a release: on the command line, or in a file.
struct PlanOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "The steps, separated by commas. The parts of a step are separated by colons: a "
                + "rollout percentage, a minimum duration, conditions (approvals=N, "
                + "evaluations=N) and an audience (regions=A+B, plans=A+B, roles=A+B, "
                + "companies=A+B; * for all). Kinds that are not named stay as they are.",
            valueName: "steps"
        )
    )
    var steps: String?

    @Option(
        help: ArgumentHelp(
            "The minimum duration of the steps that state none, except the last one.",
            valueName: "duration"
        )
    )
    var hold: String?

    @Option(
        name: [.short, .long],
        help: ArgumentHelp("A YAML or JSON file with the release plan.", valueName: "file"),
        completion: .file(extensions: ["yaml", "yml", "json"])
    )
    var file: String?

    @Option(
        help: ArgumentHelp(
            "The working hours in which steps after the first begin, such as 'Mon-Fri 09:00-17:00'. "
                + "Add a time zone, such as Europe/Madrid, to replace the organization's. "
                + "Guardrails and 'release skip' act at any time.",
            valueName: "hours"
        )
    )
    var hours: String?

    @OptionGroup var guardrails: GuardrailOptions

    @ArgumentParser.Flag(help: Self.proofHelp)
    var requireProof = false

    static var proofHelp: ArgumentHelp {
        "End a step only when its guardrails have ruled out harm. That can take thousands of users."
    }

    /// The plan, checked.
    func checked() throws(CommandFailure) -> ReleasePlan {
        var plan: ReleasePlan
        switch (self.steps, self.file) {
        case (let steps?, nil): plan = try PlanText.plan(steps)
        case (nil, let file?):
            plan = try CommandFailure.catching { try DeclarativeFile.read(file).plan() }
        case (nil, nil):
            throw .usage(
                "no release plan is set",
                next: "use --steps, such as --steps '5%:30m, 25%:1h, 100%', or --file with a plan"
            )
        case (.some, .some): throw .usage(Texts.cannotCombine("--steps", "--file"))
        }
        if let hold {
            guard let milliseconds = try? HoldText.milliseconds(hold) else {
                throw .usage("invalid value '\(hold)' for --hold: expected a duration, such as 1h")
            }
            for index in plan.steps.indices.dropLast() where plan.steps[index].holdMilliseconds == 0
            {
                plan.steps[index].holdMilliseconds = milliseconds
            }
        }
        return try self.applied(to: plan)
    }

    /// The plan with the guardrails and the settings of the options, checked.
    fileprivate func applied(to plan: ReleasePlan) throws(CommandFailure) -> ReleasePlan {
        var plan = plan
        plan.guardrails += try self.guardrails.checked()
        if self.guardrails.serversOnly { plan.serversOnly = true }
        if self.requireProof { plan.requireProof = true }
        plan.hours = self.hours ?? plan.hours
        guard !self.requireProof || !plan.guardrails.isEmpty else {
            throw .usage("--require-proof needs a guardrail", next: "add one with --guardrail")
        }
        do throws(FlagsError) {
            try plan.validate()
            return plan
        } catch {
            throw .usage(error.message)
        }
    }
}

/// The plan of one flag's release: a named plan, or explicit steps.
struct FlagPlanOptions: ParsableArguments {
    @Option(
        name: .customLong("plan"),
        help: ArgumentHelp(
            "A saved release plan, or guarded (the default), careful or quick. Steps that the flag "
                + "has passed become one step at its current percentage. See 'bandera release plan list'.",
            valueName: "name"
        )
    )
    var name: String?

    @OptionGroup var explicit: PlanOptions

    /// The explicit steps, checked; `nil` for a named plan or the default one.
    func checked() throws(CommandFailure) -> ReleasePlan? {
        guard self.name != nil else {
            let isDefault = [self.explicit.steps, self.explicit.file, self.explicit.hold].allSatisfy
            { $0 == nil }
            return isDefault ? nil : try self.explicit.checked()
        }
        guard self.explicit.hold == nil else {
            throw .usage(Texts.cannotCombine("--plan", "--hold"))
        }
        guard self.explicit.steps == nil, self.explicit.file == nil else {
            throw .usage(
                Texts.cannotCombine("--plan", self.explicit.file == nil ? "--steps" : "--file")
            )
        }
        return nil
    }

    /// The steps for a flag, and the revision of the flag if they depend on it.
    ///
    /// - Parameter explicit: the result of `checked()`.
    func steps(
        _ explicit: ReleasePlan?,
        for key: FlagKey,
        in environment: EnvironmentID,
        _ session: ClusterSession
    ) async throws -> (plan: ReleasePlan, basis: Revision?) {
        guard let explicit else {
            let fitted = try await session.client.call(
                FitReleasePlanRequest(
                    environment: environment,
                    key: key,
                    name: self.name ?? NamedReleasePlan.defaultName
                )
            )
            var plan = fitted.plan
            if self.name == nil, !self.explicit.guardrails.list.texts.isEmpty {
                plan.guardrails = []
            }
            return (try self.explicit.applied(to: plan), fitted.flagRevision)
        }
        guard explicit.dependsOnAudience else { return (explicit, nil) }
        let flag = try await session.client.getFlag(key, in: environment).flag
        return (explicit.completed(for: flag, isTyped: self.explicit.file == nil), flag.revision)
    }
}
