package import BanderaClientProtocol
internal import Flags

extension ObjectChange {
    /// The change for an answer: a list that needs parts has its size, and only the first of the IDs that differ.
    package var brief: ObjectChange {
        let lists = [self.before, self.after].map { $0[ObjectFields.included].arrayItems ?? [] }
        guard lists.contains(where: { $0.count > FlagsLimits.segmentEntriesMax }) else {
            return self
        }
        var change = self
        change.before = self.before.listing(lists[0], except: Set(lists[1]))
        change.after = self.after.listing(lists[1], except: Set(lists[0]))
        return change
    }
}

extension Value {
    fileprivate func listing(_ ids: [Value], except shared: Set<Value>) -> Value {
        guard self != .null else { return self }
        let own = ids.lazy.filter { !shared.contains($0) }.prefix(FileLimits.idsListedMax)
        return .document(
            self.updating(ObjectFields.included) { _ in .array(Array(own)) },
            and: ["included_count": .whole(ids.count)]
        )
    }
}
