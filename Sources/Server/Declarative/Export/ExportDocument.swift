package import BanderaClientProtocol
internal import Flags

/// Exports the state of a cluster as a file for `apply`.
package enum ExportDocument {
    /// The file that a request asks for; `cluster` is `nil` if the caller cannot read the history.
    package static func response(
        to request: ExportRequest,
        from state: CurrentState,
        in cluster: String?
    ) throws(FileFailure) -> ExportResponse {
        var state = state
        let place = request.environment
        if !request.flags.isEmpty {
            guard !request.all else { throw .invalid("all and flags cannot be used together") }
            try state.keep(request.flags.map { FlagKey($0) }, in: place)
        }
        state.joinSegments()
        let source = ExportOrigin.fingerprint(request.all ? place.organization : place.description)
        let origin = cluster.map {
            ExportOrigin(cluster: $0, revision: state.revision ?? .zero, source: source)
        }
        var document = self.value(state, environment: place, from: request.yaml ? nil : origin)
        if request.compiled { document = self.withPrograms(document) }
        let text = request.yaml ? (origin?.yaml ?? "") + YAMLText.text(document) : document.json
        return ExportResponse(content: Array(text.utf8), warnings: state.exportWarnings)
    }

    /// The file's document: everything of `state`, sorted; `environment` holds for what names none.
    static func value(
        _ state: CurrentState,
        environment: EnvironmentID,
        from origin: ExportOrigin? = nil
    ) -> Value {
        let organizations = state.organizations.values.sorted { $0.id < $1.id }
        let environments = state.environments.values.sorted {
            $0.id.description < $1.id.description
        }
        let plans = state.plans.values.sorted { $0.id < $1.id }
        let companies = state.companies.values.sorted { $0.id < $1.id }
        let segments = state.segments.sorted { $0.key.description < $1.key.description }
            .flatMap { place, segments in
                segments.values.sorted { $0.key < $1.key }.map { segment in
                    self.placed(segment.definition.document, place, default: environment)
                }
            }
        let flags = state.flags.sorted { $0.key.description < $1.key.description }
            .flatMap { place, flags in
                flags.values.filter { !$0.isArchived }.sorted { $0.key.rawValue < $1.key.rawValue }
                    .map(state.withoutExperiment).map { flag in
                        let document = self.document(of: flag, in: state.environments[place])
                        return self.placed(document, place, default: environment)
                    }
            }
        let members: [(String, Value)] = [
            ("exported", origin?.document ?? .array([])),
            ("organization", .string(environment.organization)),
            ("environment", .string(environment.description)),
            ("organizations", .array(organizations.map { self.lasting($0.document) })),
            ("environments", .array(environments.map { self.lasting($0.document) })),
            ("plans", .array(plans.map { self.lasting($0.document) })),
            ("companies", .array(companies.map { self.lasting($0.document) })),
            ("segments", .array(segments)), ("flags", .array(flags)),
        ]
        return .object(
            members.filter { $0.1 != .array([]) }.map { Value.Field(name: $0.0, value: $0.1) }
        )
    }

    /// The document with the programs of the regular expressions in its flags and segments.
    static func withPrograms(_ document: Value) -> Value {
        ["flags", "segments"].reduce(document) { document, name in
            document.updating(name) { $0.mappingElements(\.withPrograms) }
        }
    }

    /// A flag's definition, with `client_side` wherever the default would be another.
    private static func document(of flag: Flag, in environment: Environment?) -> Value {
        let document = FlagDefinition(flag).document
        guard flag.clientSide, environment?.hidesNewFlags == true else { return document }
        return .document(document, and: ["client_side": true])
    }

    /// Removes the revision, which the cluster sets.
    private static func lasting(_ document: Value) -> Value {
        guard case .object(let fields) = document else { return document }
        return .object(fields.filter { $0.name != "revision" })
    }

    private static func placed(
        _ document: Value,
        _ place: EnvironmentID,
        default environment: EnvironmentID
    ) -> Value {
        guard place != environment, case .object(let fields) = document else { return document }
        let own = Value.Field(name: "environment", value: .string(place.description))
        return .object((fields + [own]).sorted { $0.name < $1.name })
    }
}
