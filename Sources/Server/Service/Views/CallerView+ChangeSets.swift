package import BanderaClientProtocol
package import BanderaReleases
package import FlagStore
package import Flags

/// The changes that a waiting change set would make in the current state, as far as the caller may read them.
package struct ChangeSetPreview {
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
        let all = self.store(.readReleases, in: environment)?
            .changeSets(changing: object, of: environment.organization)
        return (all ?? []).compactMap { self.visible($0, in: environment) }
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
        guard proposal.state == .open, proposal.proposedBy != self.caller.actor,
            !proposal.approvals.contains(where: { $0.actor == self.caller.actor }),
            let store = self.store(.release, in: proposal.environment)
        else { return false }
        return store.places(of: proposal).allSatisfy {
            self.caller.authority.permits(.release, in: $0)
        }
    }

    /// Applies a waiting set to a copy of the state, up to the end of a range of its parts, and shows that range.
    ///
    /// - Parameter key: only the parts that change this flag; `nil` for all.
    package func preview(
        of id: Revision,
        in environment: EnvironmentID,
        changing key: FlagKey? = nil,
        parts range: Range<Int>
    ) -> ChangeSetPreview {
        var preview = ChangeSetPreview()
        guard let store = self.store(.readReleases, in: environment),
            let stored = store.changeSet(id, of: environment.organization), stored.set.isWaiting
        else { return preview }
        let object = key.map { ChangedObject(.flag, $0.rawValue, in: environment.environment) }
        let first = Array(
            stored.parts.lazy.filter { object == nil || $0.object == object }.prefix(
                range.upperBound
            )
        )
        let parts = first.enumerated().filter { self.mayRead($0.element) }
        // A part can depend on one that was left out.
        let isGapless = key == nil && parts.count == first.count
        preview.commands = parts.filter { range.contains($0.offset) }.map(\.element.command)
        preview.omitted = key == nil ? stored.set.count - preview.commands.count : 0
        let stamp = CommandStamp(
            revision: Revision(store.applied.rawValue + 1),
            time: self.now,
            actor: stored.set.author
        )
        var run = ChangeSetRun(stored.set.count, of: environment.organization, on: store, stamp)
        var (objects, effects) = (ChangedObjects(), [Effect]())
        for (index, part) in parts {
            do throws(Refusal) {
                let own = try run.apply(ChangePart(part.command))
                guard range.contains(index) else { continue }
                objects.add(own, ofPart: index)
                effects += own
            } catch {
                if isGapless, preview.problem == nil { preview.problem = error.phrase }
            }
        }
        preview.previews = objects.previews(seenFrom: environment)
        if key == nil, preview.omitted == 0, preview.problem == nil {
            preview.impact = run.store.impact(
                of: effects,
                since: store,
                at: stored.set.at ?? self.now
            )
        }
        return preview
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
            (set.flags, set.conflict, set.problem) = ([], nil, "")
        }
        return set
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
