internal import BanderaReleases
package import Flags

/// Finds the waiting changes that would fail, by running them on a copy of the state.
extension FlagStore {
    /// Whether an organization has a proposal, a schedule or an unfinished release.
    package func hasWaitingChanges(in organization: String) -> Bool {
        self.changeSets.claims[organization] != nil
            || self.tenants.read(organization) { $0.proposals.hasUnended || $0.releases.hasUnended }
                == true
    }

    /// Whether a proposal or a schedule changes or names an object.
    package func hasWaitingChanges(in organization: String, about object: ChangedObject) -> Bool {
        if self.hasSets(in: organization, using: [object]) { return true }
        guard let proposals = self.tenants[organization]?.proposals, proposals.hasUnended else {
            return false
        }
        return proposals.values.contains {
            $0.state == .open && $0.kind != ChangeSet.kind && $0.part.objectsRead.contains(object)
        }
    }

    /// The obstacles to an organization's waiting changes, by ID; proposals count as approved.
    ///
    /// Sets that are marked with a conflict are left out.
    ///
    /// - Parameter objects: limits it to the proposals and schedules that change or use one of these.
    package func obstacles(
        in organization: String,
        at now: Timestamp,
        about objects: Set<ChangedObject>? = nil
    ) -> [Revision: Obstacle] {
        guard self.hasWaitingChanges(in: organization) else { return [:] }
        var present = self
        present.time = max(self.time, now)
        var found: [Revision: Obstacle] = [:]
        present.tryProposals(of: organization, about: objects, into: &found)
        present.trySchedules(of: organization, about: objects, into: &found)
        // Of all objects, only a flag that is off can hold a release.
        let concernsReleases = objects?.contains {
            let place = EnvironmentID(organization: organization, environment: $0.environment)
            return $0.kind == .flag
                && self.flag(place, FlagKey($0.subject))?.flag.isServing == false
        }
        guard concernsReleases ?? true, let releases = self.tenants[organization]?.releases else {
            return found
        }
        for release in releases.values.lazy.map(\.release) where release.isUnfinished {
            let hasLapsed = present.current(release).approvals != release.approvals
            let cause = present.obstacle(to: release) ?? (hasLapsed ? .stepApprovalLapsed : nil)
            found[release.id] = cause.map {
                Obstacle(.release(release.flag), Mandate(of: release), $0)
            }
        }
        return found
    }

    /// The obstacles that a change has added.
    package func obstacles(
        in organization: String,
        at now: Timestamp,
        causedBy effects: [Effect],
        since before: FlagStore
    ) -> [Revision: Obstacle] {
        guard self.hasWaitingChanges(in: organization) else { return [:] }
        let waiting = self.changeSets.claims[organization] ?? [:]
        // An approval for a time, and a schedule that changes nothing yet, have no effects on their objects.
        let scheduled = waiting.keys.filter { id in
            [self, before].map { $0.changeSets[organization, id]?.set.state == .scheduled } == [
                true, false,
            ]
        }.compactMap { self.changeSets[organization, $0] }
        func added(about objects: Set<ChangedObject>?) -> [Revision: Obstacle] {
            let found = self.obstacles(in: organization, at: now, about: objects)
            guard !found.isEmpty else { return found }
            let known = before.obstacles(in: organization, at: now, about: objects)
            return found.filter { id, _ in
                known[id] == nil && id <= before.applied
                    && before.release(id, of: organization).flatMap(before.obstacle) == nil
            }
        }
        guard var objects = effects.objectsConcerned else { return added(about: nil) }
        var lists: [ChangedObject] = []
        for case .segment(let place, let segment) in effects {
            lists.append(ChangedObject(.segment, segment.key, in: place.environment))
        }
        for stored in scheduled {
            let parts = stored.parts.prefix(ChangeSetLimits.forecastPartsMax)
            objects.formUnion(parts.flatMap(\.objectsRead))
            lists += parts.map(\.object).filter { $0.kind == .segment }
        }
        // A set also depends on the segments of its flags, and on those beside its own, although it does not name them.
        var flags = self.flags(dependingOn: lists, in: organization)
        // A waiting set can give one of those lists to a further flag.
        for claims in waiting.values where lists.contains(where: claims.used.contains) {
            let own = claims.objects.keys.prefix(ChangeSetLimits.forecastPartsMax)
            flags += own.filter { $0.kind == .flag }
            objects.formUnion(Array(own) + claims.used)
        }
        objects.formUnion(self.objects(usedBy: flags, in: organization))
        let found = added(about: objects)
        // Schedules of other objects can build on one that no longer runs.
        let stopsSchedule = (before.changeSets.claims[organization] ?? [:]).keys.contains {
            (found[$0] != nil || waiting[$0] == nil)
                && before.changeSets[organization, $0]?.set.at != nil
        }
        // The answer to an approval has the obstacle of its own set.
        return (stopsSchedule ? added(about: nil) : found).filter { id, _ in
            !scheduled.contains { $0.set.id == id }
        }
    }

