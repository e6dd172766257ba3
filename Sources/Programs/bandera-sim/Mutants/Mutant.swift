package import TeamSimulation

/// One bug of others, put back into a copy of the sources, to prove that the simulator finds it.
package struct Mutant: Sendable {
    /// A change of one place in the sources.
    package struct Patch: Sendable {
        /// The target and the file's name: `Raft/RaftNode.swift`, whatever folder it is in.
        package let file: String
        /// Occurs exactly once in the file, however it is broken into lines.
        package let original: String
        /// What takes its place; it asks `Mutation.is(.name)`, so that all live in one build.
        package let replacement: String

        package init(_ file: String, _ original: String, _ replacement: String) {
            self.file = file
            self.original = original
            self.replacement = replacement
        }
    }

    /// Also the name of the switch: an identifier.
    package let name: String
    /// What the mutant does wrong.
    package let sentence: String
    package let patches: [Patch]
    /// The check of the simulated team that must find it; `nil` for a bug of the cluster.
    package private(set) var check: Check?
    /// Whether the simulator is known not to find it.
    private(set) var isMissed = false

    package init(_ name: String, _ sentence: String, _ patches: Patch...) {
        precondition(!patches.isEmpty, "\(name) changes nothing")
        self.name = name
        self.sentence = sentence
        self.patches = patches
    }

    var missed: Mutant {
        var mutant = self
        mutant.isMissed = true
        return mutant
    }

    func found(by check: Check) -> Mutant {
        var mutant = self
        mutant.check = check
        return mutant
    }
}

/// Every bug that is planted.
package enum MutantTable {
    package static let all: [Mutant] =
        [
            Self.elections, Self.replication, Self.linearizableReads, Self.memberships,
            Self.storage, Self.clients, Self.teams,
        ].flatMap { $0 }

    package static func named(_ name: String) -> Mutant? { self.all.first { $0.name == name } }

    /// The switch that a mutant's code asks for, in each module that has one.
    static var switchSource: String {
        let cases = self.all.map { "    case \($0.name)" }.joined(separator: "\n")
        return """
            internal import Glibc

            enum Mutation: String {
            \(cases)

                static let active: Mutation? = {
                    guard let text = unsafe getenv("\(MutantLimits.variable)") else { return nil }
                    let name = unsafe String(cString: text)
                    guard let known = Mutation(rawValue: name) else {
                        fatalError("no such mutant: \\(name)")
                    }
                    return known
                }()

                @inline(__always)
                static func `is`(_ mutant: Mutation) -> Bool { self.active == mutant }
            }

            """
    }
}

/// Every bound of the mutation proof.
enum MutantLimits {
    /// Names the mutant to a child process.
    static let variable = "BANDERA_MUTANT"
    /// A cluster's seed that does not end by then never will.
    static let secondsPerSeed: UInt32 = 60
    /// Where children are looked after, in microseconds.
    static let pollMicroseconds: UInt32 = 5_000
    /// How much of a violation is printed.
    static let causeCharacters = 100
}
