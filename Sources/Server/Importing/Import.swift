internal import Advice
package import BanderaClientProtocol
internal import Declarative
package import Flags

/// What to import, and where to.
package struct ImportOptions: Sendable {
    package var system: ImportSystem
    package var target: EnvironmentID
    /// The environment of the files; empty for that with the target's name, or the only one.
    package var source = ""
    /// Whether each environment of the files goes to the one of its name in the target's organization.
    package var isAll = false
    /// The generation of flagd's hash, from 1 to 3; 0 if it is not named.
    package var flagdHash = 0
    /// Whether GrowthBook's SDK includes the position that equals a rollout's coverage.
    package var inclusiveCoverage = false

    package init(_ system: ImportSystem, to target: EnvironmentID) {
        self.system = system
        self.target = target
    }
}

/// Why files cannot be imported at all.
package struct ImportFailure: Error {
    package let message: Phrase

    /// Whether the environment of the files must be named.
    package var isAboutSource: Bool { self.message.id == Phrase.noSuchSourceEnvironment.id }
    /// Whether the generation of flagd's hash must be named.
    package var isAboutHash: Bool { self.message.id == Phrase.flagdHashMissing.id }

    init(_ message: Phrase) { self.message = message }

    init(wording error: any Error) {
        self.message =
            switch error {
            case let obstacle as Obstacle: .atPlace(obstacle.place, obstacle.reason)
            case let failure as FileFailure: .untranslated(failure.what)
            default: (error as? ImportFailure)?.message ?? .untranslated("\(error)")
            }
    }
}

