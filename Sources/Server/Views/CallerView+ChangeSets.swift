package import Advice
package import BanderaClientProtocol
package import BanderaReleases
internal import Changes
internal import FlagStore
package import Flags
internal import Service

/// The changes that a waiting change set would make in the current state, as far as the caller may read them.
package struct ChangeSetPreview {
    /// Whether it starts from the results of earlier schedules.
    package internal(set) var assumesEarlierSets = false
    package var commands: [Command] = []
    package var previews: [WritePreview] = []
    /// Empty unless the preview has all parts.
    package var impact = ChangeImpact()
    /// The number of parts that the preview leaves out.
    package var omitted = 0
    /// The refusal that the set would meet.
    package var problem: Phrase?
}

extension CallerView {
    /// The submitted change sets that change an environment or are listed in it, newest first.
    package func changeSets(in environment: EnvironmentID) -> [ChangeSet] {
        let all = self.store(.readReleases, in: environment)?
            .changeSets(of: environment.organization)
        return (all ?? []).compactMap { self.visible($0, in: environment) }
    }

    /// The proposed and scheduled sets that change a flag and can still run, oldest first.
    package func changeSets(changing key: FlagKey, in environment: EnvironmentID) -> [ChangeSet] {
        let object = ChangedObject(.flag, key.rawValue, in: environment.environment)
        return self.changeSets(changingAnyOf: [object], in: environment)
    }

    /// The same for several flags and segments of an environment.
    package func changeSets(
        changingAnyOf objects: Set<ChangedObject>,
        in environment: EnvironmentID
    ) -> [ChangeSet] {
        guard let store = self.store(.readReleases, in: environment) else { return [] }
        let all = objects.flatMap { store.changeSets(changing: $0, of: environment.organization) }
        return Dictionary(all.map { ($0.id, $0) }) { $1 }.values.sorted { $0.id < $1.id }
            .compactMap { self.visible($0, in: environment) }
    }

    /// The first objects that a waiting set changes, each once; none after it has ended.
    package func objects(of id: Revision, in environment: EnvironmentID) -> [ChangedObject] {
        let stored = self.store(.readReleases, in: environment)?
            .changeSet(id, of: environment.organization)
        guard let stored, stored.set.isWaiting else { return [] }
        var seen: Set<ChangedObject> = []
        return stored.parts.prefix(ChangeSetLimits.flagsNamedMax).filter(self.mayRead)
            .map(\.object).filter { seen.insert($0).inserted }
    }

    /// The warnings about other waiting sets that the approval of a proposal stops or builds on.
    package func warnings(aboutApproving proposal: Proposal) -> [Phrase] {
        let place = proposal.environment
        guard proposal.state == .open, let store = self.store(.readReleases, in: place) else {
            return []
        }
        guard let stored = store.changeSet(of: proposal) else {
            let stamp = self.stamp(of: proposal.proposedBy)
            return proposal.commands(in: store).flatMap {
                store.waitingWarnings(about: $0, stamp: stamp, show: \.rfc3339)
            }.map { .onceApproved($0) }
        }
        let parts = Array(stored.parts.prefix(ServiceLimits.listedChanges).filter(self.mayRead))
        let others = store.without(stored.set)
        let stamp = self.stamp(of: stored.set.author)
        var run = ChangeSetRun(stored.set.count, of: place.organization, on: others, stamp)
        let effects = parts.flatMap { (try? run.apply(ChangePart($0.command))) ?? [] }
        var change = IntendedChange(parts, effects: effects)
        change.at = stored.set.at
        change.source = stored.set.source
        change.proposer = stored.set.at == nil ? nil : stored.set.author
        return store.outlook(for: parts, of: stored.set).warnings
            + others.warnings(about: change, in: place.organization, show: \.rfc3339)
            .map { .onceApproved($0) }
    }

    package func changeSet(_ id: Revision, in environment: EnvironmentID) -> ChangeSet? {
        self.store(.readReleases, in: environment)?.changeSet(id, of: environment.organization)
            .flatMap { self.visible($0.set, in: environment) }
    }

    /// The number of approvals that a proposal needs.
    package func approvalsNeeded(for proposal: Proposal) -> Int {
        self.store(.readReleases, in: proposal.environment)?.approvalsNeeded(for: proposal) ?? 1
    }

    /// The settings of environments in the change set of a proposal.
    package func settings(in proposal: Proposal) -> [Environment] {
        let stored = self.store(.readReleases, in: proposal.environment)?.changeSet(of: proposal)
        return stored?.parts.compactMap { part -> Environment? in
            guard case .putEnvironment(let setting) = part.command, self.mayRead(part) else {
                return nil
            }
            return setting
        } ?? []
    }

