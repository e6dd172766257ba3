internal import Advice
internal import FlagStore
package import Flags

/// A schedule of a named source, without the values that newer files of that source overrule.
package struct ScheduleAmendment: Sendable {
    package let set: ChangeSet
    /// The commands that remain.
    package private(set) var rest: [Command] = []
    /// The objects with overruled values.
    private(set) var objects: Set<ChangedObject> = []
    /// The objects that `rest` gives all edits of the files.
    private(set) var redefined: Set<ChangedObject> = []

    /// `nil` if the edits overrule nothing.
    ///
    /// - Parameters:
    ///   - later: the source's schedules that run after it.
    ///   - settled: whether an object will match the files before the schedule runs.
    ///   - resent: the objects that the files schedule for the same time themselves.
    ///   - isMerged: whether the cluster merges the files' edits of an object's other elements into the schedule.
    init?(
        of stored: StoredChangeSet,
        in current: CurrentState,
        after edits: [ChangedObject: SourceEdit],
        before later: Set<Revision>,
        settled: (ChangedObject) -> Bool,
        resent: Set<ChangedObject>,
        isMerged: (ChangedObject) -> Bool
    ) throws(FlagsError) {
        self.set = stored.set
        var runs: [(object: ChangedObject, commands: [Command])] = []
        for part in current.joining(Array(stored.parts)) {
            if runs.last?.object != part.object { runs.append((part.object, [])) }
            runs[runs.count - 1].commands += part.command.singleChanges
        }
        for (object, old) in runs {
            var new = old
            if var edit = edits[object]?.leavingStage(stored.set.id, before: later) {
                // A flag that a schedule creates or restores does not follow the present lists.
                if object.kind == .flag, old.first?.statedFields?.names == nil { edit.lists = [:] }
                let carried = try old.map { command throws(FlagsError) in
                    try edit.carried(into: command, of: stored.set.id)
                }
                let isOverruled = carried.contains(where: \.isOverruled)
                let commands = carried.compactMap(\.0)
                let whole = try edit.redefining(
                    commands,
                    isSettled: settled(object),
                    isOverruled: isOverruled
                )
                if whole != nil { self.redefined.insert(object) }
                new = whole ?? commands.compactMap(edit.remainder)
                if isOverruled || new != (isMerged(object) ? commands : old) {
                    self.objects.insert(object)
                }
            }
            guard !resent.contains(object) else { continue }
            for command in new { self.rest += try current.dividing(command).map(\.command) }
        }
        if self.objects.isEmpty { return nil }
    }

    /// The warning that says what becomes of the schedule.
    package var warning: Phrase {
        let outcome: Phrase =
            self.rest.isEmpty
            ? .scheduleCancelled : self.set.isReviewed ? .restIsProposed : .restIsScheduled
        return .overrulesSchedule(self.set.id, Self.list(self.objects), outcome)
    }

    /// The warning that the cluster refuses the remaining commands.
    package func warning(ofRefusal cause: Phrase) -> Phrase {
        .restIsLost(self.set.id, Self.list(Set(self.rest.map { ChangePart($0).object })), cause)
    }

    private static func list(_ objects: Set<ChangedObject>) -> String {
        FileTexts.printable(Set(objects.map(\.subject)).firstNames)
    }
}