/// The flags and segments of another system in Bandera's terms, and how exact they are.
package struct Import: Sendable {
    /// What became of one flag, or of a segment that no flag uses.
    package struct Entry: Sendable {
        package enum Fidelity: String, CaseIterable, Sendable {
            case exact
            case exactExcept = "exact_except"
            case notImported = "not_imported"
        }

        package let environment: EnvironmentID
        package let kind: String
        package let key: String
        package let fidelity: Fidelity
        /// The contexts that can get something else, or why it is not imported.
        package let notes: [Phrase]
        /// Whether users would lose something by its absence.
        package var isLoss = false
    }

    struct Objects: Sendable {
        let environment: EnvironmentID
        let flags: [FlagDefinition]
        /// By key, the flags that earlier releases wrote in another form.
        let literalFlags: [String: FlagDefinition]
        let segments: [SegmentDefinition]
    }

    package let options: ImportOptions
    /// Sorted by environment, kind and key.
    package private(set) var entries: [Entry] = []
    package private(set) var warnings: [Phrase] = []
    private(set) var objects: [Objects] = []

    /// Translates files; throws if one of them cannot be read at all.
    package init(
        _ texts: [FileText],
        _ options: ImportOptions,
        isOnNode: Bool
    ) throws(ImportFailure) {
        self.options = options
        do {
            let budget = WorkBudget(bytes: texts.reduce(0) { $0 + $1.content.count })
            let files = try Self.read(texts, options, within: isOnNode ? .node : .imported, budget)
            self.warnings = files.warnings
            for (source, target) in try Self.routes(files.environments, options) {
                var translation = Translation(options.system, in: target, budget)
                try files.read(source, into: &translation)
                let (objects, entries) = try translation.finished()
                self.objects.append(objects)
                self.entries += entries
            }
        } catch {
            throw ImportFailure(wording: error)
        }
        guard !self.entries.isEmpty else { throw ImportFailure(.noFlagsInFiles) }
        self.warn(.percentagesInRules, about: \.hasPercentageInRules)
        self.warn(.percentagesInWeights) { $0.importedOffWeight != nil }
    }

    private mutating func warn(_ entry: Phrase, about isMeant: (FlagDefinition) -> Bool) {
        let keys = Set(self.objects.flatMap(\.flags).filter(isMeant).map(\.key.rawValue))
        if !keys.isEmpty { self.warnings.append(entry(keys.firstNames)) }
    }

    /// How the application's contexts become Bandera's.
    package var mapping: [Phrase] { self.options.system.reader.mapping }

    /// What holds for the contexts for which a flag is exact.
    package var assumptions: [Phrase] {
        self.options.system.reader.assumptions + [.assumesPlainTexts, .assumesPlainNumbers]
    }

    /// The entries that keep an import from being whole.
    package var losses: [Entry] { self.entries.filter(\.isLoss) }

    /// The number of entries of each fidelity, as sentences.
    package var counts: Phrase {
        let counts = Entry.Fidelity.allCases.map { fidelity in
            self.entries.count { $0.fidelity == fidelity }
        }
        return .counts(counts[0], counts[1], counts[2])
    }

    /// The flags and segments in the format of `apply`.
    package func document(namingEnvironment: Bool) -> Value {
        func placed(_ list: (Objects) -> [Value]) -> Value {
            let all = self.objects.flatMap { objects in
                let own = Value.document(["environment": .string(objects.environment.description)])
                return list(objects).map { self.options.isAll ? .document($0, and: own) : $0 }
            }
            return all.isEmpty ? .null : .array(all)
        }
        return .document([
            "environment": self.options.isAll || !namingEnvironment
                ? .null : .string(self.options.target.description),
            "segments": placed { $0.segments.map(\.document) },
            "flags": placed { $0.flags.map(Self.document) },
        ])
    }

    /// The request that applies them, and creates the environments that are missing if all are imported.
    package func request(overwrites: Bool, isPartial: Bool, terms: ChangeTerms) -> ApplyRequest {
        let files = self.objects.map { objects in
            let id = objects.environment
            let flags = objects.flags.map { flag in
                objects.literalFlags[flag.key.rawValue].map(flag.marked(asEqualTo:)) ?? flag
            }
            let fields: [(String, Value)] = [
                ("environment", .string(id.description)),
                (
                    "environments",
                    .array(
                        self.options.isAll
                            ? [Environment(id: id, name: id.environment).document] : []
                    )
                ),
                ("flags", .array(flags.map(Self.document))),
                ("segments", .array(objects.segments.map(\.document))),
            ]
            let document = Value.object(fields.map { Value.Field(name: $0, value: $1) })
            return FileText(name: "\(id.environment).json", content: Array(document.json.utf8))
        }
        let off = self.entries.filter {
            $0.kind == "flag" && $0.fidelity == .notImported && !$0.isLoss
                && (try? FlagKey($0.key).validate()) != nil
        }
        return ApplyRequest(
            organization: self.options.target.organization,
            files: files,
            terms: terms,
            isImport: true,
            overwrites: overwrites,
            partial: isPartial,
            disabled: off.map { "\($0.environment)/\($0.key)" }
        )
    }

    /// Names its hashings also if they are empty: `apply` would otherwise keep those of an earlier import.
    private static func document(of flag: FlagDefinition) -> Value {
        guard case .object(let fields) = flag.document else { return flag.document }
        let removed = ["hashing", "weights_hashing"].filter { fields.value(named: $0) == nil }
        return .object(
            (fields + removed.map { Value.Field(name: $0, value: .null) }).sortedByName()
        )
    }

    private static func read(
        _ texts: [FileText],
        _ options: ImportOptions,
        within limits: FileLimits,
        _ budget: WorkBudget
    ) throws -> any SourceFiles {
        var files = options.system.reader.init(options)
        for file in try DeclarativeFile.parse(texts, within: limits, joinsDocuments: true) {
            let root = Part(file: file.path, node: file.root, budget: budget)
            // A file can also be a list of what the system answers.
            for part in root.elements ?? [root] {
                guard options.system.reader.recognizes(part) else {
                    let other = ImportSystem.allCases.first { $0.reader.recognizes(part) }
                    throw part.failure(
                        other.map { .fileOfOtherSystem($0.name, options.system.name) }
                            ?? .fileOfNoSystem(options.system.name)
                    )
                }
                try files.add(part)
            }
        }
        return files
    }

    /// The environments of the files, each with where it goes.
    private static func routes(
        _ names: [String],
        _ options: ImportOptions
    ) throws -> [(String, EnvironmentID)] {
        let list = names.map(TextRules.abridged).joined(separator: ", ")
        guard options.isAll else {
            let wanted = options.source.isEmpty ? options.target.environment : options.source
            if names.isEmpty || names.contains(wanted) { return [(wanted, options.target)] }
            guard options.source.isEmpty, names.count == 1 else {
                throw ImportFailure(.noSuchSourceEnvironment(TextRules.abridged(wanted), list))
            }
            return [(names[0], options.target)]
        }
        let ids = names.map { $0.lowercased().slug(in: .tenant) }
        guard !names.isEmpty, Set(ids).count == ids.count,
            ids.count <= FlagsLimits.environmentsPerOrganizationMax
        else { throw ImportFailure(.environmentsNotDistinct(list)) }
        return zip(names, ids).map {
            ($0, EnvironmentID(organization: options.target.organization, environment: $1))
        }
    }
}

extension Import.Entry {
    /// The entry as a sentence.
    package var sentence: Phrase {
        let key = TextRules.abridged(self.key)
        let notes = self.notes.dropFirst().reduce(self.notes.first ?? .verbatim("")) {
            .oneAndAnother($0, $1)
        }
        return switch self.fidelity {
        case .exact: .isExact(key)
        case .exactExcept: .isExactExcept(key, notes)
        case .notImported: .isNotImported(key, notes)
        }
    }
}