    /// Whether a proposal is open, and the caller's approval would count.
    package func canApprove(_ proposal: Proposal) -> Bool {
        proposal.state == .open && self.obstacle(toApproving: proposal) == nil
    }

    /// Applies a waiting set to a copy of the state, up to the end of a range of its parts, and shows that range.
    ///
    /// - Parameter only: the objects whose parts are wanted; `nil` for all.
    package func preview(
        of id: Revision,
        in environment: EnvironmentID,
        changing only: Set<ChangedObject>? = nil,
        parts range: Range<Int>
    ) -> ChangeSetPreview {
        var preview = ChangeSetPreview()
        guard let store = self.store(.readReleases, in: environment),
            let stored = store.changeSet(id, of: environment.organization), stored.set.isWaiting
        else { return preview }
        let first = Array(
            stored.parts.lazy.filter { only?.contains($0.object) ?? true }.prefix(
                range.upperBound
            )
        )
        let parts = first.enumerated().filter { self.mayRead($0.element) }
        // A part can depend on one that was left out.
        let isGapless = only == nil && parts.count == first.count
        preview.commands = parts.filter { range.contains($0.offset) }.map(\.element.command)
        preview.omitted = only == nil ? stored.set.count - preview.commands.count : 0
        let stamp = self.stamp(of: stored.set.author)
        let outlook = store.outlook(for: parts.map(\.element), of: stored.set)
        let before = outlook.store
        preview.assumesEarlierSets = !outlook.sets.isEmpty
        var run = ChangeSetRun(stored.set.count, of: environment.organization, on: before, stamp)
        var objects = ChangedObjects()
        var effects = [Effect]()
        for (index, part) in parts {
            do throws(Refusal) {
                let own = try run.apply(outlook.rebased(part, source: stored.set.source))
                guard range.contains(index) else { continue }
                objects.add(own, ofPart: index)
                effects += own
            } catch {
                if isGapless, preview.problem == nil { preview.problem = error.phrase }
            }
        }
        preview.previews = objects.previews(seenFrom: environment)
        if only == nil, preview.omitted == 0, preview.problem == nil {
            preview.impact = run.store.impact(
                of: effects,
                since: before,
                at: stored.set.at ?? self.now
            )
        }
        return preview
    }

    private func stamp(of actor: String) -> CommandStamp {
        CommandStamp(revision: Revision(self.applied.rawValue + 1), time: self.now, actor: actor)
    }

    private func mayRead(_ part: ChangePart) -> Bool {
        part.place.map { self.caller.authority.permits(.readFlags, in: $0) }
            ?? self.caller.authority.permits(.readTenancy, organization: part.command.organization)
    }

    /// The set without the keys of environments that the caller may not read; `nil` if it is not about this one.
    private func visible(_ set: ChangeSet, in environment: EnvironmentID) -> ChangeSet? {
        guard set.state != .staging,
            set.home == environment.environment || set.places.contains(environment)
        else { return nil }
        var set = set
        if !set.places.allSatisfy({ self.caller.authority.permits(.readFlags, in: $0) }) {
            set.flags = []
            set.conflict = nil
            set.problem = ""
        }
        return set
    }
}

extension Proposal {
    /// The commands that make the change of a flag or a segment that it proposes.
    fileprivate func commands(in store: FlagStore) -> [Command] {
        let place = self.environment
        let key = FlagKey(self.subject)
        if let command = self.experimentCommand { return [.tenancy(command)] }
        if let plan = self.plan { return [.startRelease(place, key, plan)] }
        if let segment = self.segment { return [.putSegment(place, segment)] }
        guard self.setting == nil else { return [] }
        guard let flag = self.flag else { return [.archiveFlag(place, key)] }
        guard let present = store.flag(place, key)?.flag else { return [.createFlag(place, flag)] }
        let writes = try? flag.writes(from: present.definition, at: present.revision, in: place)
        return writes?.map(\.command) ?? []
    }
}

extension ChangedObjects {
    /// One preview for each object.
    ///
    /// The subjects of other environments begin with the environment's name.
    package func previews(seenFrom environment: EnvironmentID) -> [WritePreview] {
        self.items.compactMap { item in
            guard let first = WritePreview(item.first), var preview = WritePreview(item.last)
            else { return nil }
            preview.before = first.before
            if ["flag", "segment"].contains(item.kind), item.environment != environment.description
            {
                let name = item.environment.split(separator: "/").last ?? ""
                preview.subject = "\(name): \(preview.subject)"
            }
            return preview
        }
    }
}