    /// The obstacles to schedules and running releases that a change has ended.
    package func obstacles(
        in organization: String,
        at now: Timestamp,
        endedBy effects: [Effect],
        since before: FlagStore
    ) -> [Revision: Obstacle] {
        let objects = effects.objectsConcerned
        let known = before.obstacles(in: organization, at: now, about: objects).filter { id, _ in
            guard let set = self.changeSets[organization, id]?.set else {
                return [self, before].allSatisfy {
                    $0.release(id, of: organization)?.state == .running
                } && self.release(id, of: organization).flatMap(self.obstacle) == nil
            }
            return set.state == .scheduled && set.conflict == nil
        }
        guard !known.isEmpty else { return known }
        let left = self.obstacles(in: organization, at: now, about: objects)
        return known.filter { left[$0.key] == nil }
    }

    /// The stamp of a trial run, with room for the parts of any set.
    var nextStamp: CommandStamp {
        var stamp = CommandStamp(
            revision: Revision(self.applied.rawValue + UInt64(ChangeSetLimits.partsMax) + 1),
            time: self.time,
            actor: ""
        )
        stamp.reserved = ChangeSetLimits.partsMax
        return stamp
    }

    private func hasSets(in organization: String, using objects: Set<ChangedObject>) -> Bool {
        self.changeSets.claims[organization]?.values.contains { $0.usesAny(of: objects) } == true
    }

    /// The parts of a set, with one more for every 2,000 IDs that it stores again without having them.
    private func cost(of stored: StoredChangeSet) -> Int {
        stored.set.count + self.storedCount(byPatch: stored.parts) / 2_000
    }

    private func tryProposals(
        of organization: String,
        about objects: Set<ChangedObject>?,
        into found: inout [Revision: Obstacle]
    ) {
        guard let proposals = self.tenants[organization]?.proposals, proposals.hasUnended else {
            return
        }
        var budget = ChangeSetLimits.forecastPartsMax
        for proposal in proposals.values.filter({ $0.state == .open }).sorted(by: { $0.id > $1.id })
        {
            let set = self.changeSet(of: proposal)?.set
            guard set?.at == nil, set?.conflict == nil else { continue }
            // A proposal also depends on segments that it does not name.
            let change = self.change(since: proposal)
            if let objects, change == nil {
                let claims = self.changeSets.claims[organization]?[proposal.id]
                guard
                    claims?.usesAny(of: objects) ?? !objects.isDisjoint(
                        with: proposal.part.objectsRead
                    )
                else { continue }
            }
            let mandate = self.mandate(of: proposal)
            do throws(Refusal) {
                if let change {
                    throw Refusal(code: .stale, message: change)
                }
                _ = try self.stamp(under: mandate, self.nextStamp)
                let cost = self.changeSet(of: proposal).map(self.cost) ?? 1
                guard cost <= budget else { continue }
                budget -= cost
                var copy = self
                _ = try copy.make(proposal, self.nextStamp)
            } catch {
                found[proposal.id] = Obstacle(
                    .proposal,
                    mandate,
                    error.phrase,
                    to: self.changeSet(of: proposal)
                )
            }
        }
    }

