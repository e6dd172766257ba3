internal import Advice
internal import BanderaReleases
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Merging
internal import Service

extension PlanningContext {
    /// Refuses to name companies that an exception for one of their segments would keep from a flag.
    func checkCompanies(
        of switches: [FlagSwitch],
        in flag: Flag,
        of place: EnvironmentID
    ) throws(Status) {
        let named = Set(
            switches.filter { $0.listedLevel == .company }.flatMap(\.group.condition[0].values)
        )
        guard !named.isEmpty, !flag.targeting.segmentKeys.isEmpty else { return }
        let index = self.store.segments(of: place)
        let reach = SegmentReach(of: flag, in: index)
        let stops = FlagRanking(flag).rows.filter(\.isStop).compactMap(\.own?.rule.clauses)
        for key in stops.filter({ $0.count == 1 && !$0[0].isNegated }).flatMap(\.segmentKeys)
        where index[key]?.field == OverrideLevel.company.attribute {
            let members = named.filter { index.lists($0, in: key) }
            guard let ids = members.subtracting(reach.ids(passing: key, among: members)).names
            else { continue }
            let command = "bandera segment remove \(key) ID -e \(place)"
            throw Status(
                Refusal(
                    code: .illegalTransition,
                    message: .companyIsInStop(flag.key, key, ids, command)
                )
            )
        }
    }

    /// Checks the flags that changes turn on for a release or an experiment, as the switch checks its own results.
    func checkStarts(
        in effects: [Effect],
        from before: FlagStore,
        to after: FlagStore
    ) throws(Status) {
        for case .flag(let row) in effects {
            let (place, key) = (row.environment, row.after.key)
            guard row.after.isControlled, row.before?.isControlled == false,
                before.flag(place, key)?.flag.isServing == false,
                let flag = after.flag(place, key)?.flag, let view = after.view(of: place),
                flag.isOn(flag.onVariation)
            else { continue }
            // The off variation can be one of those among which the rollout is split.
            var undivided = flag
            undivided.targeting.weights = []
            do throws(FlagSwitch.Obstacle) {
                _ = try FlagSwitch(rolloutOf: undivided, to: .all).applied(to: undivided)
            } catch {
                let wording = SwitchWording(flag, in: place, FlagSource(view, at: self.now), self)
                throw Status(Refusal(code: .illegalTransition, message: wording.refusal(error)))
            }
        }
    }
}
