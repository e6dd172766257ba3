package import Flags

/// A product whose flags can be imported.
package enum ImportSystem: String, CaseIterable, Sendable {
    case launchdarkly
    case unleash
    case growthbook
    case flagd

    /// The name as its makers write it.
    package var name: String {
        switch self {
        case .launchdarkly: "LaunchDarkly"
        case .unleash: "Unleash"
        case .growthbook: "GrowthBook"
        case .flagd: "flagd"
        }
    }

    /// The error for a name that is none of the systems.
    package static func unknown(_ name: String) -> Phrase {
        .noSuchSystem(
            TextRules.abridged(name),
            self.allCases.map(\.rawValue).joined(separator: ", ")
        )
    }

    var reader: any SourceFiles.Type {
        switch self {
        case .launchdarkly: LaunchDarklyFiles.self
        case .unleash: UnleashFiles.self
        case .growthbook: GrowthBookFiles.self
        case .flagd: FlagdFiles.self
        }
    }
}

/// The files of one system.
protocol SourceFiles {
    /// How the system's contexts become Bandera's.
    static var mapping: [Phrase] { get }
    /// What holds for the contexts for which a flag is exact.
    static var assumptions: [Phrase] { get }

    /// Whether a file looks like one of this system.
    static func recognizes(_ root: Part) -> Bool
    /// Bandera's context for one of the system.
    static func context(_ fields: [Value.Field]) -> [Value.Field]
    /// Whether an evaluation is what the system has answered.
    static func agrees(_ evaluation: Evaluation, of flag: Flag, with answer: RecordedAnswer) -> Bool

    init(_ options: ImportOptions)

    /// The environments that the files name.
    var environments: [String] { get }
    /// About the files as a whole.
    var warnings: [Phrase] { get }

    mutating func add(_ root: Part) throws
    /// Hands over the flags and segments of an environment.
    func read(_ environment: String, into translation: inout Translation) throws
}

extension SourceFiles {
    var warnings: [Phrase] { [] }
}