    private func trySchedules(
        of organization: String,
        about objects: Set<ChangedObject>?,
        into found: inout [Revision: Obstacle]
    ) {
        var future = self
        var budget = ChangeSetLimits.forecastPartsMax
        let ids = self.schedules(of: organization, about: objects)
        guard !ids.isEmpty else { return }
        // A set with a conflict will end, and stop those that were reviewed on its results.
        let stopped = self.changeSets.unfinished(of: organization).filter {
            $0.set.conflict != nil && $0.set.at != nil
        }
        for stored in stopped.sorted(by: { $0.set.id > $1.set.id }) where budget > 0 {
            budget -= 1 + (self.changeSets.claims[organization]?.count ?? 0) / 10
            _ = future.stopDependents(of: stored.set, self.nextStamp)
        }
        for id in ids {
            guard var stored = future.changeSets[organization, id], let at = stored.set.at else {
                continue
            }
            let mandate = Mandate(of: stored.set)
            stored.set.isApproved = mandate.isReviewed
            future.time = max(future.time, at)
            let stamp = future.nextStamp
            future.applied = stamp.revision
            // Each run looks at all the other sets. One that is left out may be what later ones need.
            budget -=
                future.cost(of: stored) + (future.changeSets.claims[organization]?.count ?? 0) / 10
            do throws(Refusal) {
                if let conflict = stored.set.conflict {
                    // The revision of the conflict does not exist yet.
                    let isDependent = conflict.kind == ChangeSet.kind
                    throw Refusal(
                        code: .stale,
                        message: isDependent ? conflict.phrase : .stoppedByEarlier(conflict.object)
                    )
                }
                _ = try future.stamp(under: mandate, stamp)
                guard budget >= 0 else { continue }
                if stored.set.state == .proposed, let present = self.changeSets[organization, id] {
                    try self.checkScheduledIDs(against: present)
                }
                let effects = try future.runSchedule(stored, stamp)
                _ = future.followWaitingChanges(of: organization, after: effects, stamp)
            } catch {
                found[id] = Obstacle(.schedule(at), mandate, error.phrase, to: stored)
                if budget >= 0 { _ = future.end(stored.set, as: .failed, stamp) }
            }
        }
    }

    /// The schedules that change or use some objects, and the earlier ones that those build on, in their order.
    package func schedules(
        of organization: String,
        about objects: Set<ChangedObject>?
    ) -> [Revision] {
        if let objects, !self.hasSets(in: organization, using: objects) { return [] }
        let all = self.schedules(of: organization)
        guard var objects else { return all.map(\.set.id) }
        return all.reversed().filter { stored in
            guard self.changeSets.claims[organization]?[stored.set.id]?.usesAny(of: objects) == true
            else { return false }
            let room = max(0, ChangeSetLimits.forecastPartsMax - objects.count)
            objects.formUnion(stored.parts.prefix(room).flatMap(\.objectsRead))
            // Their settings decide whether it needs an approval.
            objects.formUnion(stored.set.environments.map { ChangedObject(.environment, $0) })
            return true
        }.reversed().map(\.set.id)
    }
}

extension [Effect] {
    /// The changed objects and those that they use; `nil` if the change can concern everything that waits.
    fileprivate var objectsConcerned: Set<ChangedObject>? {
        var objects: Set<ChangedObject> = []
        for effect in self {
            switch effect {
            case .member, .memberRemoved, .token, .environment, .organization: return nil
            case .flag(let row):
                objects.formUnion(
                    ChangePart(.createFlag(row.environment, row.after.definition)).objectsRead
                )
            case .segment(let environment, let segment):
                let part = ChangePart(.putSegment(environment, segment.definition))
                objects.formUnion(part.objectsRead + part.segmentObjects.prefix(1))
            default:
                guard let object = Alteration(effect)?.object else { continue }
                // No part names the companies that keep a plan from its removal, or the reverse.
                if [.company, .plan].contains(object.kind) { return nil }
                objects.insert(object)
            }
        }
        return objects
    }
}
