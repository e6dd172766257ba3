package import BanderaClientProtocol
internal import Flags
package import TimeZones

/// The files of `apply` and `diff`, and the state that they describe together.
package struct DesiredFiles: Sendable {
    /// One file.
    package struct Part: Sendable {
        package let path: String
        package let state: DesiredState
    }

    package let parts: [Part]
    package let merged: DesiredState
    /// About objects that several files define in the same way, as exports of one organization do.
    package let warnings: [String]

    /// Merges the files; refuses objects that two of them define differently.
    package init(_ parts: [Part]) throws(FileFailure) {
        self.parts = parts
        var merged = DesiredState()
        var warnings: [String] = []
        var problems: [FileProblem] = []
        func merge<Item: Equatable>(
            _ list: WritableKeyPath<DesiredState, [Item]>,
            _ name: (Item) -> String
        ) {
            var first: [String: (path: String, item: Item)] = [:]
            for part in parts {
                for item in part.state[keyPath: list] {
                    let name = name(item)
                    guard let other = first[name] else {
                        first[name] = (part.path, item)
                        merged[keyPath: list].append(item)
                        continue
                    }
                    if other.item == item {
                        warnings.append("\(name) is in both \(other.path) and \(part.path)")
                    } else {
                        let message = "\(name) is also in \(other.path), with other values"
                        let line = part.state.lines[name]
                        problems.append(
                            FileProblem(file: part.path, line: line, member: "", message: message)
                        )
                    }
                }
            }
        }
        merge(\.organizations) { "organization \($0.id)" }
        merge(\.environments) { "environment \($0.id)" }
        merge(\.plans) { "plan \($0.organization)/\($0.id)" }
        merge(\.companies) { "company \($0.organization)/\($0.id)" }
        merge(\.segments) { "segment \($0.environment)/\($0.definition.key)" }
        merge(\.flags) { "flag \($0.environment)/\($0.definition.key)" }
        guard problems.isEmpty else { throw .file(problems) }
        for part in parts {
            merged.flagPlaces.formUnion(part.state.flagPlaces)
            merged.segmentPlaces.formUnion(part.state.segmentPlaces)
            merged.zoned.formUnion(part.state.zoned)
        }
        let listed = warnings.prefix(FileLimits.problemsShownMax)
        let rest = warnings.count - listed.count
        self.merged = merged
        self.warnings = listed + (rest > 0 ? ["\(rest) more objects are in several files"] : [])
    }
}

extension DesiredFiles {
    /// Reads and merges files; the failure has the errors of all of them.
    package init(
        _ files: [DeclarativeFile],
        read: (DeclarativeFile) throws(FileFailure) -> DesiredState
    ) throws(FileFailure) {
        var parts: [Part] = []
        var problems: [FileProblem] = []
        for file in files {
            do {
                parts.append(Part(path: file.path, state: try read(file)))
            } catch {
                guard !error.problems.isEmpty else { throw error }
                problems += error.problems
            }
        }
        guard problems.isEmpty else { throw .file(problems) }
        try self.init(parts)
    }

    /// Reads and merges files with the defaults of a request; `zones` are as in ``DesiredState``.
    package init(
        _ files: [DeclarativeFile],
        for request: ApplyRequest,
        zones: [String: TimeZoneRules] = [:]
    ) throws(FileFailure) {
        var environment: EnvironmentID?
        do throws(FlagsError) {
            if !request.environment.isEmpty {
                environment = try EnvironmentID(parsing: request.environment)
            }
        } catch {
            throw .invalid(error.message)
        }
        try self.init(files) { file throws(FileFailure) in
            // A file that was cut off there must not archive everything.
            for name in request.prune ? ["flags", "segments"] : [] {
                guard let node = file.root.member(name), case .scalar(.null) = node.content else {
                    continue
                }
                throw file.failure(at: node.line, FileTexts.emptyListToPrune(name))
            }
            return try DesiredState(file, in: environment, zones: zones)
        }
        guard request.checksEnvironment, let environment else { return }
        for part in self.parts { try part.state.check(environment, path: part.path) }
    }
}

extension DesiredFiles.Part {
    /// Whether the file asks for a step: it has the object, or lists the others of its environment.
    func causes(_ step: ApplyStep) -> Bool {
        guard step.isRemoval, let place = step.environment else {
            return self.state.lines[step.fullName] != nil
        }
        return (step.action == .archive ? self.state.flagPlaces : self.state.segmentPlaces)
            .contains(place)
    }
}
