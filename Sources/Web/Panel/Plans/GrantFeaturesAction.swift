internal import Advice
internal import BanderaClientProtocol
internal import BanderaReleases
internal import BanderaWire
internal import Flags
internal import Markup
internal import Views

/// Sets or removes the overrides of the selected cells of a `FeatureMatrix`.
struct GrantFeaturesAction: PanelAction {
    /// What the cells shall give.
    enum Grant: String {
        case always, never, inherit
    }

    static let name = "grant-features"
    static let right = AccessAction.overrideBelow
    static let isProposable = true

    let context: PanelContext

    func change(_ form: PanelForm) async throws -> PanelChange {
        let cells = form.lines("cell").map { $0.split(separator: " ").map(String.init) }
        let cellsMax = PanelLimits.rowsMax * PanelLimits.planColumnsMax
        guard let grant = Grant(rawValue: form["grant"]), (1...cellsMax).contains(cells.count),
            cells.allSatisfy({ $0.count == 2 })
        else {
            throw InputError(
                self.say("Select 1 to \(cellsMax) cells.", "Selecciona de 1 a \(cellsMax) celdas.")
            )
        }
        let level: OverrideLevel =
            form["level"] == OverrideLevel.company.rawValue ? .company : .plan
        var writes: [WriteRequest] = []
        var subjects: Set<String> = []
        var granted: [FlagKey: (flag: Flag, overrides: [Override])] = [:]
        for cell in cells {
            let flag = try self.existing(self.store.flag(self.environment, FlagKey(cell[0])))
            guard let command = self.command(grant, flag, level, subject: cell[1]) else { continue }
            writes.append(WriteRequest(command: command))
            subjects.insert(cell[1])
            if grant == .always, level == .plan, case .setOverride(_, _, let override) = command {
                granted[flag.key, default: (flag, [])].overrides.append(override)
            }
        }
        return PanelChange(
            title: self.say("Change overrides", "Cambiar overrides"),
            verb: self.here("Save", "Guardar"),
            writes: writes,
            effect: level == .plan && self.context.may(.readTenancy)
                ? self.effect(on: subjects) + self.exceptions(of: granted.values) : "",
            isDestructive: grant == .never,
            isUnordered: true
        )
    }

    /// `nil` if the cell already gives that.
    private func command(
        _ grant: Grant,
        _ flag: Flag,
        _ level: OverrideLevel,
        subject: String
    ) -> Command? {
        let current = flag.override(at: level, subject: subject)
        guard grant != .inherit else {
            return current == nil
                ? nil : .removeOverride(self.environment, flag.key, level, subject: subject)
        }
        let override = Override(
            level: level,
            subject: subject,
            variation: grant == .always ? flag.onVariation : flag.offVariation,
            isLocked: current?.isLocked ?? false
        )
        return override == current ? nil : .setOverride(self.environment, flag.key, override)
    }

    /// The companies and users that stay off, for the first flags.
    private func exceptions(of grants: some Sequence<(flag: Flag, overrides: [Override])>) -> String
    {
        grants.sorted { $0.flag.key < $1.flag.key }.prefix(PanelLimits.bulkKeysShownMax).map {
            grant in
            var flag = grant.flag
            let plans = Set(grant.overrides.map(\.subject))
            flag.targeting.overrides.removeAll { $0.level == .plan && plans.contains($0.subject) }
            flag.targeting.overrides += grant.overrides
            flag.keepExceptions(despite: grant.overrides)
            let rows = flag.recipientRows.prefix {
                $0.group.condition.listedField != "plan"
                    || plans.isDisjoint(with: $0.group.condition[0].texts)
            }.filter {
                $0.isException && $0.origin == .list && $0.group.condition.listedField != "plan"
                    && !$0.group.condition.isEmpty
            }
            let who = rows.phrase(names: self.flagWords.names).text(in: self.format.language)
            return rows.isEmpty
                ? ""
                : self.say(
                    " \(flag.key) stays off for \(who).",
                    " \(flag.key) sigue apagado para \(who)."
                )
        }.joined()
    }

    private func effect(on plans: Set<String>) -> String {
        let counts = self.companiesByPlan
        let companies = self.companyCount(plans.reduce(0) { $0 + counts[$1, default: 0] })
        let others = self.flagWords.some(
            self.store.plans(of: self.environment.organization).map(\.id).filter {
                !plans.contains($0)
            }
        )
        return self.say("This applies to \(companies).", "Se aplica a \(companies).")
            + (others.isEmpty
                ? ""
                : self.say(
                    " Plans that do not change: \(others).",
                    " Planes que no cambian: \(others)."
                ))
    }
}
