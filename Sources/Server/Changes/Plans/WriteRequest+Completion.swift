internal import Advice
package import BanderaClientProtocol
package import BanderaWire
package import FlagStore
package import Flags
internal import Measurement
package import Service

/// The steps that single writes and the parts of change sets share.
extension WriteRequest {
    /// The write as a node logs it; `nil` if it stays as it is.
    ///
    /// - Parameter past: the flag that it restores, from the records.
    /// - Throws: if a regular expression does not compile, or a saved metric or a time zone does not exist.
    package func completed(
        on store: FlagStore,
        node: NodeProfile,
        restoring past: Flag? = nil
    ) throws(Status) -> WriteRequest? {
        var patterns = PatternBudget()
        return try self.completed(on: store, node: node, restoring: past, &patterns)
    }

    /// The same for one of several writes that share a budget.
    func completed(
        on store: FlagStore,
        node: NodeProfile,
        restoring past: Flag?,
        _ patterns: inout PatternBudget
    ) throws(Status) -> WriteRequest? {
        var command: Command?
        if case .createFlag(let environment, let given) = self.command {
            var flag = given
            flag.chooseVariationsByName()
            if !self.choosesClientSide, store.environment(environment)?.hidesNewFlags == true {
                flag.clientSide = false
            }
            if flag != given { command = .createFlag(environment, flag) }
        }
        if let past, case .restoreFlag(let environment, let key, _, let revision) = self.command {
            command = .restoreFlag(environment, key, past.definition, from: revision)
        }
        if self.writesFloats { command = store.declaringFloats(command ?? self.command) ?? command }
        do throws(FlagsError) {
            if (command ?? self.command).hasPatterns {
                try patterns.check(
                    command ?? self.command,
                    besides: store.patterns(changedBy: self.command)
                )
            }
            command = try store.resolvingMetrics(in: self.command) ?? command
        } catch {
            throw .invalid(error.phrase)
        }
        if case .startRelease(let environment, let key, let given) = command ?? self.command {
            let plan = try store.completing(given, for: key, in: environment, node: node)
            if plan != given { command = .startRelease(environment, key, plan) }
        }
        guard let command else { return nil }
        var completed = self
        completed.command = command
        return completed
    }

    /// The warnings about a completed write that is made at `time`.
    func warnings(
        on store: FlagStore,
        at time: Timestamp,
        in context: PlanningContext
    ) -> [Phrase] {
        var all = store.warnings(about: self.command)
        all += store.nameWarnings(about: self.command)
        all += store.leavingWarnings(
            about: self.command,
            by: context.caller.authority,
            token: context.caller.token
        )
        all += store.startDateWarnings(about: self.command, now: time)
        all += store.skipWarnings(about: self.command, source: context.signals, now: time)
        all += store.lostGuardrailWarnings(about: self.command)
        if case .startRelease(let environment, let key, let plan) = self.command {
            all += store.detectionWarnings(
                about: plan,
                of: key,
                in: environment,
                for: context.caller.authority
            )
        }
        all += context.clientLevels.warnings(about: self.command, in: store)
        all += context.node.subscriberWarnings(self.command, store, context.now)
        if self.writesFloats, let lost = store.lostFloatsWarning(about: self.command) {
            all.append(lost)
        }
        guard !all.isEmpty,
            !context.caller.authority.permits(.readTenancy, organization: self.command.organization)
        else { return all }
        // Suggestions name companies and plans.
        return all.map {
            ($0.arguments(if: .didYouMean) ?? $0.arguments(if: .nearestField))?[0] ?? $0
        }
    }
}
