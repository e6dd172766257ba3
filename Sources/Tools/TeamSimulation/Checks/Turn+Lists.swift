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
        }
        guard calls.count == 1, let call = calls.first,
            [.addToSegment, .removeFromSegment, .excludeFromSegment].contains(call.operation)
        else { return }
        let (before, after) = (self.before.list(editedBy: call), self.after.list(editedBy: call))
        let named = call.body["ids"].items.map(\.text)
        let strays = before.symmetricDifference(after).subtracting(named)
        self.expect(strays.isEmpty, .list, "\(call.name) also changed \(strays.sorted().prefix(5))")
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
        let testers = [self.before, self.after].map {
            Set(
                $0.flag(id)?.withListsInPlace().targeting.targets.filter { $0.variation == "on" }
                    .flatMap(\.values) ?? []
            )
        }
        let listed = call.body["flags"].items.flatMap(\.["targets"].items).flatMap(
            \.["values"].items
        )
        let lost = testers[0].subtracting(testers[1]).intersection(listed.map(\.text))
        self.expect(lost.isEmpty, .list, "a file removed its own testers \(lost.sorted())")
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

extension Observation {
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
