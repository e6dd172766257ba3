internal import FlagStore
package import Flags

/// Finds names that look the same as those in some commands, and have other bytes.
///
/// `é` is one character, or `e` and an accent: people see no difference, but evaluation compares bytes.
package struct SpellingCheck {
    private typealias Use = (name: String, object: ChangedObject)

    /// The names in the commands; a dictionary takes all spellings for one key.
    private var typed: [String: [Use]] = [:]
    /// The objects and names that are still compared.
    private var room: Int
    private var found: Set<Phrase> = []

    /// `nil` if all names are ASCII, which has only one spelling.
    ///
    /// - Parameter isBrief: whether to stop after a few hundred objects.
    package init?(_ commands: [Command], isBrief: Bool = false) {
        self.room = isBrief ? 4_000 : 400_000
        for command in commands {
            for name in command.comparedNames where !name.utf8.allSatisfy({ $0 < 0x80 }) {
                guard self.typed[name]?.contains(where: { $0.name.isSame(as: name) }) != true else {
                    continue
                }
                self.typed[name, default: []].append((name, ChangePart(command).object))
            }
        }
        if self.typed.isEmpty { return nil }
    }

    /// Compares the names with those of objects as they are after the commands.
    package mutating func compare(
        flags: some Sequence<FlagDefinition>,
        segments: some Sequence<SegmentDefinition>
    ) {
        for flag in flags {
            guard self.compare(flag.comparedNames, of: ChangedObject(.flag, flag.key.rawValue))
            else { return }
        }
        for segment in segments {
            guard self.compare(segment.comparedNames, of: ChangedObject(.segment, segment.key))
            else { return }
        }
    }

    package var isDone: Bool { self.room <= 0 }

    /// The first warnings, sorted.
    package var warnings: [Phrase] { self.found.sorted { $0.english < $1.english } }

    /// Returns whether to go on.
    private mutating func compare(_ names: [String], of object: ChangedObject) -> Bool {
        for name in names.prefix(max(0, self.room)) where self.found.count < FlagStore.warningsMax {
            guard let use = self.typed[name]?.first(where: { !$0.name.isSame(as: name) }) else {
                continue
            }
            self.found.insert(
                .spelledDifferently(
                    String(use.name.unicodeScalars.prefix(100)),
                    use.object.phrase,
                    object.phrase
                )
            )
        }
        // Collecting the names of an object costs about as much as comparing ten.
        self.room -= names.count + 10
        return !self.isDone
    }
}

extension Command {
    /// The texts that evaluation compares with those of a context.
    fileprivate var comparedNames: [String] {
        switch self {
        case .createFlag(_, let flag): flag.comparedNames
        case .updateFlag(_, _, let patch): patch.values.comparedNames
        case .setOverride(_, _, let override): [override.subject]
        case .putSegment(_, let segment): segment.comparedNames
        case .startRelease(_, _, let plan):
            plan.steps.flatMap { $0.regions + ($0.audience?.names ?? []) }
        case .putCompany(let company):
            [company.region] + company.attributes.flatMap { [$0.name] + $0.value.strings }
        default: []
        }
    }
}

extension FlagDefinition {
    fileprivate var comparedNames: [String] {
        let targeting = self.targeting
        var names = self.audience.names + targeting.overrides.map(\.subject)
        names += targeting.targets.flatMap { [$0.attribute] + $0.values }
        return names + targeting.rules.flatMap(\.clauses).flatMap(\.names)
    }
}

extension SegmentDefinition {
    fileprivate var comparedNames: [String] {
        [self.attribute] + self.included + self.excluded + self.rules.joined().flatMap(\.names)
    }
}

extension Audience {
    fileprivate var names: [String] { self.plans + self.roles + self.companies + self.regions }
}

extension Clause {
    fileprivate var names: [String] { [self.attribute] + self.values.flatMap(\.strings) }
}

extension Value {
    fileprivate var strings: [String] {
        switch self {
        case .string(let text): [text]
        case .array(let elements): elements.flatMap(\.strings)
        default: []
        }
    }
}
