internal import Advice
internal import BanderaClientProtocol
internal import BanderaReleases
internal import BanderaWire
internal import Declarative
internal import FlagStore
internal import Flags
internal import Service

/// The warnings about files that need the caller's rights, or the change sets that wait.
extension FilePlan {
    /// Warnings about overrides that the files lack, and that the caller may not remove.
    func removedOverrides(in context: PlanningContext) -> [String] {
        self.steps.compactMap { step in
            guard case .removeOverride(let place, _, _, _)? = step.commands.first,
                !context.caller.authority.permits(.overrideBelow, in: place)
            else { return nil }
            return Phrase.filesRemoveOverrides(step.change.object.phrase).english
        }
    }

    /// Names the waiting switches that will do the opposite for an ID which both the files and the cluster have.
    func reversals(of owner: String, in context: PlanningContext) -> [(Revision, Phrase)] {
        guard context.store.hasWaitingChanges(in: owner) else { return [] }
        return self.statedFlags.flatMap { place, stated -> [(Revision, Phrase)] in
            guard context.caller.authority.permits(.readFlags, in: place),
                let flag = context.store.flag(place, stated.key)?.flag
            else { return [] }
            var wanted = flag
            wanted.targeting = stated.targeting
            wanted.targeting.targets.append(
                Target(
                    variation: flag.onVariation,
                    attribute: OverrideLevel.company.attribute,
                    values: stated.audience.companies
                )
            )
            let warnings = [flag, wanted].map {
                context.store.reversals(of: $0, in: place) { context.scheduledTime($0, of: owner) }
            }
            return warnings[1].filter { warnings[0][$0.key] != nil }.map { ($0, $1) }
        }
    }

    /// Names the last schedule of files before these, which keeps its time although they change nothing after it.
    func earlierFiles(of owner: String, in context: PlanningContext) -> [Phrase] {
        let objects = self.unchangedObjects
        let earlier = try? context.schedules(
            before: self.request.terms,
            of: owner,
            restating: Self.source
        )
        let last = earlier?.last {
            $0.set.source == Self.source && $0.parts.contains { objects.contains($0.object.shown) }
        }
        guard let set = last?.set, let at = set.at else { return [] }
        return [
            .filesRunEarlier(
                set.id,
                context.scheduledTime(at, of: owner),
                "bandera schedule move \(set.id) --at TIME"
            )
        ]
    }

    /// Warnings about scheduled files that a conflict has stopped, if these change one of their flags before their time.
    func stoppedSchedules(of owner: String, in context: PlanningContext) -> [Phrase] {
        guard self.request.sourceName.isEmpty else { return [] }
        let written = self.changedObjects
        return context.store.changeSets(of: owner).compactMap { set in
            guard set.source == Self.source, set.state == .failed, let at = set.at,
                at > context.now,
                let key = set.flags.first(where: { key in
                    set.environments.contains {
                        written.contains(ChangedObject(.flag, key, in: $0))
                    }
                })
            else { return nil }
            return .precedesStoppedFiles(key, set.id, context.scheduledTime(at, of: owner))
        }
    }

    /// Warnings about sets from earlier files that still wait to change what these files leave as it is.
    ///
    /// A commit that is reverted before its approval, for example, must not be applied unnoticed.
    func supersededSets(
        of owner: String,
        except ended: [Revision],
        in context: PlanningContext
    ) -> [String] {
        // The files were planned on the results of earlier schedules.
        let earlier = try? context.schedules(
            before: self.request.terms,
            of: owner,
            restating: Self.source
        )
        let left = Set(ended + (earlier ?? []).map(\.set.id))
        let waiting = context.store.changeSets(of: owner).filter {
            $0.isWaiting && $0.conflict == nil && $0.source == Self.source && !left.contains($0.id)
        }
        guard !waiting.isEmpty else { return [] }
        let (unchanged, written) = (self.unchangedObjects, self.changedObjects)
        let changed = written.union(self.drift.map(\.object))
        let places = Set(self.files.merged.places)
        return waiting.reversed().compactMap { set in
            let parts = context.store.changeSet(set.id, of: owner).map { Array($0.parts) } ?? []
            let part = self.current.joining(parts).first { part in
                guard case .createFlag = part.command else {
                    return unchanged.contains(part.object)
                }
                // A new flag that the same author's files no longer have.
                return set.author == context.caller.actor && !changed.contains(part.object)
                    && part.place.map(places.contains) == true
            }
            guard let object = part?.object else { return nil }
            let command = set.state == .proposed ? "proposal reject" : "schedule cancel"
            // The files' changes of its other objects can stop it, and then say so.
            let mayStop = parts.contains { written.contains($0.object) }
            return "change set \(set.id), from earlier files, still waits to change "
                + "\(object.kind.rawValue) \(object.subject), which these files leave as it is"
                + (mayStop ? "" : "; to withdraw it: bandera \(command) \(set.id)")
        }
    }
}
