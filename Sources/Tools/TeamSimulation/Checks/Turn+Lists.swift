internal import BanderaReleases
internal import FlagStore
internal import Flags

extension Turn {
    /// Promise 4: an edit of a list changes the IDs that it names and no others, however long it has waited.
    func checkLists() {
        self.checkReversedIDs()
        let calls = self.ran.isEmpty ? [self.done].compactMap(\.self) : self.ran.map(\.request.call)
        if calls.count == 1, calls[0].isLaunch, self.advanced.isEmpty {
            self.checkListedIDs(of: calls[0])
            self.checkScheduledTesters(against: calls[0])
        }
        guard calls.count == 1, let call = calls.first,
            [.addToSegment, .removeFromSegment, .excludeFromSegment].contains(call.operation)
        else { return }
        let (before, after) = (self.before.list(editedBy: call), self.after.list(editedBy: call))
        let named = call.body["ids"].items.map(\.text)
        let strays = before.symmetricDifference(after).subtracting(named)
        self.expect(strays.isEmpty, .list, "\(call.name) also changed \(strays.sorted().prefix(5))")
        let ended = before.symmetricDifference(after).intersection(
            self.ran.first?.request.overruled ?? []
        )
        self.expect(
            ended.isEmpty,
            .staysOff,
            "\(call.name) ended a later decision about \(ended.sorted())"
        )
        let isAdded = call.operation != .removeFromSegment
        // While it waited, a colleague can have changed an ID that it only restated.
        let expected = self.ran.first?.request.listed ?? named
        let missed = expected.filter { after.contains($0) != isAdded }
        self.expect(missed.isEmpty, .list, "\(call.name) left \(missed.prefix(5)) as they were")
    }

    /// A file removes no member and no tester that it lists, whatever waited before or after it.
    private func checkListedIDs(of call: Call) {
        let id = FlagID.all[0]
        for segment in call.body["segments"].items {
            let lists = [self.before, self.after].map {
                Set($0.segment(segment["key"].text, in: id.name)?.included ?? [])
            }
            let lost = lists[0].subtracting(lists[1]).intersection(
                segment["included"].items.map(\.text)
            )
            self.expect(
                lost.isEmpty,
                .list,
                "a file removed its own \(lost.sorted()) from \(segment["key"].text)"
            )
        }
        let testers = [self.before, self.after].map { $0.flag(id)?.testers ?? [] }
        let listed = call.body["flags"].items.flatMap(\.["targets"].items).flatMap(
            \.["values"].items
        )
        let lost = testers[0].subtracting(testers[1]).intersection(listed.map(\.text))
        self.expect(lost.isEmpty, .list, "a file removed its own testers \(lost.sorted())")
    }

    /// Files name no tester early whom earlier files have scheduled, in whatever list.
    private func checkScheduledTesters(against call: Call) {
        let id = FlagID.all[0]
        guard self.ran.isEmpty, !call.query.contains("overwrite"), let old = self.before.flag(id),
            old.isServing, self.after.flag(id)?.isServing == true
        else { return }
        let gained = Set(self.moves(of: id).filter { $0.new == true }.map(\.user.targetingKey))
            .intersection(self.after.pilots(of: id)).subtracting(self.before.pilots(of: id))
        guard !gained.isEmpty, old.onVariation == "on", old.rollout == self.after.flag(id)?.rollout
        else { return }
        for stored in self.before.store.schedules(of: FlagID.organization)
        where stored.set.source == ChangeSet.fileSource {
            let parts = stored.parts.filter {
                $0.place == id.environment && $0.object.subject == id.key
            }
            let early = gained.intersection(old.stating(parts, of: stored.set).testers)
            self.expect(
                early.isEmpty,
                .schedule,
                "files brought \(early.sorted()) before \(stored.set.id)"
            )
        }
    }

    /// The IDs that the call keeps from flags with the right to do so, and has found so in their list.
    var repeatedBlocks: Set<String> {
        guard let call = self.decided, let (name, key) = call.segment,
            [.addToSegment, .removeFromSegment, .excludeFromSegment].contains(call.operation),
            self.roster.may(call.token, .release, in: name),
            self.before.segment(key, in: name) != nil,
            self.before.store.isBlocklist(
                key,
                in: EnvironmentID(organization: FlagID.organization, environment: name)
            )
                == (call.operation == .addToSegment)
        else { return [] }
        let list = self.before.list(editedBy: call)
        return Set(call.body["ids"].items.map(\.text)).filter {
            list.contains($0) == (call.operation != .removeFromSegment)
        }
    }

    /// The IDs for which the turn has done the opposite of an edit of a list.
    func ids(reversing call: Call) -> Set<String> {
        let (before, after) = (self.before.list(editedBy: call), self.after.list(editedBy: call))
        guard call.operation != .excludeFromSegment else { return [] }
        guard call.operation == .addToSegment else { return after.subtracting(before) }
        let excluded = [self.before, self.after].map { $0.segment(editedBy: call)?.excluded ?? [] }
        return before.subtracting(after).union(Set(excluded[1]).subtracting(excluded[0]))
    }

    /// Whether it has applied an undo.
    var hasUndone: Bool {
        self.after.store.changeSets(of: FlagID.organization).contains {
            $0.source == ChangeSet.undoSource && $0.state == .applied
                && $0.revision > self.before.store.applied
        }
    }

    /// Promise 5: a call that takes IDs out of a waiting edit names it.
    private func checkReversedIDs() {
        guard let answer = self.answer else { return }
        for (id, request) in self.journal.waiting where !request.listed.isEmpty {
            let parts = [self.before, self.after].map {
                $0.store.changeSet(id, of: FlagID.organization).map { Array($0.parts) } ?? []
            }
            guard !parts[1].isEmpty, parts[0] != parts[1] else { continue }
            self.expect(answer.mentions(" \(id)"), .list, "no warning says that \(id) has lost IDs")
        }
    }
}

extension Flag {
    /// The IDs in its targets that are on; with `on` as the off variation, those are exceptions.
    fileprivate var testers: Set<String> {
        guard self.offVariation != "on" else { return [] }
        return Set(
            self.withListsInPlace().targeting.targets.filter { $0.variation == "on" }.flatMap(
                \.values
            )
        )
    }
}

extension Observation {
    /// The testers of a flag, and the members of `beta` if a rule gives it to them.
    fileprivate func pilots(of id: FlagID) -> Set<String> {
        guard let flag = self.flag(id) else { return [] }
        let hasRule = flag.targeting.rules.contains {
            $0.clauses.segmentKeys == ["beta"] && flag.share(of: $0.serve) == .all
        }
        let beta = hasRule ? self.segment("beta", in: id.name) : nil
        return flag.testers.union(Set(beta?.included ?? []).subtracting(beta?.excluded ?? []))
    }

    /// The included IDs of the segment of a call, or the excluded ones if it edits those.
    func list(editedBy call: Call) -> Set<String> {
        let segment = self.segment(editedBy: call)
        return Set(
            (call.operation == .excludeFromSegment ? segment?.excluded : segment?.included) ?? []
        )
    }

    func segment(_ key: String, in name: String) -> SegmentDefinition? {
        let place = EnvironmentID(organization: FlagID.organization, environment: name)
        let lookup = { self.store.segment(place, $0) }
        return lookup(key)?.definition.joined(lookup)
    }

    fileprivate func segment(editedBy call: Call) -> SegmentDefinition? {
        call.segment.flatMap { self.segment($0.key, in: $0.environment) }
    }
}
