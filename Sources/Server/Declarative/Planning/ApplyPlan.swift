internal import FlagStore
internal import Flags

/// The steps that apply a file to a cluster, dependencies first.
package enum ApplyPlan {
    /// The steps; empty if the cluster matches the file.
    ///
    /// With `isPruning`, flags that are not in the file are archived, and segments are removed.
    package static func steps(
        from current: CurrentState,
        to desired: DesiredState,
        isPruning: Bool
    ) throws(FileFailure) -> [ApplyStep] {
        var steps = self.tenancy(from: current, to: desired)
        let segments = try self.ordered(
            desired.segments.map { ("\($0.environment)/\($0.definition.key)", $0) },
            "segments"
        ) { item in
            item.definition.rules.joined().segments.map { "\(item.environment)/\($0)" }
        }
        for item in segments {
            steps += try self.segment(.putSegment(item.environment, item.definition), in: current)
        }
        let flags = try self.ordered(
            desired.flags.map { ("\($0.environment)/\($0.definition.key)", $0) },
            "prerequisites"
        ) { item in
            item.definition.targeting.prerequisites.map { "\(item.environment)/\($0.flag)" }
        }
        var environments = current.environments
        for item in desired.environments {
            environments[item.id] = item.merged(into: environments[item.id])
        }
        for var item in flags {
            // A flag that exists keeps its value.
            if !item.said.contains(.clientSide),
                environments[item.environment]?.hidesNewFlags == true
            {
                item.definition.clientSide = false
            }
            let known = current.flags[item.environment]?[item.definition.key]
            for var step in try self.flag(item, known) {
                // Not all credentials can read the environment.
                step.choosesClientSide =
                    item.said.contains(.clientSide) || environments[item.environment] != nil
                steps.append(step)
            }
        }
        return steps + (isPruning ? try self.pruning(current, desired) : [])
    }

    /// Refuses steps that take flags out of the archive, and names all of them.
    static func refuseArchived(_ steps: [ApplyStep]) throws(FileFailure) {
        let archived = steps.compactMap { step in
            step.environment.map { (place: $0, key: step.difference.subject) }
        }
        guard !archived.isEmpty else { return }
        let names = archived.map { "\($0.place)/\($0.key)" }
        let commands = archived.map { "\n  bandera flag unarchive \($0.key) -e \($0.place)" }
        throw .invalid(
            "the file has archived flags: \(names.joined(separator: ", "))",
            next: "remove them from the file, or restore them first:\(commands.joined())"
        )
    }

    /// Refuses steps that would take a flag out of a rollback, and names all of them.
    package static func checkRollbacks(
        in steps: [ApplyStep],
        from current: CurrentState
    ) throws(FileFailure) {
        let flags = steps.compactMap { step -> (place: EnvironmentID, key: FlagKey)? in
            guard let place = step.environment, let wanted = step.definition,
                current.flags[place]?[wanted.key]?.status == .rolledBack,
                wanted.status != .rolledBack, wanted.status != .draft
            else { return nil }
            return (place, wanted.key)
        }
        guard !flags.isEmpty else { return }
        let names = flags.map { "\($0.place)/\($0.key)" }.joined(separator: ", ")
        let commands = flags.map { "\n  bandera flag reopen \($0.key) -e \($0.place)" }.joined()
        throw .conflict(
            "nothing was changed: the file changes the status of flags that were rolled back: \(names)",
            next: "to keep them rolled back, add 'ignore: [state]' to them in the file; to release "
                + "them again, reopen them first:\(commands)"
        )
    }

    private static func tenancy(
        from current: CurrentState,
        to desired: DesiredState
    ) -> [ApplyStep] {
        var steps: [ApplyStep?] = []
        for var item in desired.organizations {
            let known = current.organizations[item.id]
            item.revision = known?.revision ?? .zero
            // The cluster shows an uploaded logo as a placeholder.
            let shown = item.withLogoPlaceholder
            if shown.branding.logo == known?.branding.logo { item = shown }
            let command = Command.putOrganization(item)
            var step = self.step(
                "organization",
                item.id,
                of: item.id,
                known,
                item,
                command,
                needs: []
            )
            step?.claims = [item.branding.host, known?.branding.host].compactMap(\.self)
                .filter { !$0.isEmpty }.map { "host \($0)" }
            steps.append(step)
        }
        for var item in desired.environments {
            let known = current.environments[item.id]
            item.revision = known?.revision ?? .zero
            let (name, owner) = (item.id.description, item.id.organization)
            let command = Command.putEnvironment(item)
            let (after, needs) = (item.merged(into: known), ["organization \(owner)"])
            steps.append(
                self.step("environment", name, of: owner, known, after, command, needs: needs)
            )
        }
        for var item in desired.plans {
            let known = current.plans["\(item.organization)/\(item.id)"]
            item.revision = known?.revision ?? .zero
            let (owner, command) = (item.organization, Command.putPlan(item))
            let needs = ["organization \(owner)"]
            steps.append(
                self.step("plan", item.id, of: owner, known, item, command, needs: needs)
            )
        }
        for var item in desired.companies {
            let known = current.companies["\(item.organization)/\(item.id)"]
            item.revision = known?.revision ?? .zero
            let (owner, command) = (item.organization, Command.putCompany(item))
            let needs = ["organization \(owner)", "plan \(owner)/\(item.plan)"]
            steps.append(
                self.step("company", item.id, of: owner, known, item, command, needs: needs)
            )
        }
        return steps.compactMap(\.self)
    }

    /// A step that one command can do; `nil` if the object matches.
    private static func step<Item: Documented & Revised>(
        _ kind: String,
        _ subject: String,
        of organization: String,
        _ known: Item?,
        _ item: Item,
        _ command: Command,
        needs: [String]
    ) -> ApplyStep? {
        let difference = Difference(
            kind: kind,
            subject: subject,
            before: known?.document ?? .null,
            after: item.document
        )
        guard !difference.isEmpty else { return nil }
        return ApplyStep(
            known == nil ? .create : .update,
            difference,
            of: organization,
            basis: known?.revision ?? .zero,
            [command],
            needs: needs
        )
    }

    /// Sorts the items so that each one follows its dependencies.
    static func ordered<Item>(
        _ items: [(name: String, item: Item)],
        _ what: String,
        needs: (Item) -> [String]
    ) throws(FileFailure) -> [Item] {
        let places = Dictionary(
            items.enumerated().map { ($1.name, $0) },
            uniquingKeysWith: { first, _ in first }
        )
        // The number of open dependencies of each item, and the items that depend on it.
        var missing = [Int](repeating: 0, count: items.count)
        var waiting = [[Int]](repeating: [], count: items.count)
        for (index, item) in items.enumerated() {
            for need in Set(needs(item.item)).compactMap({ places[$0] }) {
                missing[index] += 1
                waiting[need].append(index)
            }
        }
        var ready = items.indices.filter { missing[$0] == 0 }
        var ordered: [Item] = []
        var next = 0
        while next < ready.count {
            let index = ready[next]
            next += 1
            ordered.append(items[index].item)
            for waiter in waiting[index] {
                missing[waiter] -= 1
                if missing[waiter] == 0 { ready.append(waiter) }
            }
        }
        guard ordered.count == items.count else {
            let circle = items.indices.filter { missing[$0] > 0 }.map { items[$0].name }
            throw .invalid("\(what) form a cycle: \(circle.joined(separator: ", "))")
        }
        return ordered
    }
}

extension [ApplyStep] {
    /// The steps that the cluster can check now, because they do not depend on other steps.
    package var checkable: [ApplyStep] {
        var touched: Set<String> = []
        return self.filter { step in
            defer { touched.insert(step.fullName) }
            return !step.needs.contains { touched.contains($0) }
        }
    }
}

/// An object with the revision of its last change.
protocol Revised {
    var revision: Revision { get }
}

extension Organization: Revised {}
extension Environment: Revised {}
extension Plan: Revised {}
extension Company: Revised {}

extension Sequence where Element == Clause {
    /// The keys of the segments in clauses.
    var segments: [String] {
        self.filter { $0.comparison == .segment }.flatMap(\.values).compactMap { value in
            if case .string(let key) = value { key } else { nil }
        }
    }
}
