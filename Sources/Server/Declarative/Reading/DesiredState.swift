internal import Advice
internal import FlagStore
package import Flags
package import TimeZones

/// The desired state of the objects in a file.
package struct DesiredState: Sendable {
    /// A segment and its environment.
    struct PlacedSegment: Equatable, Sendable {
        let environment: EnvironmentID
        var definition: SegmentDefinition
    }

    /// A flag and its environment; fields that the file does not have are filled in later.
    struct PlacedFlag: Equatable, Sendable {
        let environment: EnvironmentID
        var definition: FlagDefinition
        /// The fields in the file, including those that it removes.
        var said: FieldSet<Flag.Field> = []
        /// Whether the file writes a variation as a float, such as `2.0`.
        var writesFloats = false
        /// The fields that stay with the cluster once the flag exists.
        var ignored: FieldSet<Flag.Field> = []
        /// The fields that stay because they are drift.
        var kept: FieldSet<Flag.Field> = []
        /// Whether the definition is the result of a merge with the cluster's flag.
        var isMerged = false
    }

    package var organizations: [Organization] = []
    package var environments: [Environment] = []
    package var plans: [Plan] = []
    package var companies: [Company] = []
    var segments: [PlacedSegment] = []
    var flags: [PlacedFlag] = []

    /// The environments whose flags, or segments, the file lists: pruning concerns only these.
    var flagPlaces: Set<EnvironmentID> = []
    var segmentPlaces: Set<EnvironmentID> = []
    /// The line of each object, by its full name.
    package var lines: [String: Int] = [:]

    /// The organization and the environment at the top of the file.
    var declaredOrganization: String?
    var declaredEnvironment: EnvironmentID?
    /// Where the file comes from; `nil` if it is no export.
    var exported: ExportOrigin?
    /// Organizations whose time zone decides which moments dates in the file are.
    package var zoned: Set<String> = []

    /// The environments in the file.
    package var places: [EnvironmentID] {
        let all = self.segments.map(\.environment) + self.flags.map(\.environment)
        return self.flagPlaces.union(self.segmentPlaces).union(all).sorted {
            $0.description < $1.description
        }
    }

    /// The organizations in the file.
    package var owners: [String] { self.tenants.union(self.places.map(\.organization)).sorted() }

    /// The organizations of which the file has more than flags and segments.
    package var tenants: Set<String> {
        let all =
            self.organizations.map(\.id) + self.environments.map(\.id.organization)
            + self.plans.map(\.organization) + self.companies.map(\.organization)
        return Set(all)
    }

    /// An empty state.
    package init() {}

    /// Reads a file; `environment` is the default for its objects, and `zones` are the time zones of
    /// the organizations in ``zoned``, without which their dates are left out.
    package init(
        _ file: DeclarativeFile,
        in environment: EnvironmentID?,
        zones: [String: TimeZoneRules] = [:]
    ) throws(FileFailure) {
        guard case .object(let members) = file.root.content else {
            throw file.failure(at: file.root.line, FileTexts.expectedObject)
        }
        var reader = Reader(file: file, environment: environment, zones: zones)
        try reader.readDefaults(members)
        reader.collecting { (reader) throws(FileFailure) in
            reader.ignored = try file.ignoredFields(in: file.root, at: "")
        }
        for member in members {
            reader.collecting { (reader) throws(FileFailure) in try reader.read(member) }
        }
        guard reader.problems.isEmpty else { throw .file(reader.problems) }
        self = reader.state
        // Empty lists are about the default environment.
        let places = Set(
            self.places.isEmpty ? [reader.environment].compactMap(\.self) : self.places
        )
        if members.contains(where: { $0.name == "flags" }) { self.flagPlaces = places }
        if members.contains(where: { $0.name == "segments" }) { self.segmentPlaces = places }
    }

    /// The members at the top of a file.
    package static let names = [
        "exported", "organization", "environment", "organizations", "environments", "plans",
        "companies", "segments", "flags", "ignore", "$schema",
    ]
}

