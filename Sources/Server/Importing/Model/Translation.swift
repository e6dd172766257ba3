internal import Declarative
internal import Flags

/// The flags and segments of one environment on their way to Bandera's definitions.
struct Translation {
    private struct Translated {
        let definition: FlagDefinition
        /// The flag with its percentages in its rules, as earlier releases imported it; `nil` if that is the same.
        var literal: FlagDefinition?
        var exceptions: [Phrase]
    }

    private let system: ImportSystem
    private let environment: EnvironmentID
    private var writer: ClauseWriter
    private var flags: [String: (flag: SourceFlag, place: String)] = [:]
    private var obstacles: [String: Obstacle] = [:]
    private var segmentObstacles: [String: Obstacle] = [:]
    private var segmentKeys: [String] = []

    init(_ system: ImportSystem, in environment: EnvironmentID, _ budget: WorkBudget) {
        self.system = system
        self.environment = environment
        self.writer = ClauseWriter(hasOnlyStrings: system == .unleash, budget)
    }

    /// Reads a flag; an obstacle concerns only that flag, and any other error all files.
    mutating func addFlag(_ key: String, at part: Part, read: () throws -> SourceFlag) throws {
        do {
            self.flags[key] = (try read(), part.place)
        } catch let obstacle as Obstacle {
            self.obstacles[key] = obstacle.placed(part.place)
        }
    }

    /// Reads a segment, which is imported even if no flag uses it.
    mutating func addSegment(_ key: String, at part: Part, read: () throws -> Condition) throws {
        do {
            self.segmentKeys += Self.segmentKeys(try self.writer.clauses(try read()) ?? [])
        } catch let obstacle as Obstacle {
            self.segmentObstacles[key] = obstacle.placed(part.place)
        }
    }

    mutating func finished() throws -> (Import.Objects, [Import.Entry]) {
        self.spreadAbsence()
        var waiting: [String: Translated] = [:]
        for (key, source) in self.flags.sorted(by: { $0.key < $1.key }) {
            do {
                waiting[key] = try self.translated(source.flag)
            } catch let obstacle as Obstacle {
                self.obstacles[key] = obstacle.placed(source.place)
            } catch let error as FlagsError {
                self.obstacles[key] = Obstacle(reason: error.phrase, place: source.place)
            }
        }
        let done = Self.resolved(&waiting)
        let stuck = waiting.keys.map { ($0, self.obstacle(before: $0, among: waiting, done)) }
        self.obstacles.merge(stuck) { own, _ in own }
        let flags = done.sorted { $0.key < $1.key }
        var entries = flags.map { key, flag in
            Import.Entry(
                environment: self.environment,
                kind: "flag",
                key: key,
                fidelity: flag.exceptions.isEmpty ? .exact : .exactExcept,
                notes: flag.exceptions
            )
        }
        entries += self.obstacles.map { self.entry("flag", $0.key, $0.value) }
        entries += self.segmentObstacles.map { self.entry("segment", $0.key, $0.value) }
        let definitions = flags.map(\.value.definition)
        let objects = Import.Objects(
            environment: self.environment,
            flags: definitions.map { $0.marked(asImportedFrom: self.system.name) },
            literalFlags: done.compactMapValues(\.literal),
            segments: self.segments(usedBy: definitions).map {
                $0.marked(asImportedFrom: self.system.name)
            }
        )
        return (objects, entries.sorted { ($0.kind, $0.key) < ($1.kind, $1.key) })
    }

    /// Leaves out the flags that are off in the source because a prerequisite is.
    private mutating func spreadAbsence() {
        for _ in 0..<FlagsLimits.prerequisiteDepthMax {
            let absent = self.flags.filter { _, source in
                source.flag.requirements.contains {
                    $0.sharesAbsence && self.obstacles[$0.key]?.isHarmless == true
                }
            }
            guard !absent.isEmpty else { return }
            for key in absent.keys {
                (self.flags[key], self.obstacles[key]) = (
                    nil, Obstacle(reason: .onlyDefaultInCode, isHarmless: true)
                )
            }
        }
    }

