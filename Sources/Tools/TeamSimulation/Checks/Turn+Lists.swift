internal import FlagStore
internal import Flags

extension Turn {
    /// Promise 4: an edit of a list changes the IDs that it names and no others, however long it has waited.
    func checkLists() {
        let calls = self.ran.isEmpty ? [self.done].compactMap(\.self) : self.ran.map(\.request.call)
        guard calls.count == 1, let call = calls.first,
            [.addToSegment, .removeFromSegment].contains(call.operation),
            let name = FlagID.environments.first(where: { call.path.contains("/\($0)/") })
        else { return }
        let (before, after) = (self.before.list(in: name), self.after.list(in: name))
        let named = call.body["ids"].items.map(\.text)
        let strays = before.symmetricDifference(after).subtracting(named)
        self.expect(strays.isEmpty, .list, "\(call.name) also changed \(strays.sorted().prefix(5))")
        let isAdded = call.operation == .addToSegment
        // While it waited, a colleague can have changed an ID that it only restated.
        let expected = self.ran.first?.request.listed ?? named
        let missed = expected.filter { after.contains($0) != isAdded }
        self.expect(missed.isEmpty, .list, "\(call.name) left \(missed.prefix(5)) as they were")
    }
}

extension Observation {
    /// The included IDs of the segment in an environment.
    func list(in name: String) -> Set<String> {
        let place = EnvironmentID(organization: FlagID.organization, environment: name)
        let lookup = { self.store.segment(place, $0) }
        return Set(lookup("beta")?.definition.joined(lookup).included ?? [])
    }
}