/// A file being read.
private struct Reader {
    let file: DeclarativeFile
    let zones: [String: TimeZoneRules]
    var environment: EnvironmentID?
    var organization: String?
    var state = DesiredState()
    /// The fields that all flags of the file leave to the cluster.
    var ignored: [Flag.Field] = []
    var patterns = PatternBudget.preliminary
    /// All that is wrong with the file.
    private(set) var problems: [FileProblem] = []
    private static let lacksOrganization =
        "\(FileTexts.noOrganization): add 'organization' here or at the top of the file, or use --environment"
    private static let lacksEnvironment =
        "\(FileTexts.noEnvironment): add 'environment' here or at the top of the file, or use --environment"
    /// The messages of the problems that concern the whole file.
    private var general: Set<String> = []
    /// Where the item that is being read is, such as `flags[2]`.
    private var place = ""

    init(
        file: DeclarativeFile,
        environment: EnvironmentID?,
        zones: [String: TimeZoneRules]
    ) {
        self.file = file
        self.zones = zones
        self.environment = environment
        self.organization = environment?.organization
    }

    /// Reads the defaults `organization` and `environment`, wherever they are in the file.
    mutating func readDefaults(_ members: [FileNode.Member]) throws(FileFailure) {
        for member in members where ["organization", "environment"].contains(member.name) {
            let text = try self.file.string(member)
            if member.name == "environment" {
                let environment = try self.environment(text, member)
                self.environment = environment
                self.state.declaredEnvironment = environment
                self.organization = self.organization ?? environment.organization
            } else {
                self.organization = text
                self.state.declaredOrganization = text
            }
        }
        guard let environment = self.environment else { return }
        if let declared = self.state.declaredOrganization {
            // A default environment of another organization is not the file's.
            if self.state.declaredEnvironment == nil, environment.organization != declared {
                self.environment = nil
            }
        } else {
            self.organization = environment.organization
        }
    }

    mutating func read(_ member: FileNode.Member) throws(FileFailure) {
        switch member.name {
        case "organization", "environment", "ignore", "$schema": return
        case "exported":
            var origin: ExportOrigin = try self.file.item(member.node, at: member.name)
            if origin.source.isEmpty { origin.source = self.file.source }
            self.state.exported = origin
        case "organizations":
            try self.each(member) { (reader, node) throws(FileFailure) in
                let item = try reader.item(node, as: Organization.self) {
                    (item) throws(FlagsError) in
                    try item.validate()
                }
                try reader.checkIsFirst(node, "organization \(item.id)")
                reader.state.organizations.append(item)
            }
        case "environments":
            try self.each(member) { (reader, node) throws(FileFailure) in
                let item = try reader.item(node, as: Environment.self) {
                    (item) throws(FlagsError) in
                    try item.validate()
                }
                try reader.checkIsFirst(node, "environment \(item.id)")
                reader.state.environments.append(item)
            }
        case "plans":
            try self.each(member) { (reader, node) throws(FileFailure) in
                let owner = reader.organization
                var item = try reader.item(node, as: Plan.self) { (item) throws(FlagsError) in
                    var item = item
                    if item.organization.isEmpty { item.organization = owner ?? "none" }
                    try item.validate()
                }
                item.organization = try reader.owner(item.organization, node)
                try reader.checkIsFirst(node, "plan \(item.organization)/\(item.id)")
                reader.state.plans.append(item)
            }
        case "companies":
            try self.each(member) { (reader, node) throws(FileFailure) in
                let owner = reader.organization
                var item = try reader.item(node, as: Company.self) { (item) throws(FlagsError) in
                    var item = item
                    if item.organization.isEmpty { item.organization = owner ?? "none" }
                    try item.validate()
                }
                item.organization = try reader.owner(item.organization, node)
                try reader.checkIsFirst(node, "company \(item.organization)/\(item.id)")
                reader.state.companies.append(item)
            }
        case "segments": try self.each(member, Self.readSegment)
        case "flags": try self.each(member, Self.readFlag)
        default:
            throw self.file.failure(
                at: member.line,
                member: member.name,
                "unknown member '\(member.name)': expected one of "
                    + "\(DesiredState.names.joined(separator: ", "))"
            )
        }
    }

    private static func readSegment(
        _ reader: inout Reader,
        _ node: FileNode
    ) throws(FileFailure) {
        let (environment, rest) = try reader.placed(node)
        var patterns = reader.patterns
        defer { reader.patterns = patterns }
        let definition = try reader.item(rest.expandingSegmentRules, as: SegmentDefinition.self) {
            (definition) throws(FlagsError) in
            _ = try definition.divided()
            try patterns.check(definition)
        }
        try reader.checkIsFirst(node, "segment \(environment)/\(definition.key)")
        reader.state.segments.append(
            DesiredState.PlacedSegment(environment: environment, definition: definition)
        )
    }