    private mutating func translated(_ flag: SourceFlag) throws -> Translated {
        self.writer.exceptions = flag.exceptions
        var definition = try RuleWriter(flag, &self.writer).definition
        var exceptions = self.writer.exceptions
        guard flag.requirements.count <= FlagsLimits.prerequisitesPerFlagMax else {
            throw Obstacle(reason: .tooManyPrerequisites(FlagsLimits.prerequisitesPerFlagMax))
        }
        for requirement in flag.requirements {
            let name = TextRules.abridged(requirement.key)
            guard let other = self.flags[requirement.key]?.flag else {
                let isThere = self.obstacles[requirement.key] != nil
                throw Obstacle(reason: isThere ? .requiresUnimported(name) : .requiresMissing(name))
            }
            guard let accepted = try requirement.accepted(other, &exceptions) else { continue }
            let earlier = definition.targeting.prerequisites.first {
                $0.flag == other.definition.key
            }
            let names = accepted.filter { earlier?.variations.contains($0) ?? true }
            guard !names.isEmpty else { throw Obstacle(reason: .requiresImpossible(name)) }
            definition.targeting.prerequisites.removeAll { $0.flag == other.definition.key }
            definition.targeting.prerequisites.append(
                Prerequisite(flag: other.definition.key, variations: names)
            )
        }
        definition.labels.tags.append(self.system.rawValue)
        definition = try definition.validated()
        try definition.checkPatterns()
        let ordinary = try self.withOwnRollout(flag, literal: definition)
        return Translated(
            definition: ordinary,
            literal: ordinary == definition ? nil : definition,
            exceptions: exceptions.withoutRepeats
        )
    }

    /// The flag with a percentage as its own rollout; `literal` if it has none, or would then exceed a limit.
    private mutating func withOwnRollout(
        _ flag: SourceFlag,
        literal: FlagDefinition
    ) throws -> FlagDefinition {
        guard let flag = flag.withOwnRollout else { return literal }
        do {
            var definition = try RuleWriter(flag, &self.writer).definition
            definition.targeting.prerequisites = literal.targeting.prerequisites
            definition.labels = literal.labels
            return try definition.validated()
        } catch let error where error is Obstacle || error is FlagsError {
            return literal
        }
    }

    /// Takes out the flags whose prerequisites can be imported, and gives them the exceptions of those.
    private static func resolved(_ waiting: inout [String: Translated]) -> [String: Translated] {
        var done: [String: Translated] = [:]
        for _ in 0...FlagsLimits.prerequisiteDepthMax {
            let ready = waiting.filter { _, flag in
                flag.definition.targeting.prerequisites.allSatisfy { done[$0.flag.rawValue] != nil }
            }
            for (key, var flag) in ready {
                let inherited = flag.definition.targeting.prerequisites.flatMap {
                    done[$0.flag.rawValue]?.exceptions ?? []
                }
                flag.exceptions = (flag.exceptions + inherited).withoutRepeats
                (done[key], waiting[key]) = (flag, nil)
            }
        }
        return done
    }

    /// Why the prerequisites of a flag cannot be imported.
    private func obstacle(
        before key: String,
        among waiting: [String: Translated],
        _ done: [String: Translated]
    ) -> Obstacle {
        var path = [key]
        var reason = Phrase.prerequisitesTooDeep(FlagsLimits.prerequisiteDepthMax)
        while path.count <= FlagsLimits.prerequisiteDepthMax,
            let flag = waiting[path[path.count - 1]],
            let next = flag.definition.targeting.prerequisites.map(\.flag.rawValue).first(where: {
                done[$0] == nil
            })
        {
            if path.contains(next) {
                reason = .prerequisiteCycle((path + [next]).joined(separator: " → "))
                break
            }
            if waiting[next] == nil { reason = .requiresUnimported(next) }
            path.append(next)
        }
        return Obstacle(reason: reason, place: self.flags[key]?.place ?? "")
    }

    private func entry(_ kind: String, _ key: String, _ obstacle: Obstacle) -> Import.Entry {
        Import.Entry(
            environment: self.environment,
            kind: kind,
            key: key,
            fidelity: .notImported,
            notes: [
                obstacle.isHarmless ? obstacle.reason : .atPlace(obstacle.place, obstacle.reason)
            ],
            // The flags that use a segment have its obstacle, too.
            isLoss: !obstacle.isHarmless && kind == "flag"
        )
    }

    /// The source's segments, and the helpers that they and the flags need; sorted by key.
    private func segments(usedBy flags: [FlagDefinition]) -> [SegmentDefinition] {
        var found: [String: SegmentDefinition] = [:]
        var keys = self.segmentKeys + flags.flatMap(\.targeting.segmentKeys)
        while let key = keys.popLast() {
            guard found[key] == nil, let segment = self.writer.segment(key) else { continue }
            found[key] = segment
            keys += segment.segmentKeys
        }
        return found.values.sorted { $0.key < $1.key }
    }

    private static func segmentKeys(_ clauses: [Clause]) -> [String] {
        Targeting(rules: [Rule(id: "", clauses: clauses, serve: .variation(""))]).segmentKeys
    }
}

extension Obstacle {
    fileprivate func placed(_ place: String) -> Obstacle {
        var placed = self
        if placed.place.isEmpty { placed.place = place }
        return placed
    }
}
