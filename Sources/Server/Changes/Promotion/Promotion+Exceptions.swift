internal import Advice
internal import BanderaClientProtocol
internal import BanderaReleases
internal import BanderaWire
internal import FlagStore
internal import Flags
internal import Service

extension Promotion {
    /// Keeps the target's exceptions ahead of what the source adds, and names those that end or yield.
    mutating func keepExceptions(
        of present: Flag,
        in wanted: inout FlagDefinition,
        from original: Flag
    ) throws(Status) {
        guard wanted != present.definition || original.targeting != present.targeting else {
            return
        }
        var merge = RankingMerge(from: original, to: present)
        merge.kept = self.kept
        merge.included = self.included
        merge.freezesOverrides = self.excluded.contains(.overrides)
        let exceptions = merge.apply(to: &wanted)
        let ended = merge.ended(in: wanted)
        guard self.chosen.contains(present.key) else { return }
        let rows = Flag(unstored: wanted).recipientRows
        let before = present.recipientRows
        let known = Set(before.flatMap(\.singles))
        let added = rows.passing(exceptions).filter(\.isImmovable).flatMap(\.singles).filter {
            !known.contains($0)
        }
        guard added.isEmpty else {
            throw Status(
                Refusal(
                    code: .illegalTransition,
                    message: .overrideEndsExceptions(
                        present.key,
                        self.target,
                        self.list(exceptions),
                        self.list(added)
                    )
                )
            )
        }
        let byPassing = Dictionary(grouping: exceptions) { rows.passing([$0]).isEmpty }
        for case let stops? in [byPassing[true], byPassing[false]] {
            let ahead = rows.passing(stops)
            let who =
                ahead.isEmpty
                ? self.list(stops) : Phrase.butNotFor(self.list(stops), self.list(ahead))
            self.draft.warnings.append(.exceptionsStay(present.key, self.target, who))
        }
        // The source has these too, and its author has put somebody before them.
        let shared = before.filter {
            $0.isException && rows.contains($0) && !exceptions.contains($0)
        }
        let ahead = rows.passing(shared).compactMap { $0.without(known.contains) }
        if !ahead.isEmpty {
            let passed = shared.filter { !ahead.passing([$0]).isEmpty }
            self.draft.warnings.append(
                .promotedPassExceptions(
                    present.key,
                    self.target,
                    self.list(ahead),
                    self.list(passed)
                )
            )
        }
        for (warning, isException) in [(Phrase.exceptionsEnd, true), (.pilotsEnd, false)] {
            let rows = ended.filter { $0.isException == isException }
            if !rows.isEmpty {
                self.draft.warnings.append(warning(present.key, self.target, self.list(rows)))
            }
        }
        let promoted = merge.newExceptions
        let overriding = rows.passing(promoted).filter {
            $0.isImmovable || merge.freezesOverrides && $0.origin == .list
        }
        if !overriding.isEmpty {
            self.draft.warnings.append(
                .overridePassesExceptions(
                    present.key,
                    self.target,
                    self.list(overriding),
                    self.list(promoted)
                )
            )
        }
    }
}
