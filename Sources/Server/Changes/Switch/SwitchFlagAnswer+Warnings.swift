internal import Advice
internal import BanderaClientProtocol
internal import BanderaReleases
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Merging
internal import Service

/// The warnings in the answer of the switch.
extension SwitchFlagRequest {
    /// Those about its own result.
    func warnings(
        about switches: [FlagSwitch],
        as intent: SwitchIntent?,
        _ results: [FlagSwitch.Result],
        leaving wanted: Flag,
        _ wording: SwitchWording,
        _ present: PlanningContext
    ) throws(Status) -> [Phrase] {
        let adds = self.isOn && !self.isExclusive
        let wasOn = wording.flag.isServing
        var warnings: [Phrase] = []
        if adds, wasOn {
            warnings += wording.warnings(
                about: switches,
                results,
                leaving: wanted,
                isScheduled: !self.terms.at.isEmpty
            )
        }
        warnings += wording.warnings(aboutLimitsOf: switches, results, in: wanted)
        if adds { warnings += wording.warnings(aboutNamedStopsOf: switches, results, in: wanted) }
        if self.isOn { warnings += wording.warnings(aboutExceptionsLostIn: wanted) }
        if adds, wasOn { warnings += wording.warnings(aboutPinning: switches) }
        if adds, !wasOn, self.namesUsers { warnings += wording.warnings(aboutGroupsLostIn: wanted) }
        if self.isOn {
            warnings += try present.warnings(
                aboutNaming: switches,
                in: wanted,
                of: wording.place,
                self.terms
            )
        } else if self.namesUsers {
            warnings += wording.warnings(aboutRowsLostIn: wanted)
            warnings += wording.warnings(aboutPilotsOf: switches, in: wanted)
            warnings += wording.warnings(
                aboutEarlierStopsOf: switches,
                in: wanted,
                isRecorded: intent != nil
            )
        }
        if let id = self.users.first(where: { $0.contains(" ") || $0.contains(";") }) {
            warnings.append(.isOneUser(TextRules.quoted(id)))
        }
        // SDKs before 0.3 cannot evaluate a lenient clause, so a released condition must stay strict.
        return warnings
            + switches.flatMap(\.group.condition).filter {
                $0.comparison.comparesVersions && !$0.isLenient
            }
            .map { .needsWholeVersions($0.formula) }
    }

    /// Those about the waiting sets that will do the opposite, by their IDs.
    func reminders(
        about switches: [FlagSwitch],
        as intent: SwitchIntent?,
        leaving wanted: Flag,
        _ wording: SwitchWording,
        _ present: PlanningContext
    ) -> [Revision: Phrase] {
        guard self.terms.at.isEmpty else { return [:] }
        guard !self.isOn else {
            return present.store.reversals(
                of: wanted,
                in: wording.place,
                among: switches.flatMap(\.conditions)
            ) {
                present.scheduledTime($0, of: self.organization)
            }
        }
        // Once it is made, the state machine takes its IDs out of the other intents.
        let repeated = wording.warnings(aboutRepeated: switches, in: present.store).filter {
            self.terms.isProposal || intent?.lists.isEmpty != false
                || present.store.changeSet($0.key, of: self.organization)?.set.intent == nil
        }
        guard switches.isEmpty else { return repeated }
        return repeated.merging(wording.warnings(aboutRolloutsIn: present.store)) { own, _ in own }
    }
}