    private static func readFlag(_ reader: inout Reader, _ node: FileNode) throws(FileFailure) {
        let (environment, undated) = try reader.placed(node)
        let ignored = try reader.file.ignoredFields(in: node, at: reader.place)
        let (rest, dependsOnZone) = try FileDates.resolved(
            undated.without("ignore"),
            in: reader.zones[environment.organization],
            failure: reader.failure
        )
        if dependsOnZone { reader.state.zoned.insert(environment.organization) }
        var patterns = reader.patterns
        defer { reader.patterns = patterns }
        let definition = try reader.item(rest.expandingFlagRules, as: FlagDefinition.self) {
            (definition) throws(FlagsError) in
            _ = try definition.validatedInAnyStatus()
            try patterns.check(definition.targeting.rules)
        }
        try reader.checkIsFirst(node, "flag \(environment)/\(definition.key)")
        reader.state.flags.append(
            DesiredState.PlacedFlag(
                environment: environment,
                definition: definition,
                said: FieldSet(rest.names.compactMap { Flag.Field(rawValue: $0) }),
                writesFloats: rest.writesFloats,
                ignored: FieldSet(reader.ignored + ignored)
            )
        )
    }

    private mutating func each(
        _ member: FileNode.Member,
        _ read: (inout Reader, FileNode) throws(FileFailure) -> Void
    ) throws(FileFailure) {
        if case .scalar(.null) = member.node.content { return }
        guard case .list(let nodes) = member.node.content else {
            throw self.file.failure(at: member.line, FileTexts.expectedList)
        }
        for (index, node) in nodes.enumerated() {
            self.place = "\(member.name)[\(index)]"
            self.collecting { (reader) throws(FileFailure) in try read(&reader, node) }
        }
        self.place = ""
    }

    /// Notes what is wrong, and goes on; an error of the whole file is noted once.
    mutating func collecting(_ read: (inout Reader) throws(FileFailure) -> Void) {
        do throws(FileFailure) {
            try read(&self)
        } catch {
            for problem in error.problems {
                let isGeneral = [Self.lacksEnvironment, Self.lacksOrganization].contains(
                    problem.message
                )
                guard !isGeneral || self.general.insert(problem.message).inserted else { continue }
                self.problems.append(problem)
            }
        }
    }

    private func item<Item: Documented>(
        _ node: FileNode,
        as type: Item.Type,
        _ validate: (Item) throws(FlagsError) -> Void
    ) throws(FileFailure) -> Item {
        try self.file.item(node, at: self.place, validate: validate)
    }

    /// Checks that the file has an object only once.
    private mutating func checkIsFirst(
        _ node: FileNode,
        _ name: String
    ) throws(FileFailure) {
        guard self.state.lines.updateValue(node.line ?? 1, forKey: name) == nil else {
            throw self.failure(at: node.line, "the file has \(name) twice")
        }
    }

    private func failure(at line: Int?, _ message: String) -> FileFailure {
        self.file.failure(at: line, member: self.place, message)
    }

    private func environment(
        _ text: String,
        _ member: FileNode.Member
    ) throws(FileFailure) -> EnvironmentID {
        do throws(FlagsError) {
            return try EnvironmentID(parsing: text)
        } catch {
            throw self.failure(at: member.line, error.message)
        }
    }

    private func owner(_ given: String, _ node: FileNode) throws(FileFailure) -> String {
        guard given.isEmpty else { return given }
        guard let organization = self.organization else {
            throw self.failure(
                at: node.line,
                Self.lacksOrganization
            )
        }
        return organization
    }

    /// The environment of an item, and the item without it.
    private func placed(
        _ node: FileNode
    ) throws(FileFailure) -> (EnvironmentID, FileNode) {
        guard case .object(let members) = node.content else {
            throw self.failure(at: node.line, FileTexts.expectedObject)
        }
        let rest = node.without("environment")
        guard let own = members.first(where: { $0.name == "environment" }) else {
            guard let environment = self.environment else {
                throw self.failure(
                    at: node.line,
                    Self.lacksEnvironment
                )
            }
            return (environment, rest)
        }
        return (try self.environment(try self.file.string(own), own), rest)
    }
}
